import type { Logger, Metrics } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { isPkcs11Uri, tokenKeyOf } from '@bcos-ts/crypto/internal/pkcs11'
import { FeatureNotOfferedError } from './errors.ts'
import type { NodeFiles } from './node-files.ts'
import { type UnlockedFiles, unlockFiles } from './unlock-files.ts'

/** The time limit for a signature in an HSM, which blocks a thread that also serves clients and peers. */
export const SIGNATURE_DEADLINE_MS = 1000

/**
 * The keys of a node that runs: decrypted, and opened if they are in a PKCS#11 token. Commands on its data need no token.
 * Throws `NODE_FEATURE_NOT_OFFERED`, and the errors of {@link unlockFiles} and of the token.
 */
export async function openKeys(
  stored: NodeFiles,
  suite: CryptoSuite,
  { logger, metrics }: { readonly logger: Logger; readonly metrics: Metrics },
): Promise<UnlockedFiles> {
  const { files, encryption } = await unlockFiles(stored, suite, { logger, metrics })
  assertUsable(files)
  const node = { ...files.node, tokenKey: tokenKeyOf(files.node.key) }
  if (node.tokenKey?.curve === 'secp256k1') {
    logger.warn('The key is in a PKCS#11 token: C++ nodes refuse this node')
  }
  const channel = files.channel === files.node ? node : files.channel
  return { files: { ...files, node, channel }, encryption }
}

function assertUsable({ config, node, channel }: NodeFiles): void {
  if (isPkcs11Uri(node.encryptionKey?.trim() ?? '')) {
    throw new FeatureNotOfferedError(config.file, {
      feature: 'an encryption key in a token',
      reason: 'PKCS#11 has no mechanism for the key exchange of SM2',
      remedy: 'keep gmennode.key in its file',
    })
  }
  if (isPkcs11Uri(channel.key.trim()) && channel.encryptionKey === undefined) {
    throw new FeatureNotOfferedError(config.file, {
      feature: 'a key in a token for the Channel port',
      reason: 'TLS of Node.js cannot sign in a token, and SDKs accept no other key in its place',
      remedy:
        'set chain.rsa_crypto_channel=true, and keep the key of conf/channel_cert in its file',
    })
  }
}
