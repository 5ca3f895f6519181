import { Client, RpcError, type Transport } from '@bcos-ts/sdk/internal'
import { describe, expect, it } from 'vitest'
import { lossOfSealer, toleranceOf } from './quorum.ts'

const idOf = (index: number) => String(index).repeat(128)
const ids = (count: number) => Array.from({ length: count }, (_, index) => idOf(index))

interface Group {
  readonly sealers: readonly string[]
  readonly inReach?: readonly string[]
  readonly committee?: readonly string[]
  readonly isRaft?: boolean
}

/** A node that answers what it is asked here. */
function nodeOf({ sealers, inReach = sealers, committee, isRaft = false }: Group): Client {
  const answers: Readonly<Record<string, unknown>> = {
    getSealerList: sealers,
    getNodeIDList: inReach,
    ...(committee && { getEpochSealersList: committee }),
    ...(!isRaft && { getPbftView: '0x1' }),
  }
  const transport: Transport = {
    request: async (method) => {
      const answer = answers[method]
      if (answer !== undefined) return answer
      throw new RpcError(method, method === 'getPbftView' ? -40_007 : -40_009, 'not here')
    },
    close: async () => {},
  }
  return new Client({ transport })
}

describe('a group without one of its sealers', () => {
  it.each([
    ['five of PBFT', { sealers: ids(5) }, undefined],
    ['four of PBFT', { sealers: ids(4) }, 'will have 3 sealers and tolerate no failure (now 1)'],
    ['two of PBFT', { sealers: ids(2) }, 'will have 1 sealer and tolerate no failure (now 0)'],
    ['the last one', { sealers: ids(1) }, undefined],
    ['four of Raft', { sealers: ids(4), isRaft: true }, undefined],
    ['three of Raft', { sealers: ids(3), isRaft: true }, 'tolerate no failure (now 1)'],
    ['seven with a committee of four', { sealers: ids(7), committee: ids(4) }, undefined],
    [
      'five, two of which are away',
      { sealers: ids(5), inReach: ids(3) },
      'of the 4 sealers that remain, 2 are connected, and blocks need the votes of 3',
    ],
  ])('%s', async (_, group: Group, warning) => {
    const loss = (await lossOfSealer(nodeOf(group), idOf(0)))?.warning
    if (warning === undefined) expect(loss).toBeUndefined()
    else expect(loss).toContain(warning)
  })

  it('is as it was when the node is no sealer', async () => {
    expect(await lossOfSealer(nodeOf({ sealers: ids(4) }), idOf(7))).toBeUndefined()
  })
})

it('tolerates a third of the voters in PBFT, and half in Raft', () => {
  const tolerated = (isRaft: boolean) =>
    [1, 3, 4, 5, 7].map((voters) => toleranceOf({ voters, isRaft }))
  expect(tolerated(false)).toEqual([0, 0, 1, 1, 2])
  expect(tolerated(true)).toEqual([0, 1, 1, 2, 3])
})
