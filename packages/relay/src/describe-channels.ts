import { CONTROL_ABI, TRUST_ABI } from './abi.ts'
import { ChainPort, type RelayChain } from './chain-port.ts'
import { type EthereumChain, EthereumPort } from './ethereum/ethereum-port.ts'
import { isFollowedBy } from './follow.ts'
import { channelsOf, type KnownChannel, NO_CLIENT } from './routes.ts'
import type { ChannelState, TargetPort } from './target-port.ts'

const DATE_MAX = 8.64e15

/** Describes each end of each channel: its state, its light client, and who guards it. One fact per line. */
export async function describeChannels(
  chains: readonly RelayChain[],
  ethereumChains: readonly EthereumChain[] = [],
): Promise<readonly string[]> {
  const sources = chains.map((chain) => new ChainPort(chain))
  const ports: readonly TargetPort[] = [
    ...sources,
    ...ethereumChains.map((chain) => new EthereumPort(chain)),
  ]
  const lines: string[] = []
  for (const port of ports) {
    for (const end of await channelsOf(port)) lines.push(...(await describeEnd(end, sources)))
  }
  return lines
}

async function describeEnd(
  end: KnownChannel,
  sources: readonly ChainPort[],
): Promise<readonly string[]> {
  const { port, channel } = end
  const [state, { sent, received, answered }] = await Promise.all([
    port.stateOf(channel),
    port.progress(channel),
  ])
  const facts = [
    `messages: ${sent} sent, ${answered} answered, ${received} received`,
    ...(await clientOf(end, sources)),
    ...(state === undefined ? [] : await controlOf(end, state)),
  ]
  const title = `${port.name}/${channel}: ${state?.phase ?? 'open, contracts of version 1'}`
  return [title, ...facts.map((fact) => `  ${fact}`)]
}

async function clientOf(
  { port, client }: KnownChannel,
  sources: readonly ChainPort[],
): Promise<readonly string[]> {
  if (client === NO_CLIENT) return ['light client: none; this end only sends']
  for (const source of sources) {
    if (source === port || !(await isFollowedBy(source, port, client))) continue
    const reader = port.lightClient(client)
    const [[height], [hash]] = await Promise.all([reader.call('height'), reader.call('hash')])
    return [
      `light client: 0x${client} follows ${source.name}, at block ${height} with hash ${hash}`,
      ...(await trustOf(port, client)),
    ]
  }
  return [`light client: 0x${client} follows NONE of these chains`]
}

/** A light client of version 1 has no such functions. */
async function trustOf(port: TargetPort, client: string): Promise<readonly string[]> {
  const reader = port.reader(client, TRUST_ABI)
  const found = await Promise.all([reader.call('needsQuorum'), reader.call('expiresAt')]).catch(
    () => undefined,
  )
  if (found === undefined) return []
  const [[needsQuorum], [expiresAt]] = found
  const level = needsQuorum === true ? 'quorum' : 'third'
  return [`trust: level ${level}, expires at ${dateOf(Number(expiresAt))}`]
}

async function controlOf(
  { port, channel }: KnownChannel,
  { phase, waitsUntil, messageStuckSince, answerStuckSince }: ChannelState,
): Promise<readonly string[]> {
  const reader = port.reader(port.messenger.address, CONTROL_ABI)
  const [[guardians, relays], [messages, periodMs]] = await Promise.all([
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
  ]
}

function listOf(accounts: unknown): string {
  return Array.isArray(accounts) && accounts.length > 0 ? accounts.join(' ') : 'none'
}

function dateOf(ms: number): string {
  return new Date(Math.min(ms, DATE_MAX)).toISOString()
}
