/**
 * A member's channels to partners (members of other alliances), and the settings of the relay that runs together with
 * the member. Only for the other packages of bcos-ts: this entry can change in any release.
 * @module
 */
export { findProblemsAndPauses } from '../channel-problems.ts'
export { surplusOf } from '../reconcile.ts'
export { copyRelaySettings, managedRelayFiles, openManagedRelays } from './managed-settings.ts'
export {
  decodeInvitation,
  digestOf,
  encodeInvitation,
  type PartnerInvitation,
  reachableUrl,
} from './invitation.ts'
export { requireWorking } from './health.ts'
export { acceptInvitation, connectEnds, endLink, prepareEnd } from './link.ts'
export type { Member } from './member.ts'
export { hasChannel } from './notices.ts'
export { Partner, partnerNames, type WaitOptions } from './partner.ts'
export { type Repair, repairChannel } from './repair.ts'
export { balancesOf, shareToken, suppliesOf, type TokenTerms } from './tokens.ts'
export {
  burnSurplus,
  isOpen,
  openTransfersOf,
  sendTokens,
  type TransferReport,
} from './transfers.ts'
