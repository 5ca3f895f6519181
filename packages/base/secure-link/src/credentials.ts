import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import type { CredentialNames, NationalCredentials } from './national/credentials.ts'

/** Key and certificates of one side as PEM text. */
export interface Credentials {
  /** Certificate of the authority. Certificates of all peers must lead to it. */
  readonly ca: string
  /** Own certificate, then those above it. */
  readonly certificate: string
  readonly key: string
  /** A key in a PKCS#11 token, in place of `key`. With TLS 1.2, only peers with `acceptsDelegation` accept it. */
  readonly tokenKey?: EcKeyPair | undefined
  /** The second certificate and key of chains with national cryptography. They select national TLS. */
  readonly encryptionCertificate?: string | undefined
  readonly encryptionKey?: string | undefined
  /** Names of the files that contain these texts, for error messages. */
  readonly names?: CredentialNames | undefined
}

export function isNational(credentials: Credentials): credentials is NationalCredentials {
  return credentials.encryptionCertificate !== undefined && credentials.encryptionKey !== undefined
}
