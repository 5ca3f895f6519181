import type { AdversaryKind } from './adversary.ts'
import { endlessWork, futureLeader, replayingLeader, smugglingLeader } from './content.ts'
import {
  equivocatingLeader,
  forgedHeader,
  lateLeader,
  passingLeader,
  silentLeader,
  withholdingLeader,
} from './leaders.ts'
import { hourAhead, hourBehind, twin } from './machines.ts'
import { badTransactions, malformedPackets, selectiveGossip, slowDrip } from './packets.ts'
import { SIGNATURE_ADVERSARIES } from './replays.ts'
import { lyingSyncPeer } from './sync-peers.ts'
import { unfinishedBlocks } from './unfinished-blocks.ts'
import {
  commitsInPrivate,
  forgedView,
  replayer,
  votesAhead,
  votesForEverything,
  votesForInvalidBlock,
  wrongExecution,
} from './votes.ts'

/** All adversaries. */
export const ADVERSARIES: readonly AdversaryKind[] = [
  equivocatingLeader,
  silentLeader,
  lateLeader,
  passingLeader,
  withholdingLeader,
  forgedHeader,
  replayingLeader,
  smugglingLeader,
  futureLeader,
  endlessWork,
  forgedView,
  votesForEverything,
  votesForInvalidBlock,
  wrongExecution,
  replayer,
  votesAhead,
  commitsInPrivate,
  malformedPackets,
  badTransactions,
  slowDrip,
  selectiveGossip,
  lyingSyncPeer,
  unfinishedBlocks,
  hourAhead,
  hourBehind,
  twin,
  ...SIGNATURE_ADVERSARIES,
]

/** Looks up a kind of malicious node; `undefined` for an unknown name. */
export function adversaryNamed(name: string): AdversaryKind | undefined {
  return ADVERSARIES.find((kind) => kind.name === name)
}
