/**
 * The file in which a member stores the state of its channel to one partner. The file is also a valid `relay.json`,
 * with the member's own chain first.
 * @module
 */
import { existsSync, readdirSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { type Clock, recordOf, sleep, type Timers } from '@bcos-ts/common/internal'
import { makeFolder } from '@bcos-ts/common/internal/files'
import { memberPath, UsageError, withLock } from '@bcos-ts/shell/internal'
import type { RelayChain } from '../chain-port.ts'
import type { DoneStep } from '../end-steps.ts'
import { InvalidSettingsError } from '../errors.ts'
import { guardianIn, readRelayFile, type RelayChainSetting } from '../settings/relay-file.ts'
import type { PartnerInvitation } from './invitation.ts'
import { type Member, writePrivate } from './member.ts'

const NAME = /^[a-z][a-z0-9-]{0,23}$/
const POLL_MS = 1000

export interface SharedToken {
  readonly supply: string
  readonly isIssuer: boolean
  /** The address of this member's token contract. Set once both partners' contracts are connected and checked. */
  readonly address?: string
}

/** A channel's number on this member's chain, and its number on the partner's chain. */
export type ChannelPair = readonly [own: number, remote: number]

export interface PartnerState {
  readonly chains: readonly RelayChainSetting[]
  readonly ownLine?: PartnerInvitation
  /**
   * The partner's invitation, saved once the user has confirmed its verification phrase with the partner. `ownLine` is
   * this member's invitation.
   */
  readonly line?: PartnerInvitation
  /** The current channel. Set once both ends are connected and checked. */
  readonly channels?: ChannelPair
  /**
   * The channel that a repair has opened to replace the current one. It moves to `channels` when the tokens have
   * switched to it.
   */
  readonly successors?: ChannelPair | undefined
  /** During a repair: the number of the replacement channel that this member named when it closed its end of the old one. */
  readonly closedFor?: number
  /**
   * The transactions that commands have sent for this partner, by step name, so that an interrupted command can resume.
   * Each entry has the signed bytes while the outcome is unknown, and then the outcome.
   */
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

/** Lists the names of a member's partners, including those whose link is unfinished or has ended. */
export function partnerNames(folder: string): readonly string[] {
  const place = memberPath(folder, 'partners')
  const files = existsSync(place) ? readdirSync(place).toSorted() : []
  return files
    .flatMap((file) => /^(.*)\.json$/.exec(file)?.[1] ?? [])
    .filter((one) => NAME.test(one))
}

/**
 * Throws `CLI_USAGE` unless `name` is valid for a partner or token. Only lower case is allowed, so that each name has
 * one spelling.
 */
export function requireName(name: string): void {
  if (!NAME.test(name))
    throw new UsageError(
      name,
      'a name has up to 24 small letters, digits and hyphens, and begins with a letter',
    )
}

/** A member's stored state for one partner, with access to the member's chain and to the partner's chain. */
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

  /**
   * Loads a partner's file without locking it, so only for reading. An unknown partner gets an empty state. Throws
   * `CLI_USAGE` for an invalid name, and `RELAY_INVALID_SETTINGS` for an invalid file.
   */
  static async read(member: Member, name: string): Promise<Partner> {
    requireName(name)
    const file = partnerFile(member.folder, name)
    const state = (await readRelayFile(file)) ?? { chains: [], steps: {}, tokens: {} }
    if (isState(state)) return new Partner(member, name, state)
    throw new InvalidSettingsError(file, '"bcos-ts relay link" has not written it')
  }

  /** Loads a partner's file and runs `work` under a lock, so that only one command at a time changes it. */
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

  /**
   * Updates the address of the member's own node in the partner's file, because a recovery can move the node to another
   * port.
   */
  static async followNode(member: Member, name: string): Promise<void> {
    if ((await Partner.read(member, name)).#chainsAtNode() !== undefined)
      await Partner.use(member, name, () => Promise.resolve())
  }

  get state(): PartnerState {
    return this.#state
  }

  /**
   * Whether the partner's file has the settings of the partner's chain. That is so from accepting the partner's
   * invitation until this member ends the link.
   */
  get knowsOtherChain(): boolean {
    return this.#state.chains.length > 1
  }

  async save(changes: Partial<PartnerState>): Promise<void> {
    const state = withWatchedChannels({ ...this.#state, ...changes })
    await writePrivate(this.file, `${JSON.stringify(state, null, 2)}\n`)
    this.#state = state
  }

  /** Returns the path of a key or certificate relative to the partner's file, which is how that file refers to it. */
  pathOf(file: string): string {
    return relative(dirname(this.file), file)
  }

  /** Opens this member's chain, with the account that deploys the contracts and holds the tokens. */
  here(): Promise<RelayChain> {
    return guardianIn(this.file, this.#state.chains[0]?.name ?? '')
  }

  /** Opens the partner's chain, for reading only. */
  there(): Promise<RelayChain> {
    return guardianIn(this.file, this.name)
  }

  /**
   * Returns the partner's invitation and the channel's numbers. Throws `CLI_USAGE` if `relay link` has not been
   * completed.
   */
  linked(): { readonly invitation: PartnerInvitation; readonly channels: ChannelPair } {
    const { line, channels } = this.#state
    if (this.knowsOtherChain && line !== undefined && channels !== undefined)
      return { invitation: line, channels }
    const known = partnerNames(this.member.folder).join(', ') || 'none'
    throw new UsageError(
      this.name,
      `there is no channel to it; complete "bcos-ts relay link ${this.name}" first. The partners are: ${known}`,
    )
  }

  /**
   * Returns the chains with the current address of the member's node, or `undefined` if the file already has that
   * address.
   */
  #chainsAtNode(): readonly RelayChainSetting[] | undefined {
    const [own, ...others] = this.#state.chains
    if (own === undefined) return undefined
    const url = own.url.replace(/^[^?]*/, this.member.nodeUrl)
    return url === own.url ? undefined : [{ ...own, url }, ...others]
  }
}

/**
 * Restricts the relay's alerts to this partner's channel and its replacement. Anybody in a group can open other
 * channels on the same messenger, and those must not raise the member's alerts.
 */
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

/** Calls `poll` every second, and resolves with its first defined result, or with `undefined` after the timeout. */
export async function waitFor<T>(
  { seconds, clock, timers, onStatus }: WaitOptions,
  what: string,
  poll: () => Promise<T | undefined>,
): Promise<T | undefined> {
  const endMs = clock.nowMs() + 1000 * seconds
  let found = await poll()
  if (found === undefined) onStatus(`waiting for ${what}`)
  while (found === undefined && clock.nowMs() < endMs) {
    await sleep(timers, POLL_MS)
    found = await poll()
  }
  return found
}
