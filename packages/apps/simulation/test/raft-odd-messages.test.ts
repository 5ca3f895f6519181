import { env } from 'node:process'
import { decodeRaftMessage, encodeRaftMessage, type RaftMessage } from '@bcos-ts/consensus/internal'
import { Prng } from '@bcos-ts/testing/simulator'
import { describe, expect, it } from 'vitest'
import type { ModelMessage } from '../src/model/message.ts'
import { sidePacketOf } from '../src/model/trace.ts'
import { inputOf } from './fuzz/inputs.ts'
import { RAFT } from './raft-cpp-sealer.ts'
import { RaftGroup } from './raft-group.ts'

const [first = 1, last = first] = (env['RAFT_SEEDS'] ?? '1-3').split('-').map(Number)
const SEEDS = Array.from({ length: last - first + 1 }, (_, index) => first + index)
const BOUND_MS = 10_000
const EDGES = [0, 1, 2 ** 20, 2 ** 30, 2 ** 31 - 1, 2 ** 31, 2 ** 32 - 1]

interface Sent {
  readonly from: number
  readonly to: number
  readonly message: Extract<ModelMessage, { kind: 'p2p' }>
}

/** A group after two leaders, a download and some blocks, and all that its nodes have sent. */
async function recordedGroup(seed: number) {
  const group = new RaftGroup({ size: 3, seed })
  const all: Sent[] = []
  group.cluster.network.watch(({ from, to, message }) => {
    if (message.kind === 'p2p') all.push({ from, to, message })
  })
  const old = await group.leader()
  await group.commitMs(old)
  group.cluster.crash(old)
  for (let i = 0; i < 3; i++) await group.commitMs((old + 1) % 3)
  group.cluster.start(old)
  await group.pass(3000)
  await group.commitMs(old)
  return { group, sent: [...all], prng: new Prng(seed) }
}

describe.each(SEEDS)('a Raft group, seed %i,', (seed) => {
  it('keeps its leader when all earlier messages arrive again', async () => {
    const { group, sent, prng } = await recordedGroup(seed)
    const leader = await group.leader()
    for (const { from, to, message } of prng.shuffled(sent))
      group.cluster.network.send(from, to, message)
    expect(await group.commitMs(leader)).toBeLessThan(1000)
    await group.pass(5000)
    expect([await group.leader(), group.faults]).toEqual([leader, []])
  })

  it('goes on after a sealer has sent extreme numbers and crashed', async () => {
    const { group, sent, prng } = await recordedGroup(seed)
    const faulty = prng.below(3)
    const own = sent.filter(
      ({ from, message }) =>
        from === faulty && message.protocolId === RAFT && !sidePacketOf(message.payload),
    )
    for (const { to, message } of prng.shuffled(own).slice(0, 40)) {
      const field = prng.pick(['term', 'term', 'height', 'beat', 'acceptedTerm', 'blockNumber'])
      const value = prng.shuffled(EDGES)[0]
      const odd: RaftMessage = { ...decodeRaftMessage(message.payload), [field]: value }
      group.cluster.network.send(faulty, to, { ...message, payload: encodeRaftMessage(odd) })
      await group.pass(prng.below(100))
    }
    group.cluster.crash(faulty)
    expect(await group.commitMs((faulty + 1) % 3)).toBeLessThan(BOUND_MS)
    expect(group.faults).toEqual([])
  })

  it('stops no node for damaged packets of Raft, blocks and transactions', async () => {
    const { group, sent, prng } = await recordedGroup(seed)
    const payloads = sent.map(({ message }) => message.payload)
    // Heartbeats outnumber all other packets, so each type gets the same share.
    const typeOf = ({ message }: Sent): string => `${message.protocolId} ${message.payload[0]}`
    for (const type of new Set(sent.map(typeOf))) {
      const ofType = sent.filter((one) => typeOf(one) === type)
      for (let i = 0; i < 300; i++) {
        const { from, to, message } = ofType[prng.below(ofType.length)]!
        const payload = inputOf(prng.word(), [message.payload, ...payloads], [message.payload])
        group.cluster.network.send(from, to, { ...message, payload })
      }
      await group.pass(100)
    }
    expect(await group.commitMs(0)).toBeLessThan(Infinity)
    expect(group.faults).toEqual([])
  })
})
