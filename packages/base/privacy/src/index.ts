/**
 * The privacy features of FISCO BCOS 2.x: sums of encrypted numbers, group signatures and ring signatures. Applications
 * create keys, encrypt and sign with it, and nodes verify with it in the native contracts 0x5003 to 0x5005.
 *
 * @example
 * ```ts
 * import { addPaillier, createPaillierKeys, decryptPaillier, encryptPaillier } from '@bcos-ts/privacy'
 *
 * const { publicKey, privateKey } = await createPaillierKeys()
 * const sum = addPaillier(encryptPaillier(3n, publicKey), encryptPaillier(4n, publicKey))
 * decryptPaillier(sum, privateKey) // 7n
 * ```
 * @module
 */
export { createPaillierKeys, type PaillierKeys } from './paillier/keys.ts'
export { addPaillier, decryptPaillier, encryptPaillier } from './paillier/encrypt.ts'
export { type CreatedGroup, createSignatureGroup } from './group/signature-group.ts'
export type { PairingSize } from './group/create.ts'
export {
  createRingKey,
  findRingSigner,
  type RingKey,
  type RingMembers,
  signInRing,
  verifyInRing,
} from './ring/sign.ts'
export {
  linkablePublicKey,
  type LinkableSignature,
  type LinkableStatement,
  signLinkable,
  verifyLinkable,
} from './linkable/linkable.ts'
export { TransferProofs } from './hidden/transfer-proofs.ts'
export type { TransferOrder } from './hidden/prove.ts'
export type { TransferClaim } from './hidden/verify.ts'
export {
  createHiddenAsset,
  HIDDEN_ASSET_ADDRESS,
  HIDDEN_ASSET_EVENTS,
  type HiddenAssetContract,
  type HiddenAssetReader,
  issueHiddenAsset,
  upgradeHiddenAsset,
  upgradeHiddenGroup,
} from './hidden/contract.ts'
export { type HiddenBalance, HiddenWallet } from './hidden/wallet.ts'
export type { HiddenWalletInit } from './hidden/own-account.ts'
export {
  type BackedAssetInit,
  createBackedAsset,
  hiddenAssetBacking,
  type HiddenBacking,
} from './settlement/vault.ts'
export {
  type HiddenDelivery,
  type HiddenOfferTerms,
  type HiddenSale,
  type MadeOffer,
  releaseHiddenOffer,
} from './settlement/offers.ts'
export type { HiddenOffer } from './settlement/read-offers.ts'
export { answerHiddenRecovery, type RecoveryRequest } from './settlement/key-change.ts'
export {
  allowHiddenAuditor,
  createAuditorChange,
  replaceHiddenAuditor,
} from './settlement/auditor.ts'
export { hiddenAssetDecimals } from './settlement/decimals.ts'
export { earlierAuditorKeys } from './settlement/key-ring.ts'
export { discloseAuditedPayment, type DisclosedPayment } from './settlement/disclosure.ts'
export { type ProvenPayment, verifyHiddenDisclosure } from './settlement/verify-disclosure.ts'
export {
  hiddenAssetAuditor,
  type HiddenAuditor,
  requiredHiddenAuditors,
  requireHiddenAuditor,
} from './settlement/supervision.ts'
export { type HiddenReport, reportHiddenAsset } from './settlement/report.ts'
export { createHiddenInvoice, type HiddenInvoice } from './hidden/invoice.ts'
export {
  auditHiddenAsset,
  type BlockRange,
  type HiddenAudit,
  type RecordMemory,
  type HiddenRecord,
} from './hidden/records.ts'
export {
  readBalance as readHiddenBalance,
  readCredit as readHiddenCredit,
} from './hidden/amounts.ts'
export { type HiddenPayment, auditedAmounts, type ListedPayment } from './hidden/audit.ts'
export { createViewingKey, publicViewingKey } from './hidden/keys.ts'
export {
  createHiddenTransferVerifier,
  type HiddenTransferVerifier,
} from './hidden/native-verifier.ts'
export { createPrivacyVerifier, type PrivacyVerifier } from './verifier.ts'
export { type Bn254Contracts, createBn254Contracts } from './snark/contracts.ts'
export { HiddenRefusalError, PrivacyError } from './errors.ts'
