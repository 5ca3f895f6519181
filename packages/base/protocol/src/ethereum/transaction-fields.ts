/**
 * The fields of Ethereum's transactions of types 0, 1, 2 and 4, and their strict decoding (protocol/ethereum §2).
 * @module
 */
import { bytesToBigInt, messageOf, toHex } from '@bcos-ts/common/internal'
import { decodeList, type RlpList } from '../codec/rlp.ts'
import { InvalidTransactionError } from '../errors.ts'
import type { Address } from '../primitives.ts'

/** An account and slots that are warm from the start of a transaction (EIP-2930). */
export interface AccessListEntry {
  readonly address: Address
  readonly slots: readonly bigint[]
}

/** A signed wish of an account to run the code of `address` (EIP-7702). Its signature may be invalid. */
export interface Authorization {
  /** 0: every chain. */
  readonly chainId: bigint
  readonly address: Address
  readonly nonce: bigint
  readonly yParity: number
  readonly r: bigint
  readonly s: bigint
}

/** The fields of an Ethereum transaction without its data and signature. */
export interface EthereumFields {
  readonly type: 0 | 1 | 2 | 4
  /** `undefined` for a signature of type 0 that is valid on every chain. */
  readonly chainId: bigint | undefined
  readonly nonce: bigint
  /** Types 0 and 1: the gas price. */
  readonly maxFeePerGas: bigint
  /** Types 0 and 1: the gas price. */
  readonly maxPriorityFeePerGas: bigint
  readonly gas: bigint
  readonly to: Address | undefined
  readonly value: bigint
  readonly accessList: readonly AccessListEntry[]
  readonly authorizations: readonly Authorization[]
}

/** The fields, and the places of the other parts in the signed bytes. */
export interface DecodedFields {
  readonly fields: EthereumFields
  readonly yParity: number
  readonly data: Range
  readonly r: Range
  readonly s: Range
  /** The encoded items that are signed. */
  readonly signed: Range
}

interface Range {
  readonly start: number
  readonly end: number
}

/** Items of a transaction of type 0. Those of 2.x have at least 13. */
export const LEGACY_ITEMS = 9
const BLOB_TYPE = 3
const ADDRESS_BYTES = 20
const WORD_BYTES = 32
const COUNTER_BYTES = 8
const ENTRIES_MAX = 1_048_576

/** Positions of the items. The value and the data follow `to`, and r and s follow `v`. */
const LAYOUTS = {
  0: { nonce: 0, tip: 1, fee: 1, gas: 2, to: 3, v: 6 },
  1: { nonce: 1, tip: 2, fee: 2, gas: 3, to: 4, v: 8 },
  2: { nonce: 1, tip: 2, fee: 3, gas: 4, to: 5, v: 9 },
  4: { nonce: 1, tip: 2, fee: 3, gas: 4, to: 5, v: 10 },
} as const

/** Accepts only the canonical encoding, so that a transaction has one hash. Throws `PROTOCOL_INVALID_TRANSACTION`. */
export function decodeFields(raw: Uint8Array): DecodedFields {
  const type = typeOf(raw)
  try {
    return decodeItems(raw, type)
  } catch (error) {
    if (error instanceof InvalidTransactionError) throw error
    throw new InvalidTransactionError('rlp', messageOf(error), error)
  }
}

function typeOf([first = 0]: Uint8Array): EthereumFields['type'] {
  if (first >= 0xc0) return 0
  if (first === 1 || first === 2 || first === 4) return first
  const reason = first === BLOB_TYPE ? 'there are no blobs here' : `it is not 0, 1, 2 or 4`
  throw new InvalidTransactionError('type', `transaction type not supported: ${reason}`)
}

function decodeItems(raw: Uint8Array, type: EthereumFields['type']): DecodedFields {
  const at = LAYOUTS[type]
  const shift = type === 0 ? 0 : 1
  const list = decodeList(raw.subarray(shift), at.v + 3)
  const content = (index: number): Range => {
    const { payload, end } = list.item(index)
    return { start: shift + payload, end: shift + end }
  }
  const { chainId, yParity } = type === 0 ? splitV(list.bigint(at.v)) : typedV(list, at.v)
  const fields: EthereumFields = {
    type,
    chainId,
    nonce: list.bigint(at.nonce, COUNTER_BYTES),
    maxFeePerGas: list.bigint(at.fee),
    maxPriorityFeePerGas: list.bigint(at.tip),
    gas: list.bigint(at.gas, COUNTER_BYTES),
    to: list.bytes(at.to).length === 0 ? undefined : toHex(list.fixed(at.to, ADDRESS_BYTES)),
    value: list.bigint(at.to + 1),
    accessList: type === 0 ? [] : entriesOf(list, at.to + 3, accessOf),
    authorizations: type === 4 ? entriesOf(list, at.to + 4, authorizationOf) : [],
  }
  if (type === 4 && (fields.to === undefined || fields.authorizations.length === 0)) {
    throw new InvalidTransactionError('type', 'type 4 needs a receiver and an authorization')
  }
  // These three throw for another form.
  list.bytes(at.to + 2)
  list.integerBytes(at.v + 1, WORD_BYTES)
  list.integerBytes(at.v + 2, WORD_BYTES)
  return {
    fields,
    yParity,
    data: content(at.to + 2),
    r: content(at.v + 1),
    s: content(at.v + 2),
    signed: { start: shift + list.item(0).start, end: shift + list.item(at.v).start },
  }
}

interface ChainAndParity {
  readonly chainId: bigint | undefined
  readonly yParity: number
}

/** EIP-155. */
function splitV(v: bigint): ChainAndParity {
  if (v === 27n || v === 28n) return { chainId: undefined, yParity: Number(v - 27n) }
  if (v < 35n) throw new InvalidTransactionError('signature', `v is ${v}`)
  return { chainId: (v - 35n) / 2n, yParity: Number((v - 35n) % 2n) }
}

function typedV(list: RlpList, index: number): ChainAndParity {
  const yParity = list.number(index, 1)
  if (yParity > 1) throw new InvalidTransactionError('signature', `yParity is ${yParity}`)
  return { chainId: list.bigint(0), yParity }
}

function entriesOf<T>(list: RlpList, index: number, read: (all: RlpList, at: number) => T): T[] {
  const entries = list.list(index, ENTRIES_MAX)
  return entries.items.map((_, at) => read(entries, at))
}

function accessOf(all: RlpList, at: number): AccessListEntry {
  const entry = all.list(at, 2)
  return {
    address: toHex(entry.fixed(0, ADDRESS_BYTES)),
    slots: entriesOf(entry, 1, (slots, index) => bytesToBigInt(slots.fixed(index, WORD_BYTES))),
  }
}

function authorizationOf(all: RlpList, at: number): Authorization {
  const entry = all.list(at, 6)
  return {
    chainId: entry.bigint(0),
    address: toHex(entry.fixed(1, ADDRESS_BYTES)),
    nonce: entry.bigint(2, COUNTER_BYTES),
    yParity: entry.number(3, 1),
    r: entry.bigint(4),
    s: entry.bigint(5),
  }
}
