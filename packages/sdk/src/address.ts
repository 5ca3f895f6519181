import { bareHex } from '@bcos-ts/common'
import { InvalidAbiError } from '@bcos-ts/protocol'

/**
 * The address of an account, a contract or a text in the form of results and events: `0x` and small letters. Compare
 * addresses in this form, as in `owner === addressOf(account)`. Throws `PROTOCOL_INVALID_ABI`.
 */
export function addressOf(owner: string | { readonly address: string }): `0x${string}` {
  const digits = bareHex(typeof owner === 'string' ? owner : owner.address)
  if (!/^[0-9a-f]{40}$/.test(digits)) {
    throw new InvalidAbiError(
      'address',
      `expected 40 hexadecimal digits, got ${digits.length} characters`,
    )
  }
  return `0x${digits}`
}
