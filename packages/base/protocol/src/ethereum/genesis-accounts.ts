/**
 * The accounts of a genesis in its mark, and their limits (protocol/ethereum §1).
 * @module
 */
import { toHex } from '@bcos-ts/common'
import type { GenesisAccount } from './extension.ts'

/** Addresses below 2^32 belong to precompiled and native contracts, and to their objects. */
const RESERVED = /^0{32}/

/** The text whose hash is in the mark. */
export function accountsText(accounts: readonly GenesisAccount[]): string {
  return accounts
    .map(
      ({ address, nonce, code, storage }) =>
        `${address}:${nonce}:${toHex(code)}:${storage.map(([slot, value]) => `${slot}=${value},`).join('')};`,
    )
    .join('')
}

export function accountsProblem(
  accounts: readonly GenesisAccount[],
  codeBytesMax: number,
): string | undefined {
  const seen = new Set<string>()
  for (const { address, nonce, code, storage } of accounts) {
    if (seen.has(address)) return `0x${address} is named twice`
    seen.add(address)
    if (RESERVED.test(address))
      return `0x${address} is reserved for built-in contracts, and can only have a balance`
    if (nonce >= 2n ** 64n) return `the nonce of 0x${address} has more than 64 bits`
    if (code.length > codeBytesMax)
      return `the code of 0x${address} has more than ${codeBytesMax} bytes`
    if (new Map(storage).size !== storage.length) return `a slot of 0x${address} has two values`
  }
  return undefined
}
