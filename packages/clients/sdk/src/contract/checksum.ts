/**
 * The letter case of an address is a checksum. Most tools compute it with Keccak (EIP-55), and the official compilers for
 * national chains with SM3. Users of one chain meet both, so either is accepted.
 * @module
 */
import { toHex, utf8 } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import type { AbiParameter, AbiValue } from '@bcos-ts/protocol/abi'
import { InvalidAbiError } from '@bcos-ts/protocol/internal'

/** Throws `PROTOCOL_INVALID_ABI` for an address in mixed case that has neither checksum. */
export function assertChecksum(address: unknown): void {
  if (typeof address !== 'string') return
  const digits = address.replace(/^0x/i, '')
  const lower = digits.toLowerCase()
  if (digits === lower || digits === digits.toUpperCase()) return
  const isRight = [standardSuite, guomiSuite].some((suite) => {
    const hash = toHex(suite.hash(utf8(lower)))
    const cased = (letter: string, at: number) => (hash[at]! >= '8' ? letter.toUpperCase() : letter)
    return lower.replaceAll(/[a-f]/g, cased) === digits
  })
  if (!isRight)
    throw new InvalidAbiError(
      'address',
      `${address} has a wrong checksum; check it for typing errors`,
    )
}

/** Checks the checksums of all addresses in values that the encoder has accepted, as {@link assertChecksum} does. */
export function assertChecksums(parameters: readonly AbiParameter[], values: AbiValue): void {
  if (!Array.isArray(values)) return
  for (const [at, { type, components }] of parameters.entries()) {
    const items: AbiValue[] = type.endsWith(']')
      ? [values[at]].flat(type.split('[').length - 1)
      : [values[at]]
    if (components !== undefined) for (const item of items) assertChecksums(components, item)
    else if (type.startsWith('address')) items.forEach(assertChecksum)
  }
}
