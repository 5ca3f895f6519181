/**
 * The canonical encoding of a 2.x transaction.
 * @module
 */
import {
  bytesArgument,
  bytesToBigInt,
  EMPTY_BYTES,
  fromHex,
  integerArgument,
} from '@bcos-ts/common/internal'
import type { Address } from '../primitives.ts'
import { RlpWriter } from './rlp-writer.ts'
import { INTEGER_BYTES } from './transaction-items.ts'

/** The ten signed fields (protocol/transactions §1). */
export interface TransactionFields {
  /** Random and unique, not a counter. */
  readonly nonce: bigint
  readonly gasPrice: bigint
  readonly gas: bigint
  readonly blockLimit: bigint
  /** `undefined` creates a contract. */
  readonly to: Address | undefined
  readonly value: bigint
  readonly data: Uint8Array
  readonly chainId: bigint
  readonly groupId: bigint
  readonly extraData: Uint8Array
}

export const STANDARD_SIGNATURE_BYTES = 65
export const GUOMI_SIGNATURE_BYTES = 128

const writer = new RlpWriter()

function writeUnsigned(fields: TransactionFields): void {
  writer.integer(fields.nonce)
  writer.integer(fields.gasPrice)
  writer.integer(fields.gas)
  writer.integer(fields.blockLimit)
  writer.bytes(fields.to === undefined ? EMPTY_BYTES : fromHex(fields.to))
  writer.integer(fields.value)
  writer.bytes(bytesArgument(fields.data, 'data'))
  writer.integer(fields.chainId)
  writer.integer(fields.groupId)
  writer.bytes(bytesArgument(fields.extraData, 'extraData'))
}

/** RLP of the ten unsigned fields, which is hashed and signed. */
export function encodeUnsigned(fields: TransactionFields): Uint8Array {
  writer.clear()
  const list = writer.beginList()
  writeUnsigned(fields)
  writer.endList(list)
  return writer.take()
}

/** RLP of a transaction with a signature of 65 bytes (standard) or 128 bytes (guomi). */
export function encodeSigned(fields: TransactionFields, signature: Uint8Array): Uint8Array {
  signature = bytesArgument(signature, 'signature')
  // Some SDKs omit leading zero bytes of the public key, so a national signature can be shorter.
  integerArgument(
    signature.length,
    'the length of the signature',
    STANDARD_SIGNATURE_BYTES,
    GUOMI_SIGNATURE_BYTES,
  )
  writer.clear()
  const list = writer.beginList()
  writeUnsigned(fields)
  if (signature.length === STANDARD_SIGNATURE_BYTES) {
    writer.integer((signature[2 * INTEGER_BYTES] ?? 0) + 27)
  } else {
    writer.bytes(signature.subarray(2 * INTEGER_BYTES))
  }
  writer.integer(bytesToBigInt(signature.subarray(0, INTEGER_BYTES)))
  writer.integer(bytesToBigInt(signature.subarray(INTEGER_BYTES, 2 * INTEGER_BYTES)))
  writer.endList(list)
  return writer.take()
}
