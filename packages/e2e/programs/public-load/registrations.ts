/** What strangers leave in a node: filters, subscriptions and event filters. */
import { Buffer } from 'node:buffer'
import { once } from 'node:events'
import { request } from 'node:http'
import type { Duplex } from 'node:stream'
import { concatBytes, utf8 } from '@bcos-ts/common'
import { ChannelType, encodeChannelFrame, withTopic } from '@bcos-ts/protocol/internal/channel'
import type { Sender } from './sender.ts'

const [TEXT, BINARY] = [0x81, 0x82]
const UPGRADE = {
  connection: 'Upgrade',
  upgrade: 'websocket',
  'sec-websocket-version': '13',
  'sec-websocket-key': `${'A'.repeat(22)}==`,
}

const values = (digits: number): string[] =>
  Array.from({ length: 1000 }, (_, i) => `0x${(i + 1).toString(16).padStart(digits, '0')}`)
const LARGEST = { address: values(40), topics: Array.from({ length: 4 }, () => values(64)) }

/** Two of three are the largest filter that a node reads. The third matches every log. */
export function filterOf(turn: number): Partial<typeof LARGEST> {
  return turn % 3 === 0 ? {} : LARGEST
}

/** Opens a WebSocket with a subscription or an event filter, and reads its pushes until the signal. Throws a refusal. */
export async function subscribe(
  url: string,
  { localAddress }: Sender,
  turn: number,
  end: AbortSignal,
): Promise<void> {
  const socket = await new Promise<Duplex>((resolve, reject) => {
    request(url, { localAddress, headers: UPGRADE, agent: false })
      .on('upgrade', (_answer, upgraded) => resolve(upgraded))
      .on('response', (answer) => reject(new Error(answer.resume().statusMessage)))
      .on('error', reject)
      .end()
  })
  socket.on('error', () => {})
  end.addEventListener('abort', () => socket.destroy())
  socket.write(
    turn % 5 < 3 ? message(TEXT, utf8(subscriptionOf(turn))) : message(BINARY, eventFilterOf(turn)),
  )
  const [answer] = await Promise.race([once(socket, 'data'), once(socket, 'close')])
  const refusal = /"(?:message|reason)":"([^"]*)/.exec(String(answer))?.[1]
  socket.resume()
  if (refusal === undefined && !socket.destroyed) return
  socket.destroy()
  throw new Error(refusal ?? 'the node has closed the connection')
}

/** A message of a client, with a length of eight bytes and a mask of zeros. */
function message(kind: number, data: Uint8Array): Uint8Array {
  const header = Buffer.alloc(14)
  header.set([kind, 0xff])
  header.writeUInt32BE(data.length, 6)
  return concatBytes(header, data)
}

function subscriptionOf(turn: number): string {
  const params = ['logs', filterOf(turn)]
  return JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_subscribe', params })
}

/** It starts at the first block, so that the node has past events to push too. */
function eventFilterOf(turn: number): Uint8Array {
  const { address: addresses = [], topics = [] } = filterOf(turn)
  const filter = { filterID: 'flood', groupID: '1', fromBlock: '1', addresses, topics }
  const data = withTopic('', utf8(JSON.stringify(filter)))
  return encodeChannelFrame({
    type: ChannelType.registerEvent,
    seq: '0'.repeat(32),
    result: 0,
    data,
  })
}
