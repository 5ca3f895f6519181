import { expect, it } from 'vitest'
import { PacedGroup } from './paced-group.ts'
import { Puppets } from './puppets.ts'

const HANGING = 2

/** The calls of a client, one after the other, that have waited for a timeout. */
async function slowCalls(group: PacedGroup): Promise<number> {
  let slow = 0
  for (let i = 0; i < 24; i++) slow += Number((await group.sequentialRate(1)) < 1)
  return slow
}

it('a connected leader that hangs costs one timeout, and leads again when it returns', async () => {
  const group = new PacedGroup()
  await group.pass(500)
  expect(await slowCalls(group)).toBe(0)
  group.cluster.network.drop(({ from, to }) => from === HANGING || to === HANGING)
  expect(await slowCalls(group)).toBe(1)
  group.cluster.network.drop(() => false)
  await group.pass(5000)
  const before = group.blocks.length
  expect(await slowCalls(group)).toBe(0)
  const authors = group.blocks.slice(before).map(({ block }) => Number(block.header.sealer))
  expect(authors).toContain(HANGING)
  expect(group.faults).toEqual([])
})

it('a distant leader that has hung gets its turn again, although its messages come too late to count', async () => {
  const group = new Puppets()
  await group.start()
  await group.pass(3100)
  for (const index of [2, 3]) group.viewChange(index, 3)
  await group.pass(100)
  group.viewChange(0, 3)
  await group.pass(100)
  for (const index of [2, 3]) group.viewChange(index, 4)
  await group.pass(1000)
  expect(group.node().engine.status()).toMatchObject({ view: 4, toView: 4 })
})
