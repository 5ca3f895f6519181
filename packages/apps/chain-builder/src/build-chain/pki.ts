import { assert, toHex } from '@bcos-ts/common'
import {
  type Authority,
  type Certificate,
  certificatesToPem,
  issueAgency,
  issueChainCa,
  issueChannelCa,
  issueChannelLeaf,
  issueLeaf,
  type IssueOptions,
  type LeafRole,
} from '@bcos-ts/crypto/internal/certificate'
import {
  type Curve,
  type EcPublicKey,
  generateNodeKey,
  privateKeyToPem,
} from '@bcos-ts/crypto/key-file'
import type { ChainSettings, GivenAuthority } from './options.ts'

const CHAIN_NAME = 'chain'

/**
 * A certificate authority with its private key as PEM. `keyPem` is `undefined` for an authority that the user supplied.
 */
export interface KeyedAuthority extends Authority {
  readonly keyPem: string | undefined
}

/** The authorities of a chain on one curve. */
export interface Pki {
  readonly curve: Curve
  readonly chain: Pick<KeyedAuthority, 'certificate' | 'keyPem'>
  /** The chain CA as a signer, if there are no agencies and it signs the certificates of nodes and SDKs directly. */
  readonly direct: Authority | undefined
  /** The trusted certificate: the chain CA, or its root. */
  readonly anchor: Certificate
  /** The agencies by name. Empty if the chain CA signs node certificates directly. */
  readonly agencies: ReadonlyMap<string, KeyedAuthority>
  readonly issue: IssueOptions
}

/** A key with its certificate. */
export interface Identity {
  readonly certificate: Certificate
  /** The certificate followed by those of all its issuers, as PEM. */
  readonly chainPem: string
  readonly keyPem: string
  readonly nodeId: string
}

/** Settings of new certificates. */
export type IssueSettings = Pick<ChainSettings, 'nowMs' | 'days' | 'random' | 'newRsaKey'>

export function issueOptions({ nowMs, days, random }: IssueSettings): IssueOptions {
  return { fromMs: nowMs, days, random }
}

/** Creates the authorities for one curve: a chain CA, unless the settings supply one, and an agency for each name. */
export function createPki(
  curve: Curve,
  agencyNames: readonly string[],
  settings: ChainSettings,
): Pki {
  const given = curve === 'sm2' ? settings.guomiChainCa : settings.chainCa
  const issue = issueOptions(settings)
  const chain = given === undefined ? newChainCa(curve, issue) : keyless(given)
  const names = settings.hasAgencies ? agencyNames : []
  const agencies = names.map((name): [string, KeyedAuthority] => {
    const keys = generateNodeKey(curve, issue.random)
    const agency = issueAgency(name, keys, chain, issue)
    return [name, { ...agency, keyPem: privateKeyToPem(keys) }]
  })
  return {
    curve,
    chain,
    direct: agencies.length === 0 ? chain : undefined,
    anchor: given?.root ?? chain.certificate,
    agencies: new Map(agencies),
    issue,
  }
}

function newChainCa(curve: Curve, issue: IssueOptions): KeyedAuthority {
  const keys = generateNodeKey(curve, issue.random)
  return { ...issueChainCa(CHAIN_NAME, keys, issue), keyPem: privateKeyToPem(keys) }
}

function keyless({ authority }: GivenAuthority): KeyedAuthority {
  return { ...authority, keyPem: undefined }
}

/** Generates a key for a node or an SDK, and issues its certificate. */
export function issueIdentity(
  pki: Pki,
  agencyName: string,
  subject: { readonly name: string; readonly role: LeafRole },
): Identity {
  const keys = generateNodeKey(pki.curve, pki.issue.random)
  const certified = certify(pki, agencyName, { ...subject, key: keys })
  return { ...certified, keyPem: privateKeyToPem(keys), nodeId: toHex(keys.publicKey) }
}

/** Issues a certificate for an existing public key, signed by the agency or, if there is none, by the chain CA. */
export function certify(
  pki: Pki,
  agencyName: string,
  subject: { readonly name: string; readonly role: LeafRole; readonly key: EcPublicKey },
): Pick<Identity, 'certificate' | 'chainPem'> {
  const { chain, anchor, issue } = pki
  const agency = pki.agencies.get(agencyName)
  const issuer = agency ?? pki.direct
  assert(issuer !== undefined, `there is an agency ${agencyName}`)
  const certificate = issueLeaf(subject, subject.key, issuer, issue)
  const above = [
    ...(agency === undefined ? [] : [agency.certificate]),
    chain.certificate,
    ...(anchor === chain.certificate ? [] : [anchor]),
  ]
  return { certificate, chainPem: certificatesToPem(certificate, ...above) }
}

/** An agency's RSA authority, which signs the certificates for connections between SDKs and nodes. */
export interface ChannelAuthority extends Authority {
  readonly keyPem: string
  /** The certificates of the RSA authorities of the chain's other agencies. */
  readonly others: readonly Certificate[]
}

export interface ChannelIdentity {
  readonly certificatePem: string
  readonly keyPem: string
}

/** Creates an RSA authority for each agency. */
export async function createChannelCas(
  agencyNames: readonly string[],
  settings: ChainSettings,
): Promise<ReadonlyMap<string, ChannelAuthority>> {
  const all = await Promise.all(
    agencyNames.map(async (name) => {
      const key = await settings.newRsaKey()
      return { name, ...issueChannelCa(name, key.signer, issueOptions(settings)), keyPem: key.pem }
    }),
  )
  return new Map(
    all.map(({ name, ...own }) => {
      const others = all.filter((one) => one.name !== name).map((one) => one.certificate)
      return [name, { ...own, others }]
    }),
  )
}

export async function issueChannelIdentity(
  authority: ChannelAuthority,
  settings: IssueSettings,
): Promise<ChannelIdentity> {
  const key = await settings.newRsaKey()
  const options = issueOptions(settings)
  const certificate = issueChannelLeaf(key.signer.publicKeyInfo, authority, options)
  return { certificatePem: certificatesToPem(certificate), keyPem: key.pem }
}
