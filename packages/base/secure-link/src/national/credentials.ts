/**
 * Keys and certificates of this side: one pair for signatures, one for encryption and key agreement.
 * @module
 */
import { messageOf, toHex } from '@bcos-ts/common/internal'
import {
  type Certificate,
  certificatesFromPem,
  type KeyUse,
  verifyChain,
} from '@bcos-ts/crypto/internal/certificate'
import { type EcKeyPair, privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { LinkFailedError } from '../failure.ts'
import { Alert } from './alert.ts'
import { faultOf } from './chain-fault.ts'
import type { KeyPair } from './key-schedule.ts'

/** Names of the files that contain the texts, for error messages. */
export type CredentialNames = {
  readonly [text in 'ca' | 'certificate' | 'key' | 'encryptionCertificate' | 'encryptionKey']?:
    | string
    | undefined
}

/** PEM texts of a chain with national cryptography. */
export interface NationalCredentials {
  /** `gmca.crt`. Certificates of all peers must lead to it. */
  readonly ca: string
  /** `gmnode.crt`: the signing certificate, then those above it. */
  readonly certificate: string
  /** `gmnode.key`. */
  readonly key: string
  /** `gmennode.crt`. */
  readonly encryptionCertificate: string
  /** `gmennode.key`. */
  readonly encryptionKey: string
  readonly names?: CredentialNames | undefined
}

/**
 * PEM texts for TLCP. A server has all of them, except `ca` when it asks for no client certificates. A client needs `ca`;
 * with a signing pair it can prove who it is, and with both pairs it can use all suites.
 */
export type TlcpCredentials = {
  readonly [text in keyof Omit<NationalCredentials, 'names'>]?: string | undefined
} & {
  /** The signing key in a PKCS#11 token, in place of `key`. */
  readonly tokenKey?: EcKeyPair | undefined
  /** Of both keys. */
  readonly passphrase?: string | undefined
  readonly names?: CredentialNames | undefined
}

/** Parsed certificates and keys of one side. A client may have nothing but `trust`. */
export interface LinkCredentials {
  readonly trust: readonly Certificate[]
  /** The signing certificate, those above it, and the encryption certificate at the end, as far as they exist. */
  readonly certificates: readonly Certificate[]
  readonly signing?: KeyPair | undefined
  readonly encryption?: KeyPair | undefined
  readonly names?: CredentialNames | undefined
}

/** Credentials that are complete, with keys that match their certificates. */
export interface ReadCredentials extends LinkCredentials {
  readonly trust: readonly Certificate[]
  readonly certificates: readonly [Certificate, ...Certificate[]]
  readonly signing: KeyPair
  readonly encryption: KeyPair
}

const SIGNING_USES: ReadonlySet<KeyUse> = new Set(['digitalSignature', 'nonRepudiation'])
const ENCRYPTION_USES: ReadonlySet<KeyUse> = new Set([
  'keyEncipherment',
  'dataEncipherment',
  'keyAgreement',
])

/** Whether the key usage of a certificate permits signatures. */
export function isForSignatures({ keyUsage }: Certificate): boolean {
  return keyUsage?.some((use) => SIGNING_USES.has(use)) ?? true
}

export function isForEncryption({ isCa, keyUsage }: Certificate): boolean {
  return !isCa && (keyUsage?.some((use) => ENCRYPTION_USES.has(use)) ?? false)
}

/** Throws `LINK_FAILED` with the file's name when a text is invalid or a key does not belong to its certificate. */
export function readCredentials(texts: NationalCredentials): ReadCredentials {
  const { certificates, signing, encryption, ...rest } = readTlcpCredentials(texts)
  const [first, ...others] = certificates
  if (first === undefined || signing === undefined || encryption === undefined) {
    throw invalid('both certificates and both keys are needed')
  }
  return { certificates: [first, ...others], signing, encryption, ...rest }
}

/** The same for TLCP, where some of the texts are optional. */
export function readTlcpCredentials(texts: TlcpCredentials): LinkCredentials {
  const { names } = texts
  const trust = texts.ca === undefined ? [] : certificatesOf(texts, 'ca')
  const own = texts.certificate === undefined ? [] : certificatesOf(texts, 'certificate')
  const [signing] = own
  if (signing === undefined) {
    if (texts.encryptionCertificate === undefined) return { trust, certificates: [], names }
    throw invalid('the signing certificate is missing')
  }
  if (!isForSignatures(signing)) {
    throw invalid(
      `${nameOf(names, 'certificate')} does not permit signatures: are both certificates interchanged?`,
    )
  }
  const pair = { trust, names, signing: pairOf(signing, texts, 'key') }
  if (texts.encryptionCertificate === undefined) return { ...pair, certificates: own }
  const [encryption] = certificatesOf(texts, 'encryptionCertificate')
  if (!isForEncryption(encryption)) {
    throw invalid(
      `${nameOf(names, 'encryptionCertificate')} does not permit encryption: are both certificates interchanged?`,
    )
  }
  return {
    ...pair,
    certificates: [...own, encryption],
    encryption: pairOf(encryption, texts, 'encryptionKey'),
  }
}

const TITLES: Readonly<Record<keyof CredentialNames, string>> = {
  ca: 'the certificate of the authority',
  certificate: 'the signing certificate',
  key: 'the signing key',
  encryptionCertificate: 'the encryption certificate',
  encryptionKey: 'the encryption key',
}

function nameOf(names: CredentialNames | undefined, text: keyof CredentialNames): string {
  const name = names?.[text]
  return name === undefined ? TITLES[text] : `${name} (${TITLES[text]})`
}

function invalid(reason: string, cause?: unknown): LinkFailedError {
  return new LinkFailedError(reason, { kind: 'own-invalid', cause })
}

function certificatesOf(
  texts: TlcpCredentials,
  text: 'ca' | 'certificate' | 'encryptionCertificate',
): readonly [Certificate, ...Certificate[]] {
  return attempt(
    () => certificatesFromPem(texts[text] ?? ''),
    (reason) => `${nameOf(texts.names, text)} cannot be read: ${reason}`,
  )
}

function pairOf(
  certificate: Certificate,
  texts: TlcpCredentials,
  text: 'key' | 'encryptionKey',
): KeyPair {
  const { names, passphrase } = texts
  const keyName = nameOf(names, text)
  const keys = attempt(
    () =>
      (text === 'key' ? texts.tokenKey : undefined) ??
      privateKeyFromPem(texts[text] ?? '', passphrase),
    (reason) => `${keyName} cannot be read: ${reason}`,
  )
  const owner = nameOf(names, text === 'key' ? 'certificate' : 'encryptionCertificate')
  if (certificate.key.kind !== 'ec' || certificate.key.curve !== 'sm2') {
    throw invalid(`${owner} has no key of SM2`)
  }
  if (keys.curve !== 'sm2') throw invalid(`${keyName} is not a key of SM2`)
  if (certificate.key.nodeId === toHex(keys.publicKey)) return keys
  throw invalid(`${keyName} does not belong to ${owner} of ${certificate.subject.oneLine}`)
}

function attempt<T>(read: () => T, sentence: (reason: string) => string): T {
  try {
    return read()
  } catch (error) {
    throw invalid(sentence(messageOf(error)), error)
  }
}

/** Why a peer may have refused the certificates of this side, with the name of the file. */
export function faultOfOwn(
  { certificates, trust, encryption, names }: LinkCredentials,
  { alert, atMs }: { readonly alert: number; readonly atMs: number },
): string | undefined {
  const [signing] = certificates
  if (signing === undefined) return 'this side has no certificate'
  const leaves: (readonly [keyof CredentialNames, Certificate])[] = [['certificate', signing]]
  const last = certificates.at(-1)
  if (encryption !== undefined && last !== undefined) leaves.push(['encryptionCertificate', last])
  for (const [text, leaf] of leaves) {
    try {
      verifyChain(leaf, { trust, intermediates: certificates, atMs })
    } catch (error) {
      const fault = faultOf(error, [...certificates, ...trust])
      if (fault !== undefined) return `${nameOf(names, text)}: ${fault.reason}`
    }
  }
  const name = nameOf(names, 'certificate')
  return alert === Alert.unknownCa
    ? `the peer does not trust the authority of ${name}`
    : `this side finds no fault in ${name}`
}
