/**
 * Finds the channels of chains, and the other end of each. A chain that is away concerns only its own channels.
 * @module
 */
import { bareHex, isBcosError } from '@bcos-ts/common'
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

/** A direction between two chains. */
export interface Route {
  readonly source: KnownChannel<ChainPort>
  readonly target: ChannelEnd
  /** The contract on the target that follows the source. */
  readonly client: Address
}

/** What a chain has answered about its channels. */
export interface ChainChannels {
  readonly port: TargetPort
  /** `undefined` when the chain cannot be read. */
  readonly ends: readonly KnownChannel[] | undefined
  readonly error?: unknown
}

/** An end, and the chain that it leads to. */
export interface Link {
  readonly end: KnownChannel
  readonly peer: TargetPort
  /** `undefined` when that chain has not yet connected it, or has lost it. */
  readonly other: KnownChannel | undefined
}

/** `bank/0`. */
export function nameOf({ port, channel }: ChannelEnd): string {
  return `${port.name}/${channel}`
}

/** The directions in which the target verifies the source, between the chains that answer. */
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
      // Anybody can open a channel with any address as its light client. That must not stop the other channels.
      .map((route) => route.catch(() => undefined)),
  )
  return routes.filter((route) => route !== undefined)
}

/** The direction towards the end of a link. Ethereum chains do not send. */
export function routeOf({ end, peer, other }: Link): Route | undefined {
  if (other === undefined || !(peer instanceof ChainPort)) return undefined
  return { source: { ...other, port: peer }, target: end, client: end.client }
}

/**
 * `undefined` when the other chain is unknown or away. Contracts of new chains often have the same addresses, and then the
 * light clients show which chain is meant.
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

/** A link that passes the test, without waiting for the others. Throws if none does and a test has thrown. */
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

/** Never throws. A chain that was started anew has no ends, and the error `RELAY_NO_MESSENGER`. */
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

/** `undefined` for an end that is not connected. */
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
