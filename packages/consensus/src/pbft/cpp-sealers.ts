/**
 * Sealers whose messages have no binding. They are C++ nodes, or malicious sealers that pretend to be such. Their votes
 * prove nothing to a third node, so a malicious one could leave two honest sealers with different locks for good.
 * @module
 */
import { type Draft, update } from './draft.ts'
import type { PbftState } from './state.ts'

/** One message moves this node at most so many views on, so that no sealer can use up the views of a height. */
const VIEW_JUMP_MAX = 64

export function noteBinding(draft: Draft, index: number, isBound: boolean): void {
  if (draft.state.cppSealers.has(index) !== isBound) return
  const cppSealers = new Set(draft.state.cppSealers)
  if (isBound) cppSealers.delete(index)
  else cppSealers.add(index)
  update(draft, { cppSealers })
}

/** Whether votes without a binding count: C++ sealers are expected, or more sealers send such votes than can be malicious. */
export function isBesideCpp({ hasCppMembers, cppSealers, committee }: PbftState): boolean {
  return hasCppMembers || cppSealers.size > committee.maxFaulty
}

/** Whether this node and the other running sealers that bind their votes are too few for a quorum. */
export function needsCppSealers({ committee, cppSealers, links, hanging }: PbftState): boolean {
  const binding = committee.working.filter(
    (index) => links.get(index)?.isUp === true && !hanging.has(index) && !cppSealers.has(index),
  )
  return binding.length + 1 < committee.quorum
}

/**
 * The view that a needed C++ sealer asks for, or 0. C++ nodes raise their request at each timeout, and enter a view only
 * if a quorum asks for exactly that one.
 */
export function viewOfCppSealers(state: PbftState): number {
  const { viewChanges, cppSealers, head, view } = state
  const asked = [...viewChanges]
    .filter(([index, change]) => cppSealers.has(index) && change.height === head.number)
    .map(([, change]) => change.view)
  const isNeeded = asked.length > 0 && isBesideCpp(state) && needsCppSealers(state)
  return isNeeded ? Math.min(...asked, view + VIEW_JUMP_MAX) : 0
}
