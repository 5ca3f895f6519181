/**
 * Database servers for tests, in temporary folders on this machine, and ports for them.
 * @module
 */
export {
  type DatabaseServer,
  type DatabaseServerInit,
  startDatabaseServer,
} from './database-server.ts'
export { reservePorts } from './ports.ts'
export { type DatabaseSystem, whyNoDatabaseServer } from './programs.ts'
