/**
 * The payments of a transaction that are no events of a token standard: in the coin, in hidden assets, and deposits and
 * withdrawals of wrapped coins. Each gets the form of an ERC-20 event.
 * @module
 */
import {
  bigIntToBytes,
  bytesToBigInt,
  concatBytes,
  equalBytes,
  fromHex,
  fromUtf8,
  rangeToHex,
  utf8,
} from '@bcos-ts/common/internal'
import {
  type Address,
  type CryptoSuite,
  type LogEntry,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import type { ExecutionNote } from '@bcos-ts/protocol/internal/contracts'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { jsonOf } from '../store/entries.ts'
import { WORD_BYTES } from './position.ts'
import type { Proxies } from './proxies.ts'

/** `logIndex` of the payments without an event. */
export const LOG_INDEX = { coin: -1, hidden: -2, fee: -3 } as const

export interface Payment {
  readonly token: Address
  readonly from: Address
  readonly to: Address
  readonly amount: bigint
  /** The bytes of a hidden asset's name and of the auditor's credit, as hexadecimal text. */
  readonly hidden?: readonly [asset: string, credit: string]
}

/** What tells a deposit from another event of that name. */
interface WrapEvidence {
  readonly logs: readonly LogEntry[]
  /** `undefined` when the group has no coin, or its payments are not known. */
  readonly notes: readonly ExecutionNote[] | undefined
}

export function paymentOfNote(note: Exclude<ExecutionNote, readonly ['undone']>): Payment {
  const [, from, to, amount] = note
  const payment = { token: BALANCES_ADDRESS, from, to, amount: BigInt(amount) }
  if (note[0] !== 'hidden') return payment
  return { ...payment, token: HIDDEN_ASSET_ADDRESS, hidden: [note[4], note[5]] }
}

const INVISIBLE = /[\p{C}\p{Default_Ignorable_Code_Point}\u2800]|[^\S ]|^ | $| {2}/u

/** The name of a hidden asset. Different bytes give different texts, and no difference is invisible. */
export function assetName(bytes: Uint8Array): string {
  const text = fromUtf8(bytes)
  const isPlain = equalBytes(utf8(text), bytes) && !text.startsWith('0x') && !INVISIBLE.test(text)
  return isPlain ? text : `0x${rangeToHex(bytes, 0, bytes.length)}`
}

/** Issues and withdrawals have public amounts. */
const isAmountHidden = ({ from, to }: Pick<Payment, 'from' | 'to'>): boolean =>
  from !== ZERO_ADDRESS && to !== ZERO_ADDRESS

/** How the item of such a record differs from that of an ERC-20 event. */
export function detailsOf(
  { address, data }: LogEntry,
  logIndex: number,
  parties: Pick<Payment, 'from' | 'to'>,
): Partial<IndexedTransfer> {
  if (address === BALANCES_ADDRESS)
    return { standard: 'coin', ...(logIndex === LOG_INDEX.fee && { isFee: true }) }
  if (address !== HIDDEN_ASSET_ADDRESS) return {}
  const [asset, credit] = jsonOf<NonNullable<Payment['hidden']>>(data.subarray(WORD_BYTES))
  return {
    standard: 'hidden',
    asset: assetName(fromHex(asset)),
    ...(isAmountHidden(parties) && { isAmountHidden: true }),
    ...(credit !== '' && { encryptedAmount: `0x${credit}` }),
  }
}

const addressIn = (word: Uint8Array): Address => rangeToHex(word, 12, WORD_BYTES)
const wordOf = (address: Address): Uint8Array => fromHex(address.padStart(2 * WORD_BYTES, '0'))

export class Payments {
  readonly #proxies: Proxies
  readonly #topics: Readonly<
    Record<'transfer' | 'minted' | 'burnt' | 'deposit' | 'withdrawal', Uint8Array>
  >
  /** Of the transaction that was asked about last. */
  #known: { readonly evidence: WrapEvidence; readonly facts: ReadonlySet<string> } | undefined

  constructor(suite: CryptoSuite, proxies: Proxies) {
    const topic = (signature: string): Uint8Array => suite.hash(utf8(signature))
    this.#proxies = proxies
    this.#topics = {
      transfer: topic('Transfer(address,address,uint256)'),
      minted: topic('Minted(address,address,uint256)'),
      burnt: topic('Burnt(address,uint256)'),
      deposit: topic('Deposit(address,uint256)'),
      withdrawal: topic('Withdrawal(address,uint256)'),
    }
  }

  logOf({ token, from, to, amount, hidden }: Payment): LogEntry {
    const word = bigIntToBytes(amount, WORD_BYTES)
    return {
      address: token,
      topics: [this.#topics.transfer, wordOf(from), wordOf(to)],
      data: hidden === undefined ? word : concatBytes(word, utf8(JSON.stringify(hidden))),
    }
  }

  /** Minting and burning of the coin, or of a wrapped coin. `uncertain` when the code does not show such a coin. */
  ofEvent(
    log: LogEntry,
    logs: WrapEvidence['logs'],
    notes: WrapEvidence['notes'],
  ): Payment | 'uncertain' | undefined {
    const { address: token, topics, data } = log
    const isCoin = token === BALANCES_ADDRESS
    if (data.length !== WORD_BYTES || (topics.length !== 2 && !isCoin)) return undefined
    const { minted, burnt, deposit, withdrawal } = this.#topics
    const isMint = equalBytes(topics[0]!, isCoin ? minted : deposit)
    if (!isMint && !equalBytes(topics[0]!, isCoin ? burnt : withdrawal)) return undefined
    const [holder, amount] = [addressIn(topics.at(-1)!), bytesToBigInt(data)]
    const [from, to] = isMint ? [ZERO_ADDRESS, holder] : [holder, ZERO_ADDRESS]
    if (isCoin) return { token, from, to, amount }
    const evidence = { logs, notes }
    const facts = this.#factsOf(evidence)
    const way = isMint ? 'in' : 'out'
    const isPaid = evidence.notes === undefined || facts.has(`${way} ${token} ${amount}`)
    if (!isPaid || facts.has(`${way} ${token}`)) return undefined
    return this.#proxies.mayWrap(token) ? { token, from, to, amount } : 'uncertain'
  }

  /** The coin that contracts received and paid, and the tokens whose own transfers report a deposit or a withdrawal. */
  #factsOf(evidence: WrapEvidence): ReadonlySet<string> {
    if (this.#known?.evidence.logs === evidence.logs) return this.#known.facts
    const facts = new Set<string>()
    for (const [kind, from, to, amount] of evidence.notes ?? []) {
      if (kind === 'coin') facts.add(`in ${to} ${amount}`).add(`out ${from} ${amount}`)
    }
    for (const { address, topics } of evidence.logs) {
      if (topics.length < 3 || !equalBytes(topics[0]!, this.#topics.transfer)) continue
      const [from, to] = [addressIn(topics[1]!), addressIn(topics[2]!)]
      if (from === ZERO_ADDRESS || to === address) facts.add(`in ${address}`)
      if (to === ZERO_ADDRESS || from === address) facts.add(`out ${address}`)
    }
    this.#known = { evidence, facts }
    return facts
  }
}
