/**
 * What the command `alliance agent` needs besides `runAgent`. This entry can change in any release.
 * @module
 */
export { ServiceProcess } from './alliance/agent/service-process.ts'
