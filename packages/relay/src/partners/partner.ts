/**
 * The file in which a member keeps its channel to one partner. It has the form of `relay.json`, with the own chain first.
 * @module
 */
import { existsSync, readdirSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { type Clock, recordOf, sleep, type Timers } from '@bcos-ts/common'
import { makeFolder } from '@bcos-ts/common/internal/files'
import { UsageError } from '@bcos-ts/shell'
import { memberPath, withLock } from '@bcos-ts/shell/internal'
import type { RelayChain } from '../chain-port.ts'
import type { DoneStep } from '../end-steps.ts'
import { InvalidSettingsError } from '../errors.ts'
import { guardianIn, readRelayFile, type RelayChainSetting } from '../settings/relay-file.ts'
import type { PartnerLine } from './line.ts'
import { type Member, writePrivate } from './member.ts'

const NAME = /^[a-z][a-z0-9-]{0,23}$/
const POLL_MS = 1000

export interface SharedToken {
  readonly supply: string
  readonly isIssuer: boolean
  /** The own contract, once both are connected and checked. */
  readonly address?: string
}

/** The numbers of the own end and of the other one. */
export type ChannelPair = readonly [own: number, remote: number]

export interface PartnerState {
  readonly chains: readonly RelayChainSetting[]
  readonly ownLine?: PartnerLine
  /** After its words were compared. */
  readonly line?: PartnerLine
  /** Once both ends are connected and checked. */
  readonly channels?: ChannelPair
  /** The channel that a repair has opened, until the tokens use it. */
  readonly successors?: ChannelPair | undefined
  /** The own successor that was named when the old end was closed. */
  readonly closedFor?: number
  /** By their purpose: signed transactions whose outcome is unknown, and committed ones. */
  readonly steps: Readonly<Record<string, { readonly raw: string } | DoneStep>>
  readonly tokens: Readonly<Record<string, SharedToken>>
}

/** How long a command waits for the partner. */
export interface WaitOptions {
  readonly seconds: number
  readonly clock: Pick<Clock, 'nowMs'>
  readonly timers: Timers
  readonly onStatus: (text: string) => void
}

export const partnerFile = (folder: string, name: string): string =>
  join(memberPath(folder, 'partners'), `${name}.json`)

/** The partners of a member, also those whose link is unfinished or has ended. */
export function partnerNames(folder: string): readonly string[] {
  const place = memberPath(folder, 'partners')
  const files = existsSync(place) ? readdirSync(place).toSorted() : []
  return files
    .flatMap((file) => /^(.*)\.json$/.exec(file)?.[1] ?? [])
    .filter((one) => NAME.test(one))
}

/** Partners and tokens have names with one spelling. Throws `CLI_USAGE`. */
export function requireName(name: string): void {
  if (!NAME.test(name))
    throw new UsageError(
      name,
      'a name has up to 24 small letters, digits and hyphens, and begins with a letter',
    )
}

/** The file of one partner, and the two chains that it names. */
export class Partner {
  readonly member: Member
  readonly name: string
  readonly file: string
  #state: PartnerState

  private constructor(member: Member, name: string, state: PartnerState) {
    this.member = member
    this.name = name
    this.file = partnerFile(member.folder, name)
    this.#state = state
  }

  /** For reading. A new partner has no chains. Throws `RELAY_INVALID_SETTINGS` and `CLI_USAGE`. */
  static async read(member: Member, name: string): Promise<Partner> {
    requireName(name)
    const file = partnerFile(member.folder, name)
    const state = (await readRelayFile(file)) ?? { chains: [], steps: {}, tokens: {} }
    if (isState(state)) return new Partner(member, name, state)
    throw new InvalidSettingsError(file, '"bcos-ts relay link" has not written it')
  }

  /** Lets one command at a time work with a partner. */
  static async use<T>(
    member: Member,
    name: string,
    work: (partner: Partner) => Promise<T>,
  ): Promise<T> {
    requireName(name)
    const place = memberPath(member.folder, 'partners')
    makeFolder(place)
    return withLock(join(place, `${name}.lock`), async () => {
      const partner = await Partner.read(member, name)
      const chains = partner.#chainsAtNode()
      if (chains !== undefined) await partner.save({ chains })
      return work(partner)
    })
  }

  /** A recovery can give the node another port. */
  static async followNode(member: Member, name: string): Promise<void> {
    if ((await Partner.read(member, name)).#chainsAtNode() !== undefined)
      await Partner.use(member, name, () => Promise.resolve())
  }

  get state(): PartnerState {
    return this.#state
  }

  /** It does after the line of the partner was accepted, until the member ends the link. */
  get knowsOtherChain(): boolean {
    return this.#state.chains.length > 1
  }

  async save(changes: Partial<PartnerState>): Promise<void> {
    const state = withWatchedChannels({ ...this.#state, ...changes })
    await writePrivate(this.file, `${JSON.stringify(state, null, 2)}\n`)
    this.#state = state
  }

  /** The path of a key or certificate, as the file names it. */
  pathOf(file: string): string {
    return relative(dirname(this.file), file)
  }

  /** The own chain, with the account that deploys and holds the tokens. */
  here(): Promise<RelayChain> {
    return guardianIn(this.file, this.#state.chains[0]?.name ?? '')
  }

  /** The chain of the partner, which is only read. */
  there(): Promise<RelayChain> {
    return guardianIn(this.file, this.name)
  }

  /** Throws `CLI_USAGE` unless the channel is complete. */
  linked(): Required<Pick<PartnerState, 'line' | 'channels'>> {
    const { line, channels } = this.#state
    if (this.knowsOtherChain && line !== undefined && channels !== undefined)
      return { line, channels }
    const known = partnerNames(this.member.folder).join(', ') || 'none'
    throw new UsageError(
      this.name,
      `there is no channel to it; complete "bcos-ts relay link ${this.name}" first. The partners are: ${known}`,
    )
  }

  /** `undefined` if the file has the address of the node already. */
  #chainsAtNode(): readonly RelayChainSetting[] | undefined {
    const [own, ...others] = this.#state.chains
    if (own === undefined) return undefined
    const url = own.url.replace(/^[^?]*/, this.member.nodeUrl)
    return url === own.url ? undefined : [{ ...own, url }, ...others]
  }
}

/** Anybody in a group can open further channels on a messenger. Those must not raise the alerts of a member. */
function withWatchedChannels(state: PartnerState): PartnerState {
  const pairs = [state.channels, state.successors].filter((pair) => pair !== undefined)
  const chains = state.chains.map((chain, at) => ({
    ...chain,
    channels: pairs.flatMap((pair) => pair[at] ?? []),
  }))
  return { ...state, chains }
}

function isState(settings: object): settings is PartnerState {
  return ['steps', 'tokens'].every((name) => typeof recordOf(settings)[name] === 'object')
}

/** Resolves with the first result of `look`, or with `undefined` when the time is over. */
export async function waitFor<T>(
  { seconds, clock, timers, onStatus }: WaitOptions,
  what: string,
  look: () => Promise<T | undefined>,
): Promise<T | undefined> {
  const endMs = clock.nowMs() + 1000 * seconds
  let found = await look()
  if (found === undefined) onStatus(`waiting for ${what}`)
  while (found === undefined && clock.nowMs() < endMs) {
    await sleep(timers, POLL_MS)
    found = await look()
  }
  return found
}
