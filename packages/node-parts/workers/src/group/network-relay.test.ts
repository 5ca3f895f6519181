import { createLogger, type LogRecord, silentLogger } from '@bcos-ts/common'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import type { P2pMessage } from '@bcos-ts/protocol/ports'
import { expect, it } from 'vitest'
import { NetworkRelay } from './network-relay.ts'

it('drops the messages of one peer while too many of them wait for the thread', async () => {
  let deliver = (_message: P2pMessage, _from: string): void => {}
  const passed: unknown[] = []
  const unread: (() => void)[] = []
  const logs: LogRecord[] = []
  const relay = new NetworkRelay(
    {
      peers: () => [],
      isReceiving: () => false,
      onConnection: () => () => {},
      register: (_protocolId, handler) => ((deliver = handler), () => {}),
    },
    {
      send: (_name, ...args) => void passed.push(args[1]),
      call: (_name, _message, from) => {
        passed.push(from)
        return new Promise<void>((resolve) => unread.push(resolve))
      },
    },
    {
      logger: createLogger({ isOn: () => true, write: (record) => void logs.push(record) }),
      timers: new ManualClock(),
    },
  )
  relay.register(1)
  const message = { protocolId: 1, packetType: 0, payload: new Uint8Array(8 * 2 ** 20) }
  for (let i = 0; i < 20; i++) deliver(message, 'flooding')
  deliver(message, 'modest')
  expect(passed).toEqual([...Array.from({ length: 16 }, () => 'flooding'), 'modest'])
  expect(logs).toHaveLength(1)
  unread[0]?.()
  await Promise.resolve()
  deliver(message, 'flooding')
  expect(passed).toHaveLength(18)
})

it('tells the thread when a peer is in the middle of a message, and when that has ended', () => {
  const clock = new ManualClock()
  const told: unknown[] = []
  const peer = { nodeId: 'slow', endpoint: '', agency: '', nodeName: '', topics: [] }
  let isReceiving = true
  const relay = new NetworkRelay(
    {
      peers: () => [peer],
      onConnection: () => () => {},
      register: () => () => {},
      isReceiving: () => isReceiving,
    },
    { send: (...call) => void told.push(call), call: async () => {} },
    { logger: silentLogger, timers: clock },
  )
  clock.advance(1000)
  isReceiving = false
  clock.advance(1000)
  relay.close()
  expect(told).toEqual([
    ['receiving', ['slow']],
    ['receiving', []],
  ])
})
