import { bigIntToBytes, concatBytes, fromHex, toHex } from '@bcos-ts/common/internal'
import {
  type Address,
  type CryptoSuite,
  encodeBytes,
  encodeInteger,
  encodeList,
} from '@bcos-ts/protocol/internal'
import type { VmMessage } from '@bcos-ts/protocol/ports'

/** The address of a contract that CREATE or CREATE2 creates (protocol/contract-creation §1). */
export function newAddress(message: VmMessage, nonce: bigint, suite: CryptoSuite): Address {
  const sender = fromHex(message.sender)
  const preimage =
    message.salt === undefined
      ? encodeList([encodeBytes(sender), encodeInteger(nonce)])
      : concatBytes(
          Uint8Array.of(0xff),
          sender,
          bigIntToBytes(message.salt, 32),
          suite.hash(message.data),
        )
  return toHex(suite.hash(preimage).subarray(12))
}
