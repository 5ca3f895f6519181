import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { equalBytes, toHex } from '@bcos-ts/common'
import type { Certificate } from '@bcos-ts/crypto/certificate'
import type { Curve } from '@bcos-ts/crypto/key-file'
import { OTHER_AGENCIES_FILE } from '@bcos-ts/node/internal'
import { readPemText, UnreadableFileError, UsageError } from '@bcos-ts/shell/internal'
import type { Authorities } from './authorities.ts'
import { readCertificates, readGivenAuthority, readSigner } from './given-authority.ts'
import { type ChannelAuthority, issueOptions, type IssueSettings, type Pki } from './pki.ts'

/** Default agency name. */
const AGENCY_DEFAULT = 'agency'

/** An agency's name, and its authorities with their private keys, ready to sign. */
export interface OpenAgency {
  readonly name: string
  readonly authorities: Authorities
}

/**
 * Reads the authorities of an agency. `folder` is that of a chain from build-chain or `build_chain.sh`, or that of the
 * agency, such as `nodes/cert/agencyA`. Throws `CLI_USAGE` or `CLI_FILE_UNREADABLE`.
 */
export async function readAgency(
  folder: string,
  wanted: string | undefined,
  settings: IssueSettings,
): Promise<OpenAgency> {
  const place = await agencyFolder(folder, wanted)
  if (place === undefined) return readDirect(folder, settings)
  const name = basename(place)
  const guomiPlace = join(dirname(place), '..', 'gmcert', `${name}-gm`)
  const isGuomi = existsSync(join(guomiPlace, 'gmagency.key'))
  return {
    name,
    authorities: {
      standard: await readPki(place, 'secp256k1', name, settings),
      guomi: isGuomi ? await readPki(guomiPlace, 'sm2', name, settings) : undefined,
      channel: await readChannelAuthority(join(place, 'channel'), name),
    },
  }
}

/**
 * Finds the folder of the agency `wanted`, or of the only agency. Returns `undefined` if the chain has no agencies, and
 * its CA signs node certificates directly.
 */
async function agencyFolder(
  folder: string,
  wanted: string | undefined,
): Promise<string | undefined> {
  if (existsSync(join(folder, 'agency.key'))) {
    const place = resolve(folder)
    if (wanted === undefined || wanted === basename(place)) return place
    throw new UsageError(folder, `it is the agency ${basename(place)}, and ${wanted} is needed`)
  }
  const certificates = resolve(folder, 'cert')
  const names: string[] = []
  for (const name of await readdir(certificates).catch(() => [])) {
    if (existsSync(join(certificates, name, 'agency.key'))) names.push(name)
  }
  const [only] = names
  if (only === undefined) {
    if (existsSync(join(certificates, 'ca.key'))) return undefined
    throw new UsageError(
      folder,
      'it has no agency: the folder of a chain is expected, with cert/AGENCY/agency.key in it, or the folder of an agency',
    )
  }
  if (wanted === undefined ? names.length === 1 : names.includes(wanted)) {
    return join(certificates, wanted ?? only)
  }
  const problem = wanted === undefined ? 'the chain has several' : `the chain has no ${wanted}`
  throw new UsageError('--agency', `${problem}; choose one of ${names.join(', ')}`)
}

async function readDirect(folder: string, settings: IssueSettings): Promise<OpenAgency> {
  const pkiOf = async (name: string, curve: Curve): Promise<Pki> => {
    const { authority, root } = await readGivenAuthority(join(folder, name), curve)
    const { certificate } = authority
    return {
      curve,
      chain: { certificate, keyPem: undefined },
      direct: authority,
      anchor: root ?? certificate,
      agencies: new Map(),
      issue: issueOptions(settings),
    }
  }
  const isGuomi = existsSync(join(folder, 'gmcert', 'gmca.key'))
  return {
    name: AGENCY_DEFAULT,
    authorities: {
      standard: await pkiOf('cert', 'secp256k1'),
      guomi: isGuomi ? await pkiOf('gmcert', 'sm2') : undefined,
      channel: await readChannelAuthority(
        join(folder, 'cert', AGENCY_DEFAULT, 'channel'),
        AGENCY_DEFAULT,
      ),
    },
  }
}

async function readPki(
  folder: string,
  curve: Curve,
  name: string,
  settings: IssueSettings,
): Promise<Pki> {
  const prefix = curve === 'sm2' ? 'gm' : ''
  const certificate = await readCertificate(join(folder, `${prefix}agency.crt`))
  const keyFile = join(folder, `${prefix}agency.key`)
  const keyPem = await readPemText(keyFile)
  const signer = await readSigner(keyFile)
  if (!equalBytes(signer.publicKeyInfo, certificate.publicKeyInfo)) {
    throw new UnreadableFileError(keyFile, 'it is not the key of agency.crt in the same folder')
  }
  const anchor = await readCertificate(join(folder, `${prefix}ca.crt`))
  return {
    curve,
    chain: {
      certificate: await chainCertificate(folder, `${prefix}ca.crt`, anchor),
      keyPem: undefined,
    },
    direct: undefined,
    anchor,
    agencies: new Map([[name, { certificate, signer, keyPem }]]),
    issue: issueOptions(settings),
  }
}

/**
 * Reads the certificate of the chain CA that signed the agency. It differs from `anchor` if the chain CA is an
 * intermediate one.
 */
async function chainCertificate(
  folder: string,
  name: string,
  anchor: Certificate,
): Promise<Certificate> {
  const above = join(dirname(folder), name)
  return existsSync(above) ? readCertificate(above) : anchor
}

async function readChannelAuthority(
  folder: string,
  agency: string,
): Promise<ReadonlyMap<string, ChannelAuthority>> {
  const keyFile = join(folder, 'ca.key')
  if (!existsSync(keyFile)) return new Map()
  const signer = await readSigner(keyFile)
  const certificate = await readCertificate(join(folder, 'ca.crt'))
  const others = await otherChannelAuthorities(folder, certificate)
  return new Map([[agency, { certificate, signer, others, keyPem: await readPemText(keyFile) }]])
}

/**
 * The RSA authorities of the other agencies: those that `folder` lists, and those of neighbouring agencies with the same chain CA. A
 * neighbour's own certificate has priority, because it may have been renewed.
 */
async function otherChannelAuthorities(
  folder: string,
  own: Certificate,
): Promise<readonly Certificate[]> {
  const list = join(folder, OTHER_AGENCIES_FILE)
  const found = existsSync(list) ? [...(await readCertificates(list))] : []
  const parent = resolve(folder, '..', '..')
  const chain = await chainKeyOf(dirname(folder))
  for (const name of (await readdir(parent).catch((): string[] => [])).toSorted()) {
    const file = join(parent, name, 'channel', 'ca.crt')
    if (existsSync(file) && (await chainKeyOf(join(parent, name))) === chain)
      found.push(await readCertificate(file))
  }
  const byName = new Map(found.map((one) => [one.subject.oneLine, one]))
  byName.delete(own.subject.oneLine)
  return [...byName.values()]
}

/** The public key of the root in an agency's folder. Agencies have none if the chain CA signs node certificates directly. */
async function chainKeyOf(folder: string): Promise<string | undefined> {
  const file = join(folder, 'ca.crt')
  return existsSync(file) ? toHex((await readCertificate(file)).publicKeyInfo) : undefined
}

async function readCertificate(file: string): Promise<Certificate> {
  return (await readCertificates(file))[0]
}
