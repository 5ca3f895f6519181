import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { bytesArgument, EMPTY_BYTES } from '@bcos-ts/common/internal'
import {
  endOfItem,
  LIST_OFFSET,
  payloadOfItem,
  RlpCursor,
  STRING_OFFSET,
} from '../codec/rlp-cursor.ts'
import type { RlpWriter } from '../codec/rlp-writer.ts'
import { enterList } from '../codec/rlp.ts'
import { InvalidTransactionError } from '../errors.ts'
import type { Address, HashText } from '../primitives.ts'
import { type HashInBatch, Transaction } from '../transaction.ts'
import {
  type DecodedFields,
  decodeFields,
  type EthereumFields,
  LEGACY_ITEMS,
} from './transaction-fields.ts'

const WORD_BYTES = 32

const cursor = new RlpCursor()

/**
 * A transaction in Ethereum's encoding, which only groups with the extension `ethereum` execute. Its hash is that of its
 * bytes. It has no block limit and no group, so both are 0.
 */
export class EthereumTransaction extends Transaction {
  readonly #decoded: DecodedFields

  /** `rawHash` is the hash of `raw`, if the caller knows it. Throws `PROTOCOL_INVALID_TRANSACTION`. */
  constructor(raw: Uint8Array, suite: CryptoSuite, rawHash?: Uint8Array | HashText | HashInBatch) {
    raw = bytesArgument(raw, 'raw')
    if (suite.name !== 'standard') {
      throw new InvalidTransactionError('type', 'a national chain has no Ethereum transactions')
    }
    const decoded = decodeFields(raw)
    super(raw, suite, rawHash)
    this.#decoded = decoded
  }

  protected override get isOf2x(): boolean {
    return false
  }

  override get ethereum(): EthereumFields {
    return this.#decoded.fields
  }

  override get nonce(): bigint {
    return this.ethereum.nonce
  }

  /** The highest price that the sender offers. */
  override get gasPrice(): bigint {
    return this.ethereum.maxFeePerGas
  }

  override get gas(): bigint {
    return this.ethereum.gas
  }

  override get blockLimit(): bigint {
    return 0n
  }

  override get to(): Address | undefined {
    return this.ethereum.to
  }

  override get value(): bigint {
    return this.ethereum.value
  }

  override get dataStart(): number {
    return this.#decoded.data.start
  }

  override get dataEnd(): number {
    return this.#decoded.data.end
  }

  override get chainId(): bigint {
    return this.ethereum.chainId ?? 0n
  }

  override get groupId(): bigint {
    return 0n
  }

  override get extraData(): Uint8Array {
    return EMPTY_BYTES
  }

  /** Its decoded lists count like data. */
  override get poolBytes(): number {
    const { data, signed } = this.#decoded
    return this.raw.length + signed.end - data.start
  }

  override writeSignature(into: Uint8Array, start: number): void {
    const { r, s, yParity } = this.#decoded
    into.set(this.raw.subarray(r.start, r.end), start + WORD_BYTES - (r.end - r.start))
    into.set(this.raw.subarray(s.start, s.end), start + 2 * WORD_BYTES - (s.end - s.start))
    into[start + 2 * WORD_BYTES] = yParity
  }

  /** Its nonce counts the transactions of one account, so it is not among the random nonces of a block. */
  override writeNonce(): void {}

  protected override writeUnsigned(into: RlpWriter): void {
    const { fields, signed } = this.#decoded
    if (fields.type !== 0) into.span(this.raw, 0, 1)
    const list = into.beginList()
    into.span(this.raw, signed.start, signed.end)
    if (fields.type === 0 && fields.chainId !== undefined) {
      for (const item of [fields.chainId, 0, 0]) into.integer(item)
    }
    into.endList(list)
  }
}

/** Whether the bytes begin with a type, or are a list of nine items. */
function hasEthereumForm(raw: Uint8Array): boolean {
  const first = raw[0] ?? STRING_OFFSET
  if (first < LIST_OFFSET) return first < STRING_OFFSET
  let count = 0
  let at = payloadOfItem(raw, 0)
  for (; count <= LEGACY_ITEMS && at < raw.length; count++) at = endOfItem(raw, at)
  return count === LEGACY_ITEMS && isValidList(raw)
}

function isValidList(raw: Uint8Array): boolean {
  try {
    enterList(cursor, raw)
    while (!cursor.isAtEnd) cursor.next()
  } catch {
    // The decoder of 2.x reports the flaw.
    return false
  }
  return true
}

/** Decodes a transaction of either kind, and keeps `raw` without a copy. Throws `PROTOCOL_INVALID_TRANSACTION`. */
export function decodeAnyTransaction(
  raw: Uint8Array,
  suite: CryptoSuite,
  rawHash?: Uint8Array | HashText | HashInBatch,
): Transaction {
  raw = bytesArgument(raw, 'raw')
  return suite.name === 'standard' && hasEthereumForm(raw)
    ? new EthereumTransaction(raw, suite, rawHash)
    : new Transaction(raw, suite, rawHash)
}
