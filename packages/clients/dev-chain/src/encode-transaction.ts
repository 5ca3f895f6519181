import {
  bytesToBigInt,
  bigIntToBytes,
  concatBytes,
  EMPTY_BYTES,
  fromHex,
} from '@bcos-ts/common/internal'
import type { EthereumFields } from '@bcos-ts/protocol/ethereum'
import { encodeBytes, encodeInteger, encodeList } from '@bcos-ts/protocol/internal'

/** All that is signed. */
export interface Unsigned extends EthereumFields {
  readonly chainId: bigint
  readonly data: Uint8Array
}

/** `sign` gets the bytes whose hash is signed, and returns r, s and the parity. */
export function encodeTransaction(
  fields: Unsigned,
  sign: (message: Uint8Array) => Uint8Array,
): Uint8Array {
  const { type, chainId } = fields
  const items = itemsOf(fields)
  const encode = (...last: readonly bigint[]): Uint8Array =>
    concatBytes(
      type === 0 ? EMPTY_BYTES : Uint8Array.of(type),
      encodeList([...items, ...last.map(encodeInteger)]),
    )
  const signature = sign(type === 0 ? encode(chainId, 0n, 0n) : encode())
  const v = BigInt(signature[64] ?? 0) + (type === 0 ? 35n + 2n * chainId : 0n)
  return encode(v, bytesToBigInt(signature, 0, 32), bytesToBigInt(signature, 32, 64))
}

const encodeAddress = (address = ''): Uint8Array => encodeBytes(fromHex(address))

function itemsOf(fields: Unsigned): readonly Uint8Array[] {
  const { type } = fields
  const accessList = fields.accessList.map(({ address, slots }) =>
    encodeList([
      encodeAddress(address),
      encodeList(slots.map((slot) => encodeBytes(bigIntToBytes(slot, 32)))),
    ]),
  )
  const authorizations = fields.authorizations.map(({ chainId, address, nonce, yParity, r, s }) =>
    encodeList([
      encodeInteger(chainId),
      encodeAddress(address),
      ...[nonce, yParity, r, s].map(encodeInteger),
    ]),
  )
  return [
    ...(type >= 1 ? [encodeInteger(fields.chainId)] : []),
    encodeInteger(fields.nonce),
    ...(type >= 2 ? [encodeInteger(fields.maxPriorityFeePerGas)] : []),
    encodeInteger(fields.maxFeePerGas),
    encodeInteger(fields.gas),
    encodeAddress(fields.to),
    encodeInteger(fields.value),
    encodeBytes(fields.data),
    ...(type >= 1 ? [encodeList(accessList)] : []),
    ...(type === 4 ? [encodeList(authorizations)] : []),
  ]
}
