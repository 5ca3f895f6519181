/**
 * What the command `alliance agent` needs besides `runAgent`. It can change in any release.
 * @module
 */
export { ServiceProcess } from './alliance/agent/service-process.ts'
