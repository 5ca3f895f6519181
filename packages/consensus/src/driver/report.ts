/**
 * Log lines that users and monitoring tools of 2.x search for (protocol/files §13). Keep their wording and field names.
 * @module
 */
import type { Logger } from '@bcos-ts/common'
import type { BlockHeader, HashText, NodeId } from '@bcos-ts/protocol'
import { isBesideCpp } from '../pbft/cpp-sealers.ts'
import type { PbftEvent, PbftState } from '../pbft/state.ts'
import { voteOf } from '../pbft/votes.ts'

/** Shortened hash, as in the logs of 2.x. */
export function shortHash(hash: HashText): string {
  return `${hash.slice(0, 8)}...`
}

export interface CommittedBlock {
  readonly header: BlockHeader
  readonly hash: HashText
  readonly txCount: number
}

/** Logs one line for each committed block. `get_tps.sh` reads it. */
export function reportCommit(logger: Logger, block: CommittedBlock, state: PbftState): void {
  const { header, hash, txCount } = block
  logger.info('^^^^^^^^Report', {
    num: header.number,
    sealerIdx: header.sealer,
    hash: shortHash(hash),
    next: header.number + 1,
    tx: txCount,
    nodeIdx: state.committee.self,
  })
}

const VOTE_LINES = { sign: 'handleSignMsg Succ', commit: 'handleCommitMsg Succ' }

/** Warns once when a leader is found slow, and tells when it leads again. */
function reportSlowLeaders(logger: Logger, before: PbftState, after: PbftState): void {
  for (const [index, { isPassedOver, probationUntilMs }] of after.leaders) {
    const was = before.leaders.get(index)
    if (isPassedOver === (was?.isPassedOver ?? false)) continue
    const fields = { index, sealer: after.committee.sealers[index] }
    if (!isPassedOver) logger.info('A sealer that was slow gets its turns as leader again', fields)
    else if (probationUntilMs !== was?.probationUntilMs)
      logger.warn(
        'A sealer is much slower than the others, so its turns as leader are passed over until it has recovered. Check its disk, its load and its links',
        fields,
      )
  }
}

/** One line for each proposal and vote of another sealer that a step accepted, which `monitor.awk` counts, and for each verdict on a leader. */
export function reportAccepted(
  logger: Logger,
  event: PbftEvent,
  { before, after }: { readonly before: PbftState; readonly after: PbftState },
): void {
  const nodeIdx = after.committee.self
  if (event.type === 'head') reportSlowLeaders(logger, before, after)
  else if (event.type === 'prepare' && after.round !== undefined) {
    const { view, index, proposal } = after.round
    if (proposal === before.round?.proposal) return
    const reqNum = after.head.number + 1
    logger.info('handlePrepareMsg Succ', { reqIdx: index, view, reqNum, nodeIdx })
  } else if (event.type === 'vote') {
    const { kind, vote } = event
    if (vote.index === nodeIdx || voteOf(after, kind, vote) === voteOf(before, kind, vote)) return
    const { height: num, index: GenIdx, view, hash } = vote
    logger.info(VOTE_LINES[kind], { num, GenIdx, view, hash: shortHash(hash), nodeIdx })
  }
}

/** Reports a failed view, except for a leader without transactions. */
export function reportTimeout(logger: Logger, state: PbftState, toView: number): void {
  logger.warn('ViewChangeWarning: not caused by omit empty block ', {
    v: state.view,
    toV: toView,
    curNum: state.head.number,
    hash: shortHash(state.head.hash),
    nodeIdx: state.committee.self,
    myNode: shortHash(state.committee.sealers[state.committee.self] ?? ''),
  })
}

/** Returns a function that warns once of each sealer whose votes do not count, because they have no binding. */
export function cppSealerReporter(logger: Logger): (state: PbftState) => void {
  const reported = new Set<NodeId>()
  return (state) => {
    if (isBesideCpp(state)) return
    for (const index of state.cppSealers) {
      const sealer = state.committee.sealers[index] ?? ''
      if (reported.has(sealer)) continue
      reported.add(sealer)
      logger.warn(
        'A sealer votes like a C++ node, so its votes do not count. If it is one, set cpp_members=true under [sync] in the settings of this group',
        { sealer: sealer.slice(0, 8) },
      )
    }
  }
}

interface DroppedPacket {
  readonly reason: string
  readonly from: NodeId
  /** Whether the packet is one that no honest sealer sends, and the first such packet of this sealer at this height. */
  readonly isNewFault: boolean
}

export function reportDropped(logger: Logger, { reason, from, isNewFault }: DroppedPacket): void {
  const fields = { reason, from: from.slice(0, 8) }
  if (isNewFault) logger.warn('A sealer has sent an invalid block', fields)
  else logger.trace('Packet dropped', fields)
}
