/**
 * Connections for diagnosis: they accept any certificate, and say in plain words where they fail.
 * @module
 */
export { attemptTls } from './tls-probe.ts'
