/**
 * Finds the channels of chains, and the other end of each. An unreachable chain affects only its own channels.
 * @module
 */
import { bareHex, isBcosError } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { ChainPort } from './chain-port.ts'
import { NoMessengerError } from './errors.ts'
import { hasBlock, tipOf } from './light-client-tip.ts'
import type { TargetPort } from './target-port.ts'

/** One end of a channel. */
export interface ChannelEnd<TPort extends TargetPort = TargetPort> {
  readonly port: TPort
  readonly channel: number
}

export interface KnownChannel<TPort extends TargetPort = TargetPort> extends ChannelEnd<TPort> {
  readonly client: Address
  readonly remote: Address
  readonly remoteChannel: number
}

/** One direction of a channel: messages and answers travel from `source` to `target`. */
export interface Route {
  readonly source: KnownChannel<ChainPort>
  readonly target: ChannelEnd
  /** The light client contract on the target chain, which verifies the source's blocks. */
  readonly client: Address
}

/** The result of reading one chain's channels: its ends, or the error. */
export interface ChainChannels {
  readonly port: TargetPort
  /** The chain's connected channel ends. `undefined` if the chain cannot be read. */
  readonly ends: readonly KnownChannel[] | undefined
  readonly error?: unknown
}

/** A channel end, the chain that it leads to (`peer`), and the matching end on that chain. */
export interface Link {
  readonly end: KnownChannel
  readonly peer: TargetPort
  /** The matching end on `peer`. `undefined` if that chain has not connected it yet, or has lost it. */
  readonly other: KnownChannel | undefined
}

/** The name of a channel end: chain and channel number, such as `bank/0`. */
export function nameOf({ port, channel }: ChannelEnd): string {
  return `${port.name}/${channel}`
}

/** Finds all routes between the reachable chains in which the target's light client follows the source. */
export async function findRoutes(ports: readonly TargetPort[]): Promise<readonly Route[]> {
  return routesAmong(await Promise.all(ports.map(readChannels)))
}

export async function routesAmong(chains: readonly ChainChannels[]): Promise<readonly Route[]> {
  const routes = await Promise.all(
    chains
      .flatMap(({ ends = [] }) => ends)
      .map(async (end) => {
        const link = await linkOf(end, chains)
        return link && (await isFollowed(link.peer, end)) ? routeOf(link) : undefined
      })
      // Skip a channel whose check fails, so that it cannot stop the others. Anybody can open a channel and name any
      // address as its light client.
      .map((route) => route.catch(() => undefined)),
  )
  return routes.filter((route) => route !== undefined)
}

/** The route that delivers to `end`. `undefined` if the other end is missing, or is on Ethereum, which never sends. */
export function routeOf({ end, peer, other }: Link): Route | undefined {
  if (other === undefined || !(peer instanceof ChainPort)) return undefined
  return { source: { ...other, port: peer }, target: end, client: end.client }
}

/**
 * Finds the chain that `end` leads to, and the matching end there. Returns `undefined` if that chain is unknown or
 * unreachable. Messengers on different chains often have the same address. In that case, the blocks in the light
 * clients show which chain is meant.
 */
export async function linkOf(
  end: KnownChannel,
  chains: readonly ChainChannels[],
): Promise<Link | undefined> {
  const peers = chains.filter(
    ({ port }) => port !== end.port && port.messenger.address === end.remote,
  )
  const links = peers.flatMap(({ port, ends }): readonly Link[] => {
    const other = ends?.find((one) => isPair(one, end))
    return ends === undefined ? [] : [{ end, peer: port, other }]
  })
  if (peers.length === 1) return links[0]
  const followed = await firstOf(links, ({ peer }) => isFollowed(peer, end))
  if (followed !== undefined || links.length < peers.length) return followed
  const following = await firstOf(
    links,
    async ({ other }) => other !== undefined && isFollowed(end.port, other),
  )
  return following ?? links.find(({ other }) => other !== undefined) ?? links[0]
}

/**
 * Tests all links in parallel, and resolves with the first that passes. Rejects if none passes and a test has thrown.
 */
function firstOf(
  links: readonly Link[],
  test: (link: Link) => Promise<boolean>,
): Promise<Link | undefined> {
  return new Promise((resolve, reject) => {
    const tests = links.map(async (link) => ((await test(link)) ? resolve(link) : undefined))
    Promise.allSettled(tests)
      .then(() => Promise.all(tests))
      .then(() => resolve(undefined), reject)
  })
}

export function isPair(one: KnownChannel, other: KnownChannel): boolean {
  return leadsTo(one, other) && leadsTo(other, one)
}

function leadsTo(one: KnownChannel, other: KnownChannel): boolean {
  return one.remoteChannel === other.channel && one.remote === other.port.messenger.address
}

async function isFollowed(source: TargetPort, target: KnownChannel): Promise<boolean> {
  if (!(source instanceof ChainPort)) return false
  const tip = await tipOf(target)
  return tip !== undefined && hasBlock(source, tip)
}

/**
 * Reads a chain's connected channel ends. Never throws, but returns the error. A chain without its messenger, as after
 * a reset, has no ends and the error `RELAY_NO_MESSENGER`.
 */
export async function readChannels(port: TargetPort): Promise<ChainChannels> {
  try {
    const [count] = await port.messenger.call('channelCount')
    const ends: KnownChannel[] = []
    for (let channel = 0; channel < Number(count); channel++) {
      const end = await endAt({ port, channel })
      if (end !== undefined) ends.push(end)
    }
    return { port, ends }
  } catch (error) {
    if (isBcosError(error, 'SDK_NO_CONNECTION') || !(await lacksMessenger(port))) {
      return { port, ends: undefined, error }
    }
    return { port, ends: [], error: new NoMessengerError(port.name, port.messenger.address) }
  }
}

async function lacksMessenger(port: TargetPort): Promise<boolean> {
  if (!(port instanceof ChainPort)) return false
  const code = await port.client.getCode(port.messenger.address).catch(() => undefined)
  return code?.length === 0
}

/**
 * Reads an end's light client and counterpart from the messenger. Returns `undefined` if the end is not connected yet.
 */
export async function endAt<TPort extends TargetPort>({
  port,
  channel,
}: ChannelEnd<TPort>): Promise<KnownChannel<TPort> | undefined> {
  const [client, remote, remoteChannel, isConnected] = await port.messenger.call(
    'channelOf',
    channel,
  )
  if (!isConnected) return undefined
  const end = { port, channel, remoteChannel: Number(remoteChannel) }
  return { ...end, client: bareHex(client), remote: bareHex(remote) }
}
