/**
 * How much of Raft a run of the model check visits.
 * @module
 */
import { raftStep, startRaft } from '../../../src/raft/step.ts'
import type { RaftSizes } from './moves.ts'
import type { RaftRules } from './node.ts'

export const SHIPPING_RAFT: RaftRules = { step: raftStep, start: startRaft, isAsserting: true }

export function describeSizes(sizes: RaftSizes): string {
  const { members, heights, terms, candidacies, candidates } = sizes
  const who = candidates === undefined ? '' : ` (${candidates.join(', then ')})`
  return `members ${members.join(' → ')}, heights ${heights}, terms ${terms}, candidacies ${candidacies}${who}`
}

export const ONE_TERM: RaftSizes = { members: ['abc'], heights: 2, terms: 1, candidacies: 3 }
export const TWO_TERMS: RaftSizes = { members: ['abc'], heights: 1, terms: 2, candidacies: 2 }

/** Each block changes the members. */
export function changing(...members: string[]): RaftSizes {
  return { members, heights: 2, terms: 2, candidacies: 2 }
}

const CHANGES: readonly RaftSizes[] = [
  changing('bc', 'abc'),
  changing('abc', 'bc'),
  changing('a', 'abc'),
  // The first index names a, then b, then a again.
  changing('abc', 'b', 'ab'),
]
const LARGE_CHANGES: readonly RaftSizes[] = [changing('abc', 'bcd'), changing('abc', 'abcd')]
const TEST: readonly RaftSizes[] = [ONE_TERM, ...CHANGES, TWO_TERMS]
/** In three terms, a node that has stepped down for a change of members can be elected again. */
const inThreeTerms =
  (candidacies: number) =>
  (sizes: RaftSizes): RaftSizes => ({ ...sizes, terms: 3, candidacies })

export const RAFT_SIZES: Readonly<Record<'test' | 'small' | 'nightly', readonly RaftSizes[]>> = {
  test: TEST,
  small: [
    ONE_TERM,
    { ...TWO_TERMS, candidacies: 6 },
    { ...TWO_TERMS, heights: 2 },
    ...[...CHANGES, ...LARGE_CHANGES].map(inThreeTerms(2)),
  ],
  nightly: [
    { ...TWO_TERMS, heights: 2, candidacies: 6 },
    ...[TWO_TERMS, ...CHANGES, ...LARGE_CHANGES].map(inThreeTerms(3)),
    { ...TWO_TERMS, members: ['abcd'] },
  ],
}
