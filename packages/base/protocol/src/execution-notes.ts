import type { CryptoSuite } from '@bcos-ts/common/crypto'
/**
 * What execution sees and no receipt shows. Notes are outside every hash. The history of state keeps them for the index.
 * @module
 */
import { bytesToBigInt, equalBytes, rangeToHex, toHex, utf8 } from '@bcos-ts/common/internal'
import { selectorOf } from './abi/contract.ts'
import { HIDDEN_ASSET_ADDRESS, HiddenSignature } from './hidden/signatures.ts'
import { creditFor } from './hidden/statement.ts'
import { type Address, ZERO_ADDRESS } from './primitives.ts'
import type { LogEntry } from './receipt.ts'

/** One fact of a transaction that took effect. Amounts are decimal text, and bytes are hexadecimal text. */
export type ExecutionNote =
  /** Value has moved, or gas was paid. The zero address receives what is burnt. */
  | readonly [kind: 'coin' | 'fee', from: Address, to: Address, amount: string]
  /** A payment has the amount 0 and its `credit` for the auditor. An issue or a withdrawal has a public amount. */
  | readonly [
      kind: 'hidden',
      from: Address,
      to: Address,
      amount: string,
      asset: string,
      credit: string,
    ]
  /** A refused CREATE has undone writes (protocol/contracts-on-2x §1). */
  | readonly [kind: 'undone']

/** The notes of the transactions that have any, by ascending position in the block. */
export type BlockNotes = readonly (readonly [index: number, notes: readonly ExecutionNote[]])[]

const WORD = 32

/** What a successful call of `HiddenAsset` with this input has moved, if anything. */
export function hiddenNoteOf(input: Uint8Array, suite: CryptoSuite): ExecutionNote | undefined {
  const { issue, transfer, withdraw } = HiddenSignature
  const called = [transfer, issue, withdraw].find((signature) =>
    equalBytes(input.subarray(0, 4), selectorOf(signature, suite)),
  )
  const values = input.subarray(4)
  if (called === undefined || values.length < 3 * WORD) return undefined
  const addressAt = (word: number) => rangeToHex(values, WORD * word + 12, WORD * (word + 1))
  const asset = toHex(bytesAt(values, 0))
  if (called === transfer) {
    return [
      'hidden',
      addressAt(1),
      addressAt(2),
      '0',
      asset,
      auditorCredit(bytesAt(values, 4 * WORD)),
    ]
  }
  const amount = String(bytesToBigInt(values, 2 * WORD, 3 * WORD))
  return called === issue
    ? ['hidden', ZERO_ADDRESS, addressAt(1), amount, asset, '']
    : ['hidden', addressAt(1), ZERO_ADDRESS, amount, asset, '']
}

/** What the log of a settlement has moved. The call that settles an offer does not contain its payment. */
export function settlementNoteOf(
  { address, topics, data }: LogEntry,
  suite: CryptoSuite,
): ExecutionNote | undefined {
  if (address !== HIDDEN_ASSET_ADDRESS || topics.length !== 4) return undefined
  if (!equalBytes(topics[0]!, suite.hash(utf8(HiddenSignature.settlementEvent)))) return undefined
  const [from = '', to = ''] = topics.slice(2).map((word) => rangeToHex(word, 12, WORD))
  return ['hidden', from, to, '0', toHex(bytesAt(data, 0)), auditorCredit(bytesAt(data, WORD))]
}

function auditorCredit(amounts: Uint8Array): string {
  return toHex(creditFor(amounts, 'auditor'))
}

/** Native contracts read only the last 64 bits of offsets and lengths (protocol/native-contracts §3). */
function bytesAt(values: Uint8Array, head: number): Uint8Array {
  const numberAt = (at: number): number =>
    at + WORD > values.length ? Infinity : Number(bytesToBigInt(values, at + WORD - 8, at + WORD))
  const offset = numberAt(head)
  return values.subarray(offset + WORD, offset + WORD + numberAt(offset))
}
