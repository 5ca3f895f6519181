/**
 * Decides which followers get the leader's block. The block is sent to each follower once, and resent only when the
 * follower's answers show that it was lost. There is no timeout, because a large block needs minutes on a narrow link.
 * @module
 */
import { encodedBytesOf } from '@bcos-ts/protocol/internal/codecs'
import { type HeartbeatResponse, NO_HASH } from './messages.ts'
import type { Member, RaftState, Transfers } from './state.ts'

/** The pipelining window: a follower gets a further block while its uncommitted blocks are below both limits. */
const WINDOW = { blocks: 256, bytes: 1_048_576 }
/** The size limit of the blocks that a follower still gets after it has missed one, so that it can rejoin the stream. */
const SMALL_BYTES = 65_536
/** The number of misses (answers without the block) before the first resend: one second's worth. Each resend doubles it. */
const MISSES_FIRST = 4
/** The limit of the misses before a resend: `answers` (four seconds), plus one per `bytesForAnAnswer` of the block. */
const MISSES_MAX = { answers: 16, bytesForAnAnswer: 32_768 }

const NOTHING_SENT: Transfers = { number: 0, blocks: [], misses: 0, missesMax: 0 }

/** The leader's record of a follower, updated with its answer to a heartbeat. */
export function withAnswer(
  { sent = NOTHING_SENT, height: before }: Partial<Member>,
  { height, blockHash, acceptedHash, beat = Infinity }: HeartbeatResponse,
  heardAtMs: number,
): Member {
  const blocks = sent.blocks.slice(Math.max(0, sent.blocks.length - (sent.number - height)))
  // A connection keeps its order, so the answer to a later heartbeat comes after the block. C++ nodes
  // do not say which heartbeat they answer.
  const isMiss = acceptedHash === NO_HASH && beat >= (blocks[0]?.beat ?? Infinity)
  const misses = isMiss ? (height === before ? sent.misses : 0) + 1 : 0
  return { height, blockHash, heardAtMs, sent: { ...sent, blocks, misses } }
}

/** Whether this follower should get the leader's block now. */
export function needsEntry({ head, entry, accepted, members }: RaftState, index: number): boolean {
  const member = members.get(index)
  if (entry === undefined || member === undefined || accepted.has(index)) return false
  const { number, blocks, misses, missesMax } = member.sent ?? NOTHING_SENT
  const isLevel = member.height === head.number
  if (number > head.number) return isLevel && misses >= missesMax
  if (isLevel) return true
  const bytes = blocks.reduce((sum, block) => sum + block.bytes, 0)
  const hasRoom = blocks.length < WINDOW.blocks && bytes < WINDOW.bytes
  const isStreaming = number === head.number && member.height < number && hasRoom
  return (
    isStreaming &&
    (misses === 0 || encodedBytesOf(entry.proposal.block.transactions) <= SMALL_BYTES)
  )
}

/** The leader's records of the members, after it has sent the block to the followers `to` with the heartbeat `beat`. */
export function withEntrySent(
  { members, entry, head }: RaftState,
  { to, beat }: { readonly to: readonly number[]; readonly beat: number },
): RaftState['members'] {
  const size = entry === undefined ? 0 : encodedBytesOf(entry.proposal.block.transactions)
  const limit = MISSES_MAX.answers + size / MISSES_MAX.bytesForAnAnswer
  const next = new Map(members)
  for (const [index, member] of members) {
    if (!to.includes(index)) continue
    const { sent = NOTHING_SENT } = member
    const isAgain = sent.number > head.number
    const blocks = [...(isAgain ? [] : sent.blocks), { bytes: size, beat }]
    const misses = member.height === head.number ? 0 : sent.misses
    const missesMax = isAgain ? Math.min(2 * sent.missesMax, limit) : MISSES_FIRST
    next.set(index, {
      ...member,
      sent: { number: head.number + 1, blocks, misses, missesMax },
    })
  }
  return next
}
