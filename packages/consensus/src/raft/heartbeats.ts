import type { NodeId } from '@bcos-ts/protocol'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import { encodeWholeProposal } from '../pbft/proposal.ts'
import type { Heartbeat } from './messages.ts'
import type { RaftEffect, RaftState } from './state.ts'

interface Addressed {
  readonly to: readonly NodeId[]
  readonly message: Heartbeat
}

/** The two forms of a heartbeat: with the block for the followers that need it, and without it for the others. */
export function heartbeatsOf(
  { message, entry, entryTo }: Extract<RaftEffect, { readonly type: 'sendHeartbeat' }>,
  { committee: { sealers, self } }: RaftState,
  suite: CryptoSuite,
): { readonly whole?: Addressed; readonly small: Addressed } {
  const others = sealers.filter((_, index) => index !== self)
  const needy = entryTo?.map((index) => sealers[index] ?? '') ?? others
  const small = { ...message, blockNumber: 0 }
  if (entry === undefined || needy.length === 0) return { small: { to: others, message: small } }
  const block = encodeWholeProposal(entry.proposal.block, suite)
  return {
    whole: { to: needy, message: { ...message, block } },
    small: { to: others.filter((id) => !needy.includes(id)), message: small },
  }
}
