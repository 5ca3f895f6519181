import { EMPTY_BYTES } from '@bcos-ts/common'
import { ZERO_ADDRESS, ZERO_HASH } from '@bcos-ts/protocol'
import { createDeadline, NO_TABLES, type VmHost } from '@bcos-ts/protocol/ports'
import { describe, expect, it } from 'vitest'
import { callAt } from './execute-call.ts'
import type { WorldComponents, WorldPlace } from './open-world.ts'

/** A part whose other methods do nothing and answer `undefined`. */
const stub = <T>(members: object = {}): T =>
  new Proxy(members, { get: (_, key) => Reflect.get(members, key) ?? (() => {}) }) as T

const REQUEST = { from: ZERO_ADDRESS, to: 'aa'.repeat(20), value: 0n, data: EMPTY_BYTES }
const PLACE: WorldPlace = {
  header: { number: 1, timestamp: 0n, gasLimit: 0n },
  tables: NO_TABLES,
  parentHash: ZERO_HASH,
  hashOf: () => undefined,
}

/** Components whose machine does only this. */
const componentsOf = (run: (host: VmHost) => void): WorldComponents => ({
  suite: stub(),
  accounts: () => stub({ hasCode: () => true }),
  native: stub({ open: () => ({ isNative: () => false }) }),
  ethereum: stub(),
  isFreeStorage: false,
  vm: { name: 'test', start: (_, __, host) => stub({ run: () => run(host) }) },
})

describe.each([
  ['deadline.check', (host: VmHost) => host.deadline?.check(7)],
  ['the deprecated patience.ask', (host: VmHost) => host.patience?.ask(7)],
])('a machine that calls %s', (_, run) => {
  const late = new Error('late')
  const check = (ahead?: number): void => {
    if (ahead === 7) throw late
  }

  it('is stopped by a deadline', () => {
    const deadline = createDeadline(1, check)
    expect(() => callAt(REQUEST, componentsOf(run), { ...PLACE, deadline })).toThrow(late)
  })

  it('is stopped by an object that has only ask', () => {
    const patience = { gas: 1, ask: check }
    expect(() => callAt(REQUEST, componentsOf(run), { ...PLACE, patience })).toThrow(late)
  })
})
