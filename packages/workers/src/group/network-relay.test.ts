import { createLogger, type LogRecord } from '@bcos-ts/common'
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
    createLogger({ isOn: () => true, write: (record) => void logs.push(record) }),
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
