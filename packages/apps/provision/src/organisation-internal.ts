/**
 * Helpers for an organisation's ports, group names, agent and service. Only for the other packages of bcos-ts: this
 * entry can change in any release.
 * @module
 */
export * from './organisation.ts'
export { closePorts, isEveryAddress } from './alliance/close-ports.ts'
export { knownGroups, resolveGroup } from './alliance/known-groups.ts'
export { organisationAt, organisationAtUrl } from './alliance/own-accounts.ts'
export { votingAgent } from './alliance/inbox/voting-agent.ts'
export { serviceInitOf } from './alliance/service-host.ts'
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
  readSettings,
} from './alliance/settings.ts'
export { urlOfNode } from './url-of-node.ts'
