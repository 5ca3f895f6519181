/**
 * A cheater sends the orderer's own messages again, with a field or their type altered. The others go on, and refuse
 * each with a typed error. `ORDERER_SEEDS=1-500` runs other seeds.
 */
import { concatBytes, createLogger, utf8 } from '@bcos-ts/common'
import {
  type Init,
  keyOf,
  oneOf,
  type Options,
  seedsOf,
  typeOf,
} from '@bcos-ts/fixtures/consensus/orderer/group'
import { Prng } from '@bcos-ts/testing/simulator'
import { expect, it } from 'vitest'
import { OrdererMessage } from '../../src/ordering/messages.ts'
import { alter } from './alter.ts'
import { Ledgers } from './ledger.ts'

const [HONEST, CHEATER, LEARNER, STRANGER] = [[0, 1, 2], 3, 4, 8]
/** The type and the tag of a message. */
const HEAD_BYTES = 9
const TYPES = Object.values(OrdererMessage)

it.each(seedsOf(process.env['ORDERER_SEEDS'] ?? '1'))(
  'altered messages do no harm, seed %i',
  async (seed) => {
    const prng = new Prng(seed)
    const recorded = new Map<number, Uint8Array[]>()
    const warnings: string[] = []
    const logger = createLogger({
      isOn: (level) => level === 'warn',
      write: ({ message }) => void warnings.push(message),
    })
    const change = ({ send }: Init): Partial<Options> => ({
      logger,
      send(to, message) {
        const type = typeOf(message)
        if (type >= OrdererMessage.value)
          recorded.set(type, [...(recorded.get(type) ?? []).slice(-30), message])
        return send(to, message)
      },
    })
    const ledgers = new Ledgers({ seed, size: 5, change })
    const { group } = ledgers
    const attack = (): void => {
      const message = oneOf(prng, oneOf(prng, [...recorded.values()]))
      const head = message.slice(0, HEAD_BYTES)
      if (prng.chance(0.2)) head[0] = (head[0]! & 0xc0) | oneOf(prng, TYPES)
      let payload = message.subarray(HEAD_BYTES)
      for (let changes = prng.below(3); changes > 0; changes--) payload = alter(payload, prng)
      const from = keyOf(prng.chance(0.9) ? CHEATER : STRANGER)
      ledgers
        .at(
          oneOf(
            prng,
            group.cluster.up().filter((one) => one !== CHEATER),
          ),
        )
        .receive(concatBytes(head, payload), from)
    }
    for (const voter of HONEST) await group.vote(voter, 'addLearner', LEARNER)
    const calls = []
    for (let round = 0; round < 200; round++) {
      if (round % 40 === 20) group.cluster.start(LEARNER)
      if (round % 40 === 0) group.cluster.crash(LEARNER)
      const orderer = ledgers.at(oneOf(prng, HONEST))
      const value = utf8(`call ${round}`.padEnd(round % 50 === 0 ? 40_000 : 0))
      if (round % 10 === 0)
        calls.push(orderer.call(value, { key: `${round}`, timeoutMs: Infinity }))
      if (round % 10 === 5) calls.push(orderer.read(() => round, { timeoutMs: Infinity }))
      for (let i = 0; i < 20; i++) attack()
      await group.pass(100)
    }
    expect(await group.outcome(Promise.all(calls), 60_000)).toHaveLength(calls.length)
    const list = await ledgers.read(0)
    expect(list).toHaveLength(20)
    for (const machine of [...HONEST, LEARNER]) expect(await ledgers.read(machine)).toEqual(list)
    expect([
      group.failures,
      warnings.filter((one) => one.includes('could not be handled')),
    ]).toEqual([[], []])
  },
)
