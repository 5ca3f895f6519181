/**
 * Reads the files of a node's folder: `config.ini`, keys and certificates. `groups` reads those of groups.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { messageOf, textOfSettings } from '@bcos-ts/common/internal'
import { describeDenial, isDenied } from '@bcos-ts/common/internal/files'
import { pemOfFile } from '@bcos-ts/crypto/certificate'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import { type NodeConfig, parseNodeConfig } from './config/node-config.ts'
import { ConfigUnreadableError } from './errors.ts'

/** PEM texts of one certificate set. */
export interface CertificateSet {
  readonly key: string
  /** The key in an HSM whose address `key` contains, once it is opened. */
  readonly tokenKey?: EcKeyPair | undefined
  readonly certificate: string
  readonly ca: string
  /** For RSA certificates of SDKs: the authorities of the chain's other agencies, if the node has them. */
  readonly otherAgencies?: string
  /** The second key and certificate on chains with national cryptography. */
  readonly encryptionKey?: string
  readonly encryptionCertificate?: string
}

/** All files that a node reads before it starts. */
export interface NodeFiles {
  /** The folder of `config.ini`. Its relative paths start here. */
  readonly folder: string
  readonly config: NodeConfig
  /** The key and certificates for P2P. */
  readonly node: CertificateSet
  /** The key and certificates for SDKs: RSA, secp256k1, or the same as for P2P (protocol/channel §3). */
  readonly channel: CertificateSet
}

/** Reads `config.ini`, the keys and the certificates of a node. Throws `CONFIG_UNREADABLE` with the name of the file, and errors of the parsers. */
export function readNodeFiles(configFile: string): NodeFiles {
  const folder = dirname(resolve(configFile))
  const hasGuomiKey = existsSync(join(folder, 'conf', 'gmnode.key'))
  const config = parseNodeConfig(readText(configFile), configFile, hasGuomiKey)
  const certificates = resolve(folder, config.certificates.path)
  const { chain } = config
  const node = chain.isGuomi
    ? { ...readSet(certificates, config.certificates), ...readSecondPair(certificates, config) }
    : readSet(certificates, config.certificates)
  return { folder, config, node, channel: readChannelSet(certificates, chain) ?? node }
}

/** The file beside an agency's RSA authority that has those of the chain's other agencies. */
export const OTHER_AGENCIES_FILE = 'agencies.crt'

const OPENSSL_FILES = { key: 'node.key', certificate: 'node.crt', authority: 'ca.crt' }

/** Reads the key and certificates for SDKs. Returns `undefined` when SDKs see the certificates of P2P. */
function readChannelSet(
  folder: string,
  { isGuomi, isGuomiChannel, isRsaChannel }: NodeConfig['chain'],
): CertificateSet | undefined {
  if (isGuomi && isGuomiChannel) return undefined
  if (isRsaChannel) return readRsaSet(join(folder, 'channel_cert'))
  return isGuomi ? readSet(join(folder, 'origin_cert'), OPENSSL_FILES) : undefined
}

function readRsaSet(folder: string): CertificateSet {
  const others = join(folder, OTHER_AGENCIES_FILE)
  return {
    ...readSet(folder, OPENSSL_FILES),
    ...(existsSync(others) && { otherAgencies: readPem(others) }),
  }
}

function readSecondPair(
  folder: string,
  {
    certificates: { encryptionKey = 'gmennode.key', encryptionCertificate = 'gmennode.crt' },
  }: NodeConfig,
): Pick<CertificateSet, 'encryptionKey' | 'encryptionCertificate'> {
  return {
    encryptionKey: readPem(join(folder, encryptionKey)),
    encryptionCertificate: readPem(join(folder, encryptionCertificate)),
  }
}

function readSet(
  folder: string,
  names: { readonly key: string; readonly certificate: string; readonly authority: string },
): CertificateSet {
  return {
    key: readPem(join(folder, names.key)),
    certificate: readPem(join(folder, names.certificate)),
    ca: readPem(join(folder, names.authority)),
  }
}

/** A key or certificates in any form, as PEM text. */
export const readPem = (file: string): string => readText(file, pemOfFile)

/** The text of a file of settings. Throws {@link ConfigUnreadableError}. */
export function readText(
  file: string,
  decode: (bytes: Uint8Array) => string = textOfSettings,
): string {
  try {
    return decode(readFileSync(file))
  } catch (error) {
    throw new ConfigUnreadableError(
      file,
      isDenied(error) ? describeDenial(file) : messageOf(error),
      error,
    )
  }
}
