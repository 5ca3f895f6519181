/** A leader may take the time for collecting transactions only as far as its block explains it. */
import { expect, it } from 'vitest'
import { isConsensusFrame, kindOf } from '../src/model/trace.ts'
import { PacedGroup } from './paced-group.ts'

const ODD = 2

it.each([80, 120, 170])(
  'a leader that is %i ms late with a single transaction costs about as much as a dead one',
  async (lateMs) => {
    const [late, dead] = [new PacedGroup(), new PacedGroup()]
    for (const group of [late, dead]) await group.pass(500)
    late.cluster.network.hold(({ from, message }) =>
      from === ODD && kindOf(message) === 'proposal' ? lateMs : 0,
    )
    dead.cluster.crash(ODD)
    for (const group of [late, dead]) await group.sequentialRate(48)
    expect((await dead.sequentialRate(64)) / (await late.sequentialRate(64))).toBeLessThan(1.5)
    expect(late.warnings.filter((one) => one.includes('passed over'))).toHaveLength(3)
  },
)

it('a leader keeps its turns if it collects for longer, because only it has got more transactions', async () => {
  const group = new PacedGroup()
  await group.pass(500)
  group.cluster.network.drop(
    ({ from, message }) => from === ODD && message.kind === 'p2p' && !isConsensusFrame(message),
  )
  for (let i = 0; i < 60; i++) {
    for (let more = 0; more < 3; more++) group.submit(ODD)
    await group.sequentialRate(1)
  }
  expect(group.warnings).toEqual([])
  const own = group.blocks.filter(({ block }) => Number(block.header.sealer) === ODD)
  expect(own.filter(({ block }) => block.transactions.length > 6).length).toBeGreaterThan(12)
})
