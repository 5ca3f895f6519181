/**
 * Issues new certificates for existing keys: a node keeps its id, and an SDK stays on allow lists.
 * @module
 */
import { existsSync } from 'node:fs'
import { copyFile, readdir } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { isHex } from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'
import {
  type Certificate,
  certificatesFromPem,
  certificatesToPem,
  issueAgency,
  issueChannelCa,
  issueChannelLeaf,
  type LeafRole,
  nameText,
} from '@bcos-ts/crypto/internal/certificate'
import { openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import {
  readPemText,
  systemReasonOf,
  UnreadableFileError,
  UnwritableFileError,
  UsageError,
} from '@bcos-ts/shell/internal'
import { channelTrustFiles } from './authority-files.ts'
import {
  hasPassword,
  parsed,
  readCertificates,
  readGivenAuthority,
  readSigner,
} from './given-authority.ts'
import { issueSettings } from './issue-files.ts'
import { certify, type ChannelAuthority, issueOptions } from './pki.ts'
import { readAgency } from './read-authorities.ts'

export interface RenewedCertificate {
  readonly file: string
  readonly notAfterMs: number
}

export interface RenewRequest {
  /** The folder whose certificates are renewed: that of a node, an SDK or an agency. */
  readonly folder: string
  /**
   * The folder with the issuer's key: that of a chain, of an agency, or of the external authority that signed an
   * agency.
   */
  readonly from: string
  /** The name of the agency that signs. @default the issuer of the certificates */
  readonly agency?: string | undefined
  readonly days: number
  /** The validity in days of the certificates with which a node connects to other nodes. @default `days` */
  readonly p2pDays?: number | undefined
  /** Asks for the password if the key of the chain CA is encrypted. */
  readonly askPassword?: (file: string) => Promise<string>
}

interface NewFile {
  readonly file: string
  readonly text: string
}

interface OwnCertificate {
  readonly file: string
  readonly leaf: Certificate
  readonly keyFile: string
  /**
   * The private key, or `undefined` if it is encrypted. Renewing for a node or an SDK needs only the public key, which
   * is in the certificate.
   */
  readonly keyPem: string | undefined
}

/**
 * Renews every certificate in the folder whose key lies next to it. Each old file is kept with the extension `.old`.
 * All certificates are issued before any is written. Throws `CLI_USAGE` or file errors.
 */
export async function renewCertificates(
  request: RenewRequest,
): Promise<readonly RenewedCertificate[]> {
  const own = await ownCertificates(request.folder)
  const [first] = own
  if (first === undefined) {
    throw new UsageError(
      request.folder,
      'it has no certificate with its key beside it, such as conf/node.crt and conf/node.key of a node',
    )
  }
  const renewed = (await Promise.all(own.map((one) => renew(one, request)))).flat()
  for (const { file, text } of renewed) await replace(file, text)
  return renewed.map(({ file, text }) => ({
    file,
    notAfterMs: certificatesFromPem(text)[0].notAfterMs,
  }))
}

async function ownCertificates(folder: string): Promise<readonly OwnCertificate[]> {
  const names = await readdir(folder, { recursive: true }).catch((error: unknown) => {
    throw new UnreadableFileError(folder, systemReasonOf(error), error)
  })
  const found: OwnCertificate[] = []
  for (const name of names) {
    if (!name.endsWith('.crt')) continue
    const keyName = name.replace(/\.crt$/, '.key')
    if (!names.includes(keyName)) continue
    const file = join(folder, name)
    const [leaf] = await readCertificates(file)
    const keyFile = join(folder, keyName)
    const text = await readPemText(keyFile)
    const isEncrypted = isHex(text.trim()) || hasPassword(text)
    found.push({ file, leaf, keyFile, keyPem: isEncrypted ? undefined : text })
  }
  return found
}

/**
 * Issues the replacement for one certificate. For an RSA certificate, also brings the trusted authorities beside it up to
 * date.
 */
async function renew(own: OwnCertificate, request: RenewRequest): Promise<readonly NewFile[]> {
  const { file, leaf, keyFile, keyPem } = own
  const { subject, issuer, key } = leaf
  const settings = issueSettings(daysFor(file, request))
  if (key.kind === 'ec' && subject.organizationalUnit === 'agency') {
    return [{ file, text: await renewAgency(own, request) }]
  }
  if (key.kind !== 'ec' && subject.oneLine === issuer.oneLine) {
    const signer = await readSigner(keyFile)
    const options = issueOptions(settings)
    const { certificate } = issueChannelCa(subject.commonName ?? '', signer, options)
    return [{ file, text: certificatesToPem(certificate) }]
  }
  const wanted = request.agency ?? issuer.commonName
  const { name: agency, authorities } = await readAgency(request.from, wanted, settings)
  if (key.kind === 'ec') {
    const keys = keyPem === undefined ? key : parsed(keyFile, () => openPrivateKey(keyPem))
    const pki = keys.curve === 'sm2' ? authorities.guomi : authorities.standard
    if (pki === undefined) throw new UsageError(request.from, `it has no SM2 authority for ${file}`)
    const role = roleOf(leaf, file)
    const { chainPem } = certify(pki, agency, { name: subject.commonName ?? '', role, key: keys })
    return [{ file, text: chainPem }]
  }
  const authority = authorities.channel.get(agency)
  if (authority === undefined) {
    throw new UsageError(request.from, `agency ${agency} has no channel/ca.key to sign ${file}`)
  }
  const { publicKeyInfo } = keyPem === undefined ? leaf : await readSigner(keyFile)
  const certificate = issueChannelLeaf(publicKeyInfo, authority, issueOptions(settings))
  return [{ file, text: certificatesToPem(certificate) }, ...(await outdatedTrust(file, authority))]
}

/** The files with trusted authorities that are missing or outdated beside an RSA certificate. */
async function outdatedTrust(
  file: string,
  authority: ChannelAuthority,
): Promise<readonly NewFile[]> {
  const role = basename(dirname(resolve(file))) === 'channel_cert' ? 'node' : 'sdk'
  const outdated: NewFile[] = []
  for (const { path, content } of channelTrustFiles(authority, role)) {
    const [place, text] = [join(dirname(file), path), String(content)]
    if (!existsSync(place) || (await readPemText(place)).trim() !== text.trim())
      outdated.push({ file: place, text })
  }
  return outdated
}

function daysFor(file: string, { folder, days, p2pDays = days }: RenewRequest): number {
  return dirname(file) === join(folder, 'conf') ? p2pDays : days
}

/** Issues a new certificate for an agency, signed by the chain CA in the folder `from`. */
async function renewAgency(
  { leaf, keyFile, keyPem }: OwnCertificate,
  { from, days, askPassword }: RenewRequest,
): Promise<string> {
  if (keyPem === undefined)
    throw new UnreadableFileError(keyFile, 'the key of the agency is encrypted')
  const keys = parsed(keyFile, () => openPrivateKey(keyPem))
  const prefix = keys.curve === 'sm2' ? 'gm' : ''
  const folder = [join(from, `${prefix}cert`), from].find((one) =>
    existsSync(join(one, `${prefix}ca.key`)),
  )
  if (folder === undefined) {
    const remedy = 'name the folder that build-chain has got with -k or -K'
    throw new UsageError(from, `it has no ${prefix}ca.key of the chain's authority; ${remedy}`)
  }
  const { authority } = await readGivenAuthority(folder, keys.curve, askPassword)
  const options = issueOptions(issueSettings(days))
  const name = leaf.subject.commonName ?? ''
  return certificatesToPem(issueAgency(name, keys, authority, options).certificate)
}

const ROLES: readonly LeafRole[] = ['node', 'sdk', 'ennode', 'ensdk']

function roleOf({ subject }: Certificate, file: string): LeafRole {
  const role = ROLES.find((one) => one === subject.organizationalUnit)
  if (role !== undefined) return role
  throw new UsageError(file, `${nameText(subject)} is not a node, an SDK or an agency of a chain`)
}

async function replace(file: string, text: string): Promise<void> {
  try {
    if (existsSync(file)) await copyFile(file, `${file}.old`)
    replaceFile(file, text)
  } catch (error) {
    throw new UnwritableFileError(file, systemReasonOf(error), error)
  }
}
