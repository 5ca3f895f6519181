/**
 * What a second process of a node needs. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { readNodeFolder } from './groups/node-folder.ts'
export { isTakenOver, outageOf } from './groups/outage.ts'
export { inspectDatabase } from './parts/database-storage.ts'
export { openQueryGroup } from './query-server/open-query-group.ts'
export type { QueryGroup } from './query-server/query-group.ts'
export { sharedDatabases, waitForDatabases } from './standby.ts'
