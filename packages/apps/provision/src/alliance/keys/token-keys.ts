/**
 * Opens and checks the HSM keys (in PKCS#11 tokens) that an organisation names, before anything depends on them.
 * @module
 */
import { equalBytes, isBcosError, systemRandom } from '@bcos-ts/common'
import { type EcKeyPair, generateNodeKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import { tokenKeyOf } from '@bcos-ts/crypto/pkcs11'
import { UsageError } from '@bcos-ts/shell/internal'
import type { AllianceSettings } from '../settings.ts'
import { decryptNodeKey, encryptNodeKey } from './key-copy.ts'

type Chain = Pick<AllianceSettings, 'isGuomi' | 'protection'>

/** An organisation's keys that are in an HSM. A key that is absent here is created as a file. */
export interface TokenKeys<TKey = EcKeyPair> {
  readonly organisationKey?: TKey | undefined
  readonly nodeKey?: TKey | undefined
}

/**
 * Opens keys by their PKCS#11 addresses, and checks that they suit the alliance. Throws `CLI_USAGE` and the errors of
 * the HSM.
 */
export function openTokenKeys(addresses: TokenKeys<string>, chain: Chain): TokenKeys {
  const organisationKey = open('--organisation-key', addresses.organisationKey, chain)
  const nodeKey = open('--node-key', addresses.nodeKey, chain)
  if (nodeKey?.curve === 'secp256k1' && chain.protection === 'committee') {
    throw new UsageError('--node-key', 'C++ nodes refuse a node whose key is in a token')
  }
  if (organisationKey === undefined) return { nodeKey }
  if (nodeKey === undefined) assertDerives(organisationKey)
  else if (equalBytes(nodeKey.publicKey, organisationKey.publicKey)) {
    throw new UsageError('--node-key', 'it is the key of the organisation; the node needs its own')
  }
  return { organisationKey, nodeKey }
}

/** The text for a key's file: its PEM, or its PKCS#11 address if the key is in an HSM. */
export function keyTextOf(keys: EcKeyPair): string {
  return keys.token === undefined ? privateKeyToPem(keys) : `${keys.token.address}\n`
}

function open(
  option: string,
  address: string | undefined,
  { isGuomi }: Chain,
): EcKeyPair | undefined {
  if (address === undefined) return undefined
  const keys = tokenKeyOf(address)
  if (keys === undefined)
    throw new UsageError(
      option,
      'it needs an address such as pkcs11:token=bank;object=key?module-path=/…',
    )
  if ((keys.curve === 'sm2') !== isGuomi) {
    throw new UsageError(option, `this alliance needs a key on ${isGuomi ? 'SM2' : 'secp256k1'}`)
  }
  // Make a test signature, because an HSM may list a key that it refuses to sign with.
  keys.token?.sign(systemRandom.bytes(32))
  return keys
}

/**
 * Throws unless the root key in the HSM can decrypt a copy of a node key. A recovery needs that if the node key is a
 * file.
 */
function assertDerives(root: EcKeyPair): void {
  let reason = 'the token derives another secret than plain ECDH'
  try {
    const copy = encryptNodeKey(generateNodeKey(root.curve, systemRandom), root.publicKey)
    if (decryptNodeKey(copy, root) !== undefined) return
  } catch (error) {
    if (!isBcosError(error)) throw error
    reason = error.message
  }
  throw new UsageError(
    '--organisation-key',
    `it could not recover a lost node key (${reason}). The key needs CKA_DERIVE, and the token CKM_ECDH1_DERIVE with CKD_NULL, and CKM_AES_ECB. Otherwise add --node-key`,
  )
}
