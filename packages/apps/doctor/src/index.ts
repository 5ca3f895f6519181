/**
 * Checks of a node, an SDK and a relay. Each finding says what was checked, what was found, and what to do.
 * @module
 */
export { examineNode, examineNodeBriefly } from './node-doctor.ts'
export { checkKeptRelay } from './kept-relay.ts'
export { checkRelayContracts } from './relay-channels.ts'
export { examineConditions, examineProduction, publishConditions } from './production.ts'
export { examineSdk } from './sdk-doctor.ts'
