import { concatBytes, utf8 } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import { createNodeSuites, type NodeSuites } from '@bcos-ts/crypto/node'

/**
 * The prefix with which a digest is hashed again before it is signed. The key also signs TLS handshakes and could sign a delegation, both
 * by their hash, and this text starts no handshake and no certificate. A change invalidates all stored signatures.
 */
const DOMAIN = 'bcos-ts/peer/signature/1'
const DIGEST_BYTES = 32

/** Signatures with the key of a peer. None of them is valid in TLS or in a certificate, whoever chooses the digest. */
export interface PeerSigner {
  /** Hashes bytes with Keccak-256, or with SM3 in the suite `guomi`. */
  readonly hash: (bytes: Uint8Array) => Uint8Array
  /** Signs 32 bytes. */
  readonly sign: (digest: Uint8Array) => Uint8Array
  /** Whether the peer with this public key has signed the digest. */
  readonly verify: (signature: Uint8Array, digest: Uint8Array, publicKey: Uint8Array) => boolean
}

/** The cryptographic suites, which all peers of a process share because their engines test themselves when they load. */
let suites: Promise<NodeSuites> | undefined

export async function signerOf(keys: EcKeyPair): Promise<PeerSigner> {
  const { standard, guomi } = await (suites ??= createNodeSuites())
  const suite = keys.curve === 'sm2' ? guomi : standard
  const domain = utf8(DOMAIN)
  const inDomain = (digest: Uint8Array): Uint8Array =>
    suite.hash(concatBytes(domain, bytesArgument(digest, 'digest', DIGEST_BYTES)))
  return {
    hash: (bytes) => suite.hash(bytes),
    sign: (digest) => suite.sign(inDomain(digest), keys),
    verify: (signature, digest, publicKey) => suite.verify(signature, inDomain(digest), publicKey),
  }
}
