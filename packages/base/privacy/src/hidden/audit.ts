import {
  bytesArgument,
  bytesToBigInt,
  equalBytes,
  fromHex,
  fromUtf8,
  InvalidArgumentError,
  to0x,
} from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { AMOUNTS_BYTES, creditFor, HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { isLikelyFor, readCredit } from './amounts.ts'

/** Whose viewing key reads a payment. */
export type PaymentReader = 'auditor' | 'receiver' | 'sender'

/** A payment with its amount. Addresses begin with `0x`. */
export interface HiddenPayment {
  readonly asset: string
  readonly from: string
  readonly to: string
  /** 32 bytes as `0x` text. */
  readonly memo: string
  /** `undefined` when the payment is not for this key. */
  readonly amount: bigint | undefined
}

const WORD = 32
const READERS: ReadonlySet<unknown> = new Set(['sender', 'receiver', 'auditor'])

/**
 * Reads a payment from the data of a transaction to `HiddenAsset`. `undefined` for any other data. A transaction proves a
 * payment only with a successful receipt, and contracts pay without such a transaction: `auditHiddenAsset` and
 * `HiddenWallet.history` find all payments.
 */
export function readHiddenPayment(
  data: Uint8Array,
  { viewingKey, as, suite, asset: wanted }: PaymentAccess,
): HiddenPayment | undefined {
  data = bytesArgument(data, 'data')
  if (!READERS.has(as)) throw new InvalidArgumentError('as', 'must be auditor, receiver or sender')
  if (!equalBytes(data.subarray(0, 4), selectorOf(HiddenSignature.transfer, suite)))
    return undefined
  const values = data.subarray(4)
  const word = (index: number): Uint8Array => values.subarray(WORD * index, WORD * (index + 1))
  const [name, amounts] = [bytesAt(values, 0), bytesAt(values, 4 * WORD)]
  if (name === undefined || amounts?.length !== AMOUNTS_BYTES) return undefined
  const asset = fromUtf8(name)
  if (wanted !== undefined && asset !== wanted) return undefined
  const [from, to] = [to0x(word(1).subarray(12)), to0x(word(2).subarray(12))]
  return { asset, from, to, memo: to0x(word(3)), amount: readAmount(amounts, viewingKey, as) }
}

/** The key that reveals the amount of a payment, and the role of its holder. */
export interface PaymentAccess {
  readonly viewingKey: Uint8Array
  readonly as: PaymentReader
  /** Of the chain. */
  readonly suite: CryptoSuite
  /** Skips payments of other assets. */
  readonly asset?: string
}

/** A hidden payment as the index lists it. */
export interface ListedPayment {
  readonly asset: string
  readonly encryptedAmount: string
}

/**
 * Reads the amounts of payments that the index lists, with the viewing key of their auditor. It sends nothing. The amounts
 * of other auditors' assets are `undefined`, as are those for a replaced key, unless it is among `earlierAuditorKeys`.
 * Throws `PRIVACY_INVALID_INPUT` for bytes that are no viewing key.
 */
export function auditedAmounts(
  payments: readonly ListedPayment[],
  viewingKey: Uint8Array,
  earlierKeys: readonly Uint8Array[] = [],
): readonly (bigint | undefined)[] {
  // A search with a wrong key is long, so only a quick test follows it in the same asset.
  const keys = [viewingKey, ...earlierKeys]
  const ofOthers = new Set<string>()
  return payments.map(({ asset, encryptedAmount }) => {
    const credit = fromHex(encryptedAmount)
    const isDoubtful = keys.length > 1 || ofOthers.has(asset)
    const likely = isDoubtful ? keys.find((key) => isLikelyFor(credit, key)) : undefined
    if (likely !== undefined) ofOthers.delete(asset)
    if (ofOthers.has(asset)) return undefined
    for (const key of likely === undefined ? keys : [likely]) {
      const amount = readCredit(credit, key)
      if (amount !== undefined) return amount
    }
    ofOthers.add(asset)
    return undefined
  })
}

/** The amount in the points that a sender chose. `undefined` for another key. */
export function readAmount(
  points: Uint8Array,
  viewingKey: Uint8Array,
  reader: PaymentReader,
): bigint | undefined {
  return readCredit(creditFor(points, reader), viewingKey)
}

/** Native contracts read only the last 64 bits of offsets and lengths (protocol/native-contracts §3). */
export function bytesAt(values: Uint8Array, head: number): Uint8Array | undefined {
  const numberAt = (at: number): number =>
    at + WORD > values.length ? Infinity : Number(bytesToBigInt(values, at + WORD - 8, at + WORD))
  const offset = numberAt(head)
  const end = offset + WORD + numberAt(offset)
  return end > values.length ? undefined : values.subarray(offset + WORD, end)
}
