import { bareHex } from '@bcos-ts/common/internal'
import { InvalidAbiError } from '@bcos-ts/protocol/internal'

/** A contract, or an account that this package has created. */
export interface WithAddress0x {
  /** The address as in every answer: `0x` and 40 lower-case digits. Compare with it, as in `receipt.from === account.address0x`. */
  readonly address0x: `0x${string}`
}

/**
 * Converts an address to the form of {@link WithAddress0x.address0x}, for example text that a user has typed. Throws `PROTOCOL_INVALID_ABI`.
 */
export function addressOf(owner: string | { readonly address: string }): `0x${string}` {
  const digits = bareHex(typeof owner === 'string' ? owner : owner?.address)
  if (!/^[0-9a-f]{40}$/.test(digits)) {
    throw new InvalidAbiError(
      'address',
      `expected 40 hexadecimal digits, got ${digits.length} characters`,
    )
  }
  return `0x${digits}`
}
