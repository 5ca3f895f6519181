/** Small steps that several scenes take. */
import { concatBytes, toHex } from '@bcos-ts/common'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import type { Address } from '@bcos-ts/protocol'
import { type AbiValue, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'

export interface NamedAccount {
  readonly name: string
  readonly keys: KeyPair
  /** Without `0x`. */
  readonly address: Address
}

/** Accounts that are the same in every run. */
export function namedAccounts(suite: CryptoSuite, names: readonly string[]): NamedAccount[] {
  return names.map((name, index) => {
    const keys = suite.keyPair(new Uint8Array(32).fill(100 + index))
    return { name, keys, address: toHex(suite.address(keys.publicKey)) }
  })
}

export function callData(
  suite: CryptoSuite,
  signature: string,
  values: readonly AbiValue[],
): Uint8Array {
  const types = signature.slice(signature.indexOf('(') + 1, -1)
  return concatBytes(
    selectorOf(signature, suite),
    encodeAbi(types === '' ? [] : types.split(','), values),
  )
}

export const native = (address: number): Address => address.toString(16).padStart(40, '0')
