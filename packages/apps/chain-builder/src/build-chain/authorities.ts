import type { ChannelSet, Credentials, GuomiPair } from './node-files.ts'
import type { ChainSettings } from './options.ts'
import {
  type ChannelAuthority,
  createChannelCas,
  createPki,
  issueChannelIdentity,
  issueIdentity,
  type IssueSettings,
  type Pki,
} from './pki.ts'
import type { NodePlace } from './places.ts'

/** All certificate authorities of a chain. */
export interface Authorities {
  readonly standard: Pki
  readonly guomi: Pki | undefined
  readonly channel: ReadonlyMap<string, ChannelAuthority>
}

/** Creates the certificate authorities of a new chain and of its agencies. */
export async function makeAuthorities(
  places: readonly NodePlace[],
  settings: ChainSettings,
): Promise<Authorities> {
  const names = [...new Set(places.map(({ agency }) => agency))]
  const channel = await createChannelCas(settings.isRsaChannel ? names : [], settings)
  return {
    standard: createPki('secp256k1', names, settings),
    guomi: settings.isGuomi ? createPki('sm2', names, settings) : undefined,
    channel,
  }
}

/** Creates the keys and certificates of a node or an SDK, of each kind that the chain uses: secp256k1, SM2 and RSA. */
export async function makeCredentials(
  { standard, guomi, channel }: Authorities,
  { name, agency }: Pick<NodePlace, 'name' | 'agency'>,
  role: 'node' | 'sdk',
  settings: IssueSettings,
): Promise<Credentials> {
  const authority = channel.get(agency)
  const set: ChannelSet | undefined = authority && {
    authority,
    identity: await issueChannelIdentity(authority, settings),
  }
  const pair: GuomiPair | undefined = guomi && {
    pki: guomi,
    signing: issueIdentity(guomi, agency, { name, role }),
    encryption: issueIdentity(guomi, agency, { name, role: `en${role}` }),
  }
  const identity = issueIdentity(standard, agency, { name, role })
  return { pki: standard, identity, guomi: pair, channel: set }
}
