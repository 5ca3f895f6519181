import type { ContractVersion } from '@bcos-ts/protocol/internal/parts'
import { expect, it } from 'vitest'
import { checkContractVersions } from './contract-versions.ts'

const version = (since: number, digit = 'b', address = 0x5200): ContractVersion => ({
  address,
  since,
  fingerprint: digit.repeat(16),
})
const FIRST = version(0, 'a')
const [EARLY, LATE] = [
  [FIRST, version(20)],
  [FIRST, version(30)],
]

/** The findings of node0. The nodes after the fourth are observers. */
function findingsOf(height: number, ...[versions, ...others]: (ContractVersion[] | undefined)[]) {
  const members = others.map((one, at) => ({ nodeId: `node${at + 1}`, versions: one }))
  const ask = () => Promise.resolve({ result: { height, versions, members } })
  const sealers = ['node0', 'node1', 'node2', 'node3']
  return checkContractVersions(1, { nodeId: 'node0', peers: [], ask }, (id) => id, sealers)
}

it.each([
  [EARLY, LATE, 'at block 20 on this node, but at block 30 on node3'],
  [LATE, EARLY, 'at block 30 on this node, but at block 20 on node3'],
])('names both heights of a version, and the earlier as the limit', async (own, other, text) => {
  expect(await findingsOf(5, own, own, own, other)).toMatchObject([
    {
      detail: `the same version of 0x5200 begins ${text}`,
      remedy: expect.stringContaining('before block 20'),
    },
  ])
})

it.each([[version(30, 'c')], [version(30, 'b', 0x5201)]])(
  'does not take other code or another address for the same version',
  async (other) => {
    expect(await findingsOf(5, EARLY, EARLY, EARLY, [FIRST, other])).toMatchObject([
      { detail: 'this node has a version of 0x5200 from block 20, which is missing on node3' },
    ])
  },
)

it.each([
  ['3 against 1', [LATE, EARLY, EARLY, EARLY], 'differ from most sealers'],
  ['a later version', [LATE, EARLY, EARLY, [...EARLY, version(99, 'c')]], 'most sealers'],
  ['2 against 2', [EARLY, EARLY, LATE, LATE], 'no majority to follow: at most 2 of 4 sealers'],
  ['an observer', [EARLY, EARLY, LATE, LATE, EARLY], 'at most 2 of 4'],
  ['a silent sealer', [EARLY, EARLY, LATE, undefined], 'Agree with the other members on one'],
])('advises to follow most sealers only if they agree: %s', async (_, nodes, remedy) => {
  expect(await findingsOf(25, ...nodes)).toMatchObject([
    { remedy: expect.stringContaining(remedy) },
  ])
})
