import { ChannelType as Type } from '@bcos-ts/protocol/channel'
import { expect, it } from 'vitest'
import { channelNodes } from '../../test/channel.ts'
import type { TestClient } from '../../test/client.ts'
import { Grant } from '../access/grant.ts'
import { Rates } from '../access/rates.ts'

/** A message of this size counts as one request. */
const BYTES = 131_072

function send(client: TestClient, type: number, number: number, bytes = BYTES): void {
  const seq = String(number).padStart(32, '0')
  client.send({ type, seq, result: 0, text: '\u0002t'.padEnd(bytes) })
}

const numbersOf = ({ received }: TestClient): number[] => received.map(({ seq }) => Number(seq))
const upTo = (length: number): number[] => Array.from({ length }, (_, at) => at)

async function open() {
  const { time, nodes } = await channelNodes(1)
  const { listener } = nodes[0]!
  const rates = { requests: new Rates(time), bytes: new Rates(time) }
  const connect = (rate?: number): TestClient => {
    const grant = new Grant({ client: 'shop', methods: ['amop'], rate }, rates)
    return listener.connect(undefined, { client: 'shop', grant, hasToken: true })
  }
  const subscriber = (rate?: number): TestClient => {
    const client = connect(rate)
    client.send({ type: Type.subscribe, seq: '0'.repeat(32), result: 0, text: '["t"]' })
    return client
  }
  return { time, connect, subscriber, left: () => rates.requests.left('shop', 1) }
}

it('pushes every message in order within the rate, and at once without one', async () => {
  const { time, connect, subscriber, left } = await open()
  const [slow, fast, sender] = [subscriber(1), subscriber(), connect()]
  for (const number of upTo(20)) send(sender, Type.amopMulticast, number)
  await time.pass(100)
  expect(numbersOf(fast)).toEqual(upTo(20))
  expect(slow.received.length).toBeLessThan(7)
  expect(left()).toBeLessThan(1)
  await time.pass(40_000)
  expect(numbersOf(slow)).toEqual(upTo(20))
})

it('passes on what a client sends within its rate', async () => {
  const { time, connect, subscriber } = await open()
  const [receiver, sender] = [subscriber(), connect(1)]
  for (const number of upTo(10)) send(sender, Type.amopMulticast, number)
  await time.pass(100)
  expect(receiver.received.length).toBeLessThan(5)
  await time.pass(40_000)
  expect([numbersOf(receiver), numbersOf(sender)]).toEqual([upTo(10), upTo(10)])
})

it('gives a subscriber its time to answer after the wait, and prefers one that does not wait', async () => {
  const { time, connect, subscriber } = await open()
  const [slow, sender] = [subscriber(1), connect()]
  send(sender, Type.amopMulticast, 0, 8 * BYTES)
  send(sender, Type.amopMulticast, 1, 8 * BYTES)
  send(sender, Type.amopRequest, 2)
  const fast = subscriber()
  send(sender, Type.amopRequest, 3)
  await time.pass(100)
  expect(numbersOf(fast)).toEqual([3])
  send(fast, Type.amopResponse, 3)
  while (slow.received.length < 3) await time.pass(1000)
  send(slow, Type.amopResponse, 2)
  await time.pass(100)
  expect(numbersOf(sender)).toEqual([0, 1, 3, 2])
  expect(sender.received.map(({ result }) => result)).toEqual([0, 0, 0, 0])
})

it('disconnects a subscriber with too large a backlog, and tells those who wait for it', async () => {
  const { time, connect, subscriber } = await open()
  const [slow, sender] = [subscriber(1), connect()]
  send(sender, Type.amopMulticast, 0, 8 * BYTES)
  send(sender, Type.amopRequest, 1)
  send(sender, Type.amopMulticast, 2, 512 * BYTES)
  await time.pass(100)
  expect([slow.isClosed, sender.isClosed]).toEqual([true, false])
  expect(sender.received.at(-1)).toMatchObject({ result: 104 })
})
