/**
 * What commands and the agent need to find a member's service. This entry imports little, so it loads fast. It can
 * change in any release.
 * @module
 */
export { readServiceStatus, writeServiceStatus } from './alliance/agent-status.ts'
export { keyBackupOfAgent } from './alliance/keys/key-backup.ts'
export { serviceInitOf } from './alliance/service-host.ts'
export { filesOf, FOLDER_DEFAULT, isOrganisation } from './alliance/settings.ts'
