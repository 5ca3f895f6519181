import { Buffer } from 'node:buffer'
import { fromHex } from '@bcos-ts/common'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import { unlessOutage } from '../errors.ts'

/**
 * Decodes the first `count` arguments of a call or an event as strings, or returns an empty array if they are not
 * strings. A leading byte-order mark is kept, because a name with it differs from the name without it.
 */
export function textsIn(data: Uint8Array, count: number): readonly string[] {
  try {
    return decodeAbi(
      Array.from({ length: count }, () => 'bytes'),
      data,
    ).map((one) => Buffer.from(fromHex(String(one))).toString())
  } catch (error) {
    return unlessOutage(error) ?? []
  }
}
