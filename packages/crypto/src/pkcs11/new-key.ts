/**
 * Creates keys in a token, for the other packages of bcos-ts. It can change in any release.
 * @module
 */
import { systemRandom, toHex } from '@bcos-ts/common'
import { TokenKey } from './token-key.ts'

const ID_BYTES = 8

/**
 * Creates a key in the token of another one, on the same curve and with the same rule for backups, and tries a signature. Returns its
 * address. Its label begins with `label`. Throws the errors of `openPrivateKey`.
 */
export function generateKeyBeside(address: string, label: string): string {
  const [path = '', query = ''] = address.slice('pkcs11:'.length).split(/\?(.*)/s)
  const id = toHex(systemRandom.bytes(ID_BYTES))
  const selectors = [
    ...path.split(';').filter((part) => !/^(?:object=|id=|$)/.test(part)),
    `object=${encodeURIComponent(`${label}-${id}`)}`,
    `id=${id.replaceAll(/../g, '%$&')}`,
  ]
  const key = new TokenKey(`pkcs11:${selectors.join(';')}?${query}`)
  try {
    key.generate(address)
    key.signDigest(systemRandom.bytes(32))
    return key.address
  } finally {
    key.close()
  }
}
