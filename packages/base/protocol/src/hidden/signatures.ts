/**
 * The address of the native contract `HiddenAsset`, and the signatures of its functions and events that several packages use.
 * Wallets, the index and audits recognise payments by them.
 * @module
 */
import { addressOfNative } from '../addresses.ts'
import type { Address } from '../primitives.ts'

/** The native contract `HiddenAsset`. */
export const HIDDEN_ASSET_ADDRESS: Address = /* @__PURE__ */ addressOfNative('hiddenAsset')

/** The canonical signatures, whose hashes are selectors and topics. */
export const HiddenSignature = {
  assetOf: 'assetOf(string)',
  versionOf: 'versionOf(string)',
  createAsset: 'createAssetV2(string,bytes)',
  release: 'release(bytes32)',
  issue: 'issue(string,address,uint256)',
  transfer: 'transfer(string,address,address,bytes32,bytes,bytes,bytes)',
  withdraw: 'withdraw(string,address,uint256,bytes,bytes,bytes)',
  /** The call that an offer names when it asks for a payment in another asset. No function has this signature. */
  swapDelivery: 'swap(bytes32,string,bytes32)',
  transferEvent: 'HiddenTransfer(address,address,string,bytes32,uint256)',
  settlementEvent: 'HiddenSettlement(bytes32,address,address,string,bytes)',
  /** Only groups with the extension `ownership` log it. Unlike the other events, it is in a receipt only if its payment has stayed. */
  paymentEvent: 'HiddenPayment(string,address,address,bytes32,bytes32,bytes,bytes)',
} as const

/** The functions of `GroupMembers` and `Successors` that tell a payer whether its receiver can use the money. */
export const GroupSignature = {
  describe: 'describe()',
  actingAccount: 'actingAccount(address)',
} as const
