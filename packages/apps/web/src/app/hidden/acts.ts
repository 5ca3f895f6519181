/**
 * What an owner, a creator or an auditor can do in the browser, and the fields that each act needs besides asset and viewing key.
 * @module
 */
import type {
  GroupTime,
  HiddenBacking,
  HiddenBalance,
  HiddenDisclosure,
  HiddenOffer,
  HiddenRecord,
} from '@bcos-ts/privacy/internal'
import type { Cause } from '@bcos-ts/service/internal'

const SALE = ['sale', 'goods', 'item'] as const
const PRICE = ['priceAsset', 'price'] as const

export const ACTS = {
  show: [],
  open: [],
  deposit: ['token', 'amount'],
  collect: [],
  pay: ['account', 'amount'],
  withdraw: ['amount'],
  offer: ['account', 'amount', 'minutes', ...SALE],
  take: ['offer', 'amount', ...SALE],
  offerSwap: ['account', 'amount', 'minutes', ...PRICE],
  takeSwap: ['offer', 'amount', ...PRICE, 'priceKey'],
  release: ['offer'],
  disclose: ['record'],
  replaceKey: ['newKey'],
  requestRecovery: [],
  recover: ['answer'],
  cancel: [],
  answer: ['account', 'publicKey'],
  showKey: [],
  create: ['token', 'unit', 'auditorKey'],
  changeAuditor: ['newKey'],
  replaceAuditor: ['change'],
} as const

export type Act = keyof typeof ACTS
export type ActField = (typeof ACTS)[Act][number]

export const needsKey = (act: Act): boolean =>
  !['release', 'cancel', 'create', 'replaceAuditor'].includes(act)

/** Whether an act sends no transaction, so that a regulator may use it. */
export const isLocal = (act: Act): boolean => ['answer', 'showKey', 'changeAuditor'].includes(act)

export interface ActOrder {
  readonly act: Act
  readonly asset: string
  readonly owner: string
  readonly time: GroupTime
  /** The notice that the user has seen before repeating the act. */
  readonly seenNotice: string | undefined
  readonly texts: Readonly<Record<string, string>>
  /** The content of the act's file, if it has one. */
  readonly file: Uint8Array | undefined
}

export interface ActResult {
  /** A notice about the asset's auditor. With `isStopped`, nothing was sent, because the user has not seen the notice yet. */
  readonly notice?: string | undefined
  readonly noticeCause?: Cause | undefined
  readonly isStopped?: boolean
  /** A text to pass to the other party: the id of an offer, or a public key. */
  readonly text?: string
  /** The auditor's answer, for a recovery or for the change of its own key. */
  readonly answer?: string
  readonly disclosed?: { readonly disclosure: HiddenDisclosure; readonly result: string }
  readonly account?: {
    readonly balance: HiddenBalance
    readonly backing: HiddenBacking | undefined
    readonly offers: readonly HiddenOffer[]
    readonly history: readonly HiddenRecord[]
  }
}
