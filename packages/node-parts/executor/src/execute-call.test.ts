import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { ZERO_ADDRESS, ZERO_HASH } from '@bcos-ts/protocol/internal'
import { createDeadline, NO_TABLES, type VmHost } from '@bcos-ts/protocol/internal/ports'
import { expect, it } from 'vitest'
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
  native: stub({ open: () => ({ isNative: () => false, isCustom: () => false }) }),
  ethereum: stub(),
  isFreeStorage: false,
  vm: { name: 'test', start: (_, __, host) => stub({ run: () => run(host) }) },
})

it('stops a machine at its deadline', () => {
  const late = new Error('late')
  const deadline = createDeadline(1, (ahead) => {
    if (ahead === 7) throw late
  })
  const components = componentsOf((host) => host.deadline?.check(7))
  expect(() => callAt(REQUEST, components, { ...PLACE, deadline })).toThrow(late)
})
