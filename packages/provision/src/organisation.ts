/**
 * Reads the folder of an existing organisation, and talks to its agent. Loads faster than the main entry.
 * @module
 */
export { connectAgent } from './alliance/connect-agent.ts'
export { followAgent } from './alliance/follow-agent.ts'
export { forwardedSealers } from './alliance/agent/forwarded-sealers.ts'
export { groupNumber, namesIn } from './alliance/group-names.ts'
export { registerOwnAccount } from './alliance/own-accounts.ts'
export {
  type AllianceSettings,
  certificateFileOf,
  filesOf,
  FOLDER_DEFAULT,
  isOrganisation,
  nodeFolderOf,
  readSettings,
} from './alliance/settings.ts'
export { urlOfNode } from './url-of-node.ts'
