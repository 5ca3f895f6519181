/**
 * The ports and the names of an organisation, for the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { closePorts, isEveryAddress } from './alliance/close-ports.ts'
export { knownGroups, resolveGroup } from './alliance/known-groups.ts'
export { organisationAtUrl } from './alliance/own-accounts.ts'
export { votingAgent } from './alliance/inbox/voting-agent.ts'
export { serviceInitOf } from './alliance/service-host.ts'
