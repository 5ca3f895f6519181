import { type Clock, messageOf, systemClock } from '@bcos-ts/common/internal'
import { CONTROL_ABI } from './abi.ts'
import { ChainPort, type RelayChain } from './chain-port.ts'
import { asProblem, isNoPause, lineOf, verdictOf } from './channel-problems.ts'
import { ChainAwayError } from './errors.ts'
import { type EthereumChain, EthereumPort } from './ethereum/ethereum-port.ts'
import { isFollowedBy } from './follow.ts'
import { dateOf, NO_CLIENT, tipOf, trustOf } from './light-client-tip.ts'
import { type ChainChannels, type KnownChannel, nameOf, readChannels } from './routes.ts'
import type { ChannelState } from './target-port.ts'

const BEFORE_4 = 'they still send after they have expired, and only relays notice a restore'

/**
 * Returns the lines that `relay status` prints. For each end of each channel they give the state, the light client, the
 * administrators (guardians) and the problems. An unreachable chain gets a single line.
 */
export async function describeChannels(
  chains: readonly RelayChain[],
  ethereumChains: readonly EthereumChain[] = [],
  clock: Clock = systemClock,
): Promise<readonly string[]> {
  const all = await Promise.all([
    ...chains.map((chain) => readChannels(new ChainPort(chain))),
    ...ethereumChains.map((chain) => readChannels(new EthereumPort(chain))),
  ])
  const lines: string[] = []
  for (const { port, ends = [], error } of all) {
    if (error !== undefined) lines.push(lineOf(asProblem(port, error)))
    for (const end of ends) {
      const asLine = (failure: unknown) => [
        lineOf(new ChainAwayError(nameOf(end), messageOf(failure))),
      ]
      lines.push(...(await describeEnd(end, all, clock.nowMs()).catch(asLine)))
    }
  }
  return lines
}

async function describeEnd(
  end: KnownChannel,
  chains: readonly ChainChannels[],
  nowMs: number,
): Promise<readonly string[]> {
  const { port, channel } = end
  const [state, { sent, received, answered }, { faults, problems }] = await Promise.all([
    port.stateOf(channel),
    port.progress(channel),
    verdictOf(end, chains, nowMs),
  ])
  const facts = [
    `messages: ${sent} sent, ${answered} answered, ${received} received`,
    ...(await clientOf(end, chains)),
    ...(state === undefined ? [] : await controlOf(end, state)),
    ...problems.filter(isNoPause).map((problem) => `PROBLEM: ${lineOf(problem)}`),
  ]
  const health = faults[0]?.state ?? 'open'
  const title = `${nameOf(end)}: ${health}${state === undefined ? ', contracts of version 1' : ''}`
  return [title, ...facts.map((fact) => `  ${fact}`)]
}

async function clientOf(
  end: KnownChannel,
  chains: readonly ChainChannels[],
): Promise<readonly string[]> {
  if (end.client === NO_CLIENT) return ['light client: none; this end only sends']
  const [tip, trust] = await Promise.all([tipOf(end), trustOf(end)]).catch(() => [])
  const place = tip === undefined ? '' : `, at block ${tip.height} with hash ${tip.hash}`
  const lines = [`light client: 0x${end.client} follows ${await followedBy(end, chains)}${place}`]
  if (trust === undefined) return lines
  const level = trust.needsQuorum ? 'quorum' : 'third'
  return [...lines, `trust: level ${level}, expires at ${dateOf(trust.expiresAt)}`]
}

async function followedBy(end: KnownChannel, chains: readonly ChainChannels[]): Promise<string> {
  const others = chains.filter(({ port }) => port !== end.port)
  for (const { port, ends } of others) {
    const isReadable = port instanceof ChainPort && ends !== undefined
    if (isReadable && (await isFollowedBy(port, end.port, end.client))) return port.name
  }
  const unreachable = others.find(
    ({ port, ends }) => ends === undefined && port.messenger.address === end.remote,
  )
  return unreachable === undefined
    ? 'NONE of these chains'
    : `perhaps ${unreachable.port.name}, which is away`
}

async function controlOf(
  { port, channel }: KnownChannel,
  { phase, waitsUntil, messageStuckSince, answerStuckSince }: ChannelState,
): Promise<readonly string[]> {
  const reader = port.reader(port.messenger.address, CONTROL_ABI)
  const [[version], [guardians, relays], [messages, periodMs]] = await Promise.all([
    reader.call('contractVersion'),
    reader.call('accountsOf', channel),
    reader.call('limitOf', channel),
  ])
  const limit = `${String(messages)} messages in ${Number(periodMs) / 1000} s`
  const times = [
    ['the next decision waits until', phase === 'open' ? 0 : waitsUntil],
    ['the next message is stuck since', messageStuckSince],
    ['the next answer is stuck since', answerStuckSince],
  ] as const
  return [
    `guardians: ${listOf(guardians)}`,
    `named relays: ${listOf(relays)}`,
    `limit: ${periodMs === 0n ? 'none' : limit}`,
    ...times.flatMap(([text, ms]) => (ms === 0 ? [] : `${text} ${dateOf(ms)}`)),
    ...(Number(version) < 4 ? [`contracts: version ${Number(version)}; ${BEFORE_4}`] : []),
  ]
}

function listOf(accounts: unknown): string {
  return Array.isArray(accounts) && accounts.length > 0 ? accounts.join(' ') : 'none'
}
