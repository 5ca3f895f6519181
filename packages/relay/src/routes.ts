import { bareHex } from '@bcos-ts/common'
import type { Address } from '@bcos-ts/protocol'
import { NoConnectionError } from '@bcos-ts/sdk'
import { ChainPort } from './chain-port.ts'
import type { TargetPort } from './target-port.ts'

/** In place of the light client at an end that only sends. No proof passes it. */
export const NO_CLIENT: Address = '00'.repeat(20)

/** One end of a channel. */
export interface ChannelEnd<TPort extends TargetPort = TargetPort> {
  readonly port: TPort
  readonly channel: number
}

/** A direction between two chains. */
export interface Route {
  readonly source: ChannelEnd<ChainPort>
  readonly target: ChannelEnd
  /** The contract on the target that follows the source. */
  readonly client: Address
}

export interface KnownChannel extends ChannelEnd {
  readonly client: Address
  readonly remote: Address
  readonly remoteChannel: number
}

/** The directions of all channels between the chains in which the target verifies the source. */
export async function findRoutes(ports: readonly TargetPort[]): Promise<readonly Route[]> {
  const channels = (await Promise.all(ports.map(channelsOf))).flat()
  const routes = await Promise.all(
    channels.map(async (target) => {
      for (const source of channels) {
        const { port, channel } = source
        if (!(port instanceof ChainPort)) continue
        const isPair = leadsTo(source, target) && leadsTo(target, source)
        if (isPair && (await isFollowed(port, target))) {
          return { source: { port, channel }, target, client: target.client }
        }
      }
      return undefined
    }),
  )
  return routes.filter((route) => route !== undefined)
}

function leadsTo(one: KnownChannel, other: KnownChannel): boolean {
  return one.remoteChannel === other.channel && one.remote === other.port.messenger.address
}

/** Contracts of new chains often have the same addresses. The light client shows which chain is meant. */
async function isFollowed(source: ChainPort, target: KnownChannel): Promise<boolean> {
  if (source === target.port) return false
  const client = target.port.lightClient(target.client)
  try {
    const [before] = await client.call('height')
    const [hash] = await client.call('hash')
    if ((await source.client.getBlockHashByNumber(Number(before))) === hash) return true
    // A relay may have sent headers between the two calls.
    const [after] = await client.call('height')
    return (await source.client.getBlockHashByNumber(Number(after))) === hash
  } catch (error) {
    if (error instanceof NoConnectionError) throw error
    // Anybody can open a channel with any address as its light client. That must not stop the other channels.
    return false
  }
}

/** The ends of all connected channels of a chain. */
export async function channelsOf(port: TargetPort): Promise<readonly KnownChannel[]> {
  const [count] = await port.messenger.call('channelCount')
  const found: KnownChannel[] = []
  for (let channel = 0; channel < Number(count); channel++) {
    const [client, remote, remoteChannel, isConnected] = await port.messenger.call(
      'channelOf',
      channel,
    )
    if (!isConnected) continue
    const end = { port, channel, remoteChannel: Number(remoteChannel) }
    found.push({ ...end, client: bareHex(client), remote: bareHex(remote) })
  }
  return found
}
