/**
 * Decides whether a channel is healthy. The commands `send`, `status`, `why` and `repair`, the doctor and the metrics
 * all use {@link verdictOf}, so they agree.
 * @module
 */
import { type Clock, messageOf, systemClock, utf8 } from '@bcos-ts/common/internal'
import { signerOf, standardSuite } from '@bcos-ts/crypto/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { generateAccount } from '@bcos-ts/sdk'
import { ChainPort } from './chain-port.ts'
import { requireSameBlocks, requireSameContents } from './contradiction.ts'
import {
  ChainAwayError,
  ClientExpiresError,
  ClientStoppedError,
  ContradictionError,
  EndNotOpenError,
  RelayError,
} from './errors.ts'
import { EthereumPort } from './ethereum/ethereum-port.ts'
import { dateOf, type Trust, trustOf } from './light-client-tip.ts'
import type { DeployedMessenger, MessengerOnEthereum } from './old-contracts.ts'
import {
  type ChainChannels,
  type ChannelEnd,
  type KnownChannel,
  type Link,
  linkOf,
  nameOf,
  readChannels,
} from './routes.ts'
import { refusedBlockOf } from './sealer-changes.ts'
import type { TargetPort } from './target-port.ts'

/**
 * The reasons why a channel cannot deliver, the most serious first. `incomplete` means that one chain lacks its end of
 * the channel.
 */
const STATES = ['incomplete', 'closed', 'stopped', 'expired', 'unreachable', 'paused'] as const

export interface Fault {
  readonly state: (typeof STATES)[number]
  readonly reason: string
  /**
   * The error to report. Absent if this end of the channel was closed by its own administrators (guardians), because
   * that is intended.
   */
  readonly problem?: RelayError
}

/** The health of a channel, as seen from one of its ends. */
export interface Verdict {
  /** The faults of both ends, the most serious first. Empty for a working channel. */
  readonly faults: readonly Fault[]
  /** The errors of `faults`, plus a warning if this end's light client expires soon. */
  readonly problems: readonly RelayError[]
  readonly link?: Link | undefined
  /** The trust level and expiry of this end's light client. */
  readonly trust?: Trust | undefined
}

/**
 * Whether a channel in this state needs a repair by its administrators (guardians). An end that they have already
 * closed does not count.
 */
export function isBroken(state: Fault['state']): boolean {
  return state === 'incomplete' || state === 'stopped' || state === 'expired'
}

/**
 * A filter that drops the problem "end is paused". A channel's administrators pause it on purpose, and want to see only
 * real problems before they resume it.
 */
export function isNoPause({ code }: RelayError): boolean {
  return code !== 'RELAY_END_PAUSED'
}

/**
 * Checks both ends of a channel, and returns its faults. Never throws. If `wasCompared` returns true, the expensive
 * comparisons of messages and headers are skipped, which suits a caller that polls.
 */
export async function verdictOf(
  end: KnownChannel,
  chains: readonly ChainChannels[],
  nowMs: number,
  wasCompared: (link: Link) => boolean = () => false,
): Promise<Verdict> {
  const faults: Fault[] = []
  const add = (state: Fault['state'], problem: RelayError) =>
    faults.push({ state, reason: problem.message, problem })
  const checkEnd = async (one: KnownChannel, phase: string | undefined) => {
    if (phase === 'paused') add('paused', new EndNotOpenError(nameOf(one)))
    const trust = await trustOf(one)
    if (trust !== undefined && nowMs > trust.expiresAt)
      add('expired', new ClientExpiresError(nameOf(one), dateOf(trust.expiresAt), true))
    return trust
  }
  let link: Link | undefined
  let trust: Trust | undefined
  try {
    const phase = await phaseOf(end)
    if (phase === 'closed')
      return { faults: [{ state: 'closed', reason: `${nameOf(end)} is closed` }], problems: [] }
    trust = await checkEnd(end, phase)
    link = await linkOf(end, chains)
    if (link === undefined) {
      const unreachable = chains.find(
        ({ port, ends }) => !ends && port.messenger.address === end.remote,
      )
      if (unreachable !== undefined)
        add('unreachable', asProblem(unreachable.port, unreachable.error))
    } else {
      const { other } = link
      const otherPhase = other && (await phaseOf(other))
      if (other === undefined) add('incomplete', new EndNotOpenError(nameOf(end), 'missing'))
      else if (otherPhase === 'closed') add('stopped', new EndNotOpenError(nameOf(end), 'closed'))
      else await checkEnd(other, otherPhase)
      for (const one of await compareChains(link, !wasCompared(link))) add('stopped', one)
    }
  } catch (error) {
    if (error instanceof ContradictionError) add('stopped', error)
    else add('unreachable', new ChainAwayError(nameOf(end), messageOf(error)))
  }
  faults.sort((a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state))
  const problems = faults.flatMap(({ problem }) => problem ?? [])
  if (trust !== undefined && nowMs >= trust.warnsAt && nowMs <= trust.expiresAt)
    problems.push(new ClientExpiresError(nameOf(end), dateOf(trust.expiresAt), false))
  return { faults, problems, link, trust }
}

async function phaseOf({ port, channel }: ChannelEnd): Promise<string | undefined> {
  return (await port.stateOf(channel))?.phase
}

/**
 * Compares the two chains of a channel, and returns an error for each light client that cannot follow the other chain's
 * change of sealers. Throws `RELAY_CONTRADICTION` if the chains disagree.
 */
async function compareChains(link: Link, readsAll: boolean): Promise<readonly RelayError[]> {
  await requireSameBlocks(link)
  if (readsAll) await requireSameContents(link)
  const stopped: RelayError[] = []
  for (const [end, source] of [
    [link.end, link.peer],
    [link.other, link.end.port],
  ] as const) {
    if (end === undefined || !(source instanceof ChainPort)) continue
    const block = await refusedBlockOf(end, source, readsAll)
    if (block !== undefined) stopped.push(new ClientStoppedError(nameOf(end), source.name, block))
  }
  return stopped
}

/**
 * The fault to report when `channel` is not among a chain's ends: either the chain is unreachable, or it lacks that
 * end.
 */
export function faultOf({ port, ends, error }: ChainChannels, channel: number): Fault {
  return ends === undefined
    ? { state: 'unreachable', reason: asProblem(port, error).message }
    : { state: 'incomplete', reason: `the node of ${port.name} does not have its end ${channel}` }
}

/**
 * Checks these chains and all their channels, except closed ends. Needs no account. Returns the problems as errors with
 * the codes `RELAY_CONTRADICTION`, `RELAY_CLIENT_STOPPED`, `RELAY_CLIENT_EXPIRES`, `RELAY_CLIENT_EXPIRED`,
 * `RELAY_END_ALONE`, `RELAY_NO_MESSENGER` and `RELAY_CHAIN_AWAY`.
 */
export async function findChannelProblems(
  chains: readonly (DeployedMessenger | MessengerOnEthereum)[],
  clock: Clock = systemClock,
): Promise<readonly RelayError[]> {
  return (await findProblemsAndPauses(chains, clock)).filter(isNoPause)
}

/** Like {@link findChannelProblems}, but also reports paused ends, as `RELAY_END_PAUSED`. */
export async function findProblemsAndPauses(
  chains: readonly (DeployedMessenger | MessengerOnEthereum)[],
  clock: Clock,
): Promise<readonly RelayError[]> {
  const problems: RelayError[] = []
  const ports = await Promise.all(
    chains
      .filter(({ messenger = '' }) => messenger !== '')
      .map((chain) =>
        readingPort(chain).catch((error: unknown) => void problems.push(asProblem(chain, error))),
      ),
  )
  const all = await Promise.all(ports.filter((port) => port !== undefined).map(readChannels))
  for (const { port, ends = [], error } of all) {
    if (error !== undefined) problems.push(asProblem(port, error))
    for (const end of ends) problems.push(...(await verdictOf(end, all, clock.nowMs())).problems)
  }
  // Remove duplicates, because both ends of a channel report the same problem.
  return [...new Map(problems.map((one) => [one.message, one])).values()]
}

/**
 * Creates a connection (`TargetPort`) that only reads the chain. Its constructor requires a key, so it gets a dummy one
 * that never signs.
 */
async function readingPort(chain: DeployedMessenger | MessengerOnEthereum): Promise<TargetPort> {
  if ('transport' in chain) {
    const secretKey = standardSuite.hash(utf8('reads only'))
    return new EthereumPort({
      ...chain,
      signer: signerOf(standardSuite.keyPair(secretKey), standardSuite),
    })
  }
  const account = generateAccount(await chain.client.suite())
  return new ChainPort({
    ...chain,
    account,
    messenger: chain.messenger ?? '',
    courier: ZERO_ADDRESS,
  })
}

/** Converts a failure to read a chain's channels into a `RelayError`, by default `RELAY_CHAIN_AWAY`. */
export function asProblem({ name }: { readonly name: string }, error: unknown): RelayError {
  return error instanceof RelayError ? error : new ChainAwayError(name, messageOf(error))
}

export function lineOf({ message, code }: RelayError): string {
  return `${message}. See: bcos-ts explain ${code}`
}
