/**
 * The parts of a node as its own packages use them. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { InvalidOptionError } from '../errors.ts'
export { forwarding } from '../forwarding.ts'
export { localEntrance } from '../local-entrance.ts'
export { syncWithoutPeers } from '../ports/no-peers.ts'
export { scanWithout } from '../scan-without.ts'
export type { StandaloneContract, StandaloneHost } from '../ports/standalone-contracts.ts'
export { consensusTimeoutMsOf, settingOf } from '../chain-settings.ts'
export { blockAfter, type NextPlace, runSolo, type SoloResult } from '../solo-run.ts'
export { defectIn, namesTransaction } from '../work-errors.ts'
export { TransferWait } from '../transfer-wait.ts'
export * from '../contract-versions.ts'
