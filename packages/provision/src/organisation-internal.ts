/**
 * Helpers for an organisation's ports, group names, agent and service. Only for the other packages of bcos-ts: this
 * entry can change in any release.
 * @module
 */
export { closePorts, isEveryAddress } from './alliance/close-ports.ts'
export { knownGroups, resolveGroup } from './alliance/known-groups.ts'
export { organisationAtUrl } from './alliance/own-accounts.ts'
export { votingAgent } from './alliance/inbox/voting-agent.ts'
export { serviceInitOf } from './alliance/service-host.ts'
