/**
 * Checks of a node, an SDK and a relay. Each finding says what was checked, what was found, and what to do.
 * @module
 */
export { nodeIdOfPem } from './certificates.ts'
export type { Finding } from './finding.ts'
export { examineNode, examineNodeBriefly } from './node-doctor.ts'
export { type Ask, listOf, numberOf, textOf, viewRunningNode } from './node-rpc.ts'
export { checkKeptRelay } from './kept-relay.ts'
export { checkRelayContracts } from './relay-channels.ts'
export {
  type Conditions,
  examineConditions,
  examineProduction,
  publishConditions,
} from './production.ts'
export { examineSdk } from './sdk-doctor.ts'
export { progressText } from './why-stuck.ts'
export type { Message } from './messages.ts'
