import { concatBytes, createLogger, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { Group, type Init, keyOf } from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it } from 'vitest'
import { createOrderer } from '../../src/index.ts'

const throwing = (): never => {
  throw new Error('a bug of the program')
}

describe.each(['pbft', 'raft'] as const)('a member with %s', (protocol) => {
  it('shares its transport with another log, without a warning', async () => {
    const warnings: string[] = []
    const logger = createLogger({
      isOn: (level) => level === 'warn',
      write: ({ message }) => void warnings.push(message),
    })
    const audits: string[][] = []
    const create = (machine: number) => (init: Init) => {
      const log: string[] = (audits[machine] = [])
      const { snapshots: _, ...rest } = init
      const deliver = (value: Uint8Array) => void log.push(fromUtf8(value))
      const audit = createOrderer({ ...rest, name: 'audit', store: 'memory', deliver })
      const own = createOrderer(init)
      const receive = own.receive.bind(own)
      audit.submit(utf8(`audit ${machine}`))
      void audit.start()
      own.receive = (...message) => [receive(...message), audit.receive(...message)]
      return own
    }
    const group = new Group({ protocol, create: create as never, change: () => ({ logger }) })
    await group.order(0, 8)
    await group.pass(5000)
    expect(audits.map((log) => log.join())).toEqual(audits.map(() => audits[0]!.join()))
    expect([audits[0]!.length, group.counts()]).toEqual([4, [8, 8, 8, 8]])
    expect([warnings, group.violations, group.failures]).toEqual([[], [], []])
  })

  it('counts an exception of isValid as a refusal', async () => {
    const isValid = (value: Uint8Array): boolean => fromUtf8(value) !== 'oops' || throwing()
    const group = new Group({ protocol, change: (_, at) => (at === 3 ? {} : { isValid }) })
    expect([0, 3].map((at) => group.machine(at).orderer.submit(utf8('oops')))).toEqual([
      false,
      true,
    ])
    await group.pass(10_000)
    await group.order(0, 1)
    expect(group.failures).toEqual([])
  })

  it('continues if its logger throws, or send returns a rejected promise', async () => {
    const logger = createLogger({ isOn: () => true, write: () => {} })
    const broken = { info: throwing, warn: throwing, debug: throwing, isOn: throwing }
    const group = new Group({
      protocol,
      change: ({ send }) => ({
        logger: Object.assign(Object.create(logger), broken, { child: throwing }),
        send: (...message): unknown => (send(...message), Promise.reject(new Error('closed'))),
      }),
    })
    await group.order(0, 6)
    expect(group.failures).toEqual([])
  })

  it('tells its callers of a failure of sign, even if onFailure throws', async () => {
    let isBroken = false
    const group = new Group({
      protocol,
      founders: 1,
      change: ({ sign }) => ({
        sign: (digest) => (isBroken ? throwing() : sign(digest)),
        onFailure: throwing,
      }),
    })
    isBroken = true
    expect(await group.outcome(group.machine(0).orderer.order(utf8('a')))).toMatchObject({
      code: 'CONSENSUS_OUTCOME_UNKNOWN',
      cause: { code: 'CONSENSUS_HOST_FAILED' },
    })
  })

  it('drops garbage of every type', async () => {
    const group = new Group({ protocol, size: 5 })
    const { prng, network } = group.cluster
    let tag: Uint8Array = new Uint8Array()
    network.watch(({ message }) => void (tag = message[0]! & 0x40 ? message.subarray(1, 9) : tag))
    await group.order(0, 1)
    for (let i = 0; i < 4000; i++) {
      const body = i % 3 === 0 ? prng.bytes(i % 50) : Uint8Array.of(0xc3, i % 7, 0xc1, i % 5)
      const message = concatBytes(Uint8Array.of(i), i & 0x40 ? tag : utf8(''), body)
      group.machine(0).orderer.receive(message, keyOf(3 + prng.below(2)))
    }
    await group.order(0, 1)
    expect([group.violations, group.failures]).toEqual([[], []])
  })
})

it('an orderer refuses a batchMs that is no number', () => {
  expect(() => new Group({ change: () => ({ batchMs: Number.NaN }) })).toThrow('batchMs')
})
