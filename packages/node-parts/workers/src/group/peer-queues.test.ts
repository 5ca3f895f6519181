import { setImmediate as turn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { PeerQueues } from './peer-queues.ts'

/** Each message takes 5 ms. */
function thread() {
  const handled: string[] = []
  const queues = new PeerQueues(() => 5 * handled.length)
  const send = (from: string, count: number, first = 0) =>
    Promise.all(
      Array.from({ length: count }, async (_, i) =>
        queues.add(from, () => void handled.push(`${from}${first + i}`)),
      ),
    )
  return { queues, handled, send }
}

it('serves other peers, and the rest of the thread, while one peer floods', async () => {
  const { handled, send } = thread()
  const flood = send('a', 6)
  void send('b', 1)
  expect(handled).toEqual(['a0', 'a1', 'b0'])
  await turn()
  const later = send('a', 1, 6)
  void send('b', 1, 1)
  expect(handled.slice(3)).toEqual(['a2', 'a3', 'b1'])
  await Promise.all([flood, later])
  expect(handled.slice(6)).toEqual(['a4', 'a5', 'a6'])
})

it('confirms and loses what waits when a connection ends', async () => {
  const { queues, handled, send } = thread()
  const flood = send('a', 6)
  queues.drop('a')
  await flood
  await turn()
  await send('a', 1, 6)
  expect(handled).toEqual(['a0', 'a1', 'a6'])
})
