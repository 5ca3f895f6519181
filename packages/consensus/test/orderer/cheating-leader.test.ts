import { Group } from '@bcos-ts/fixtures/consensus/orderer/group'
import type { Transaction } from '@bcos-ts/protocol'
import { expect, it, onTestFinished, vi } from 'vitest'
import { ValuePool } from '../../src/ordering/value-pool.ts'

type Batch = readonly Transaction[]

it.each<[string, (next: Batch, ordered: Batch) => Batch]>([
  ['an ordered bundle again', (next, ordered) => [...ordered, ...next]],
  ['a bundle twice', (next) => [...next, ...next]],
])('a leader that proposes %s repeats no value', async (_, cheat) => {
  const fetch = vi.spyOn(ValuePool.prototype, 'fetch')
  onTestFinished(() => fetch.mockRestore())
  const group = new Group()
  await group.order(0, 1)
  const ordered: Batch = fetch.mock.results.find(({ value }) => value.length > 0)!.value
  let hasCheated = false
  fetch.mockImplementation(function (this: ValuePool, limit) {
    if (this.size() === 0) return []
    fetch.mockRestore()
    hasCheated = true
    return cheat(this.fetch(limit), ordered)
  })
  await group.order(1, 1)
  await group.pass(5000)
  expect([hasCheated, group.log, group.failures]).toEqual([true, ['v0', 'v1'], []])
})
