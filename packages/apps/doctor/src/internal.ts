/**
 * What the command needs of the doctor. It is not part of the public interface.
 * @module
 */
export * from './index.ts'
export { maintenanceNote } from './node-maintenance.ts'
export { checkKeyFiles } from './key-files.ts'
export { nodeIdOfPem } from './certificates.ts'
export type { Finding } from './finding.ts'
export { type Ask, listOf, numberOf, textOf, viewRunningNode } from './node-rpc.ts'
export { checkFaults } from './group-faults.ts'
export { faultText, progressText } from './why-stuck.ts'
export { checkAccess, checkRulesInForce } from './access.ts'
export { checkBackups } from './backups.ts'
export { checkConsent } from './consent.ts'
export { checkHiddenAssets } from './old-hidden-assets.ts'
export { checkPeers } from './peers.ts'
export { whyServiceIsDown } from './service.ts'
export { checkTls } from './tls.ts'
export { MESSAGES } from './messages.ts'
