/**
 * Decides which followers get the leader's block. Each gets it once. It gets it again only when its answers show that
 * the block was lost, because the time of a transfer is unknown: a large block needs minutes on a narrow link.
 * @module
 */
import type { HeartbeatResponse } from './messages.ts'
import type { Entry, Member, RaftState, Transfers } from './state.ts'

/** A follower gets a block before it has committed the earlier ones, as long as those are fewer and smaller than this. */
const WINDOW = { blocks: 256, bytes: 1_048_576 }
/** The answers without the block after which it is sent again: those of a second. Their number doubles each time. */
const MISSES_FIRST = 4
/** Their largest number is that of four seconds, and one more for so many bytes of the block. */
const MISSES_MAX = { answers: 16, bytesForAnAnswer: 32_768 }

const NOTHING_SENT: Transfers = { number: 0, sizes: [], beat: 0, misses: 0, missesMax: 0 }

function sizeOf({ proposal }: Entry): number {
  return proposal.block.transactions.reduce((bytes, { raw }) => bytes + raw.length, 0)
}

/** The member after an answer. */
export function withAnswer(
  { head, members }: RaftState,
  { from, response }: { readonly from: number; readonly response: HeartbeatResponse },
  heardAtMs: number,
): Member {
  const { height, blockHash } = response
  const { sent = NOTHING_SENT } = members.get(from) ?? {}
  // A connection keeps its order, so the answer to a later heartbeat comes after the block. C++ nodes and earlier
  // releases do not say which heartbeat they answer.
  const isMiss = height === head.number && (response.beat ?? Infinity) >= sent.beat
  const sizes = sent.sizes.slice(Math.max(0, sent.sizes.length - (sent.number - height)))
  const misses = sent.misses + (isMiss ? 1 : 0)
  return { height, blockHash, heardAtMs, sent: { ...sent, sizes, misses } }
}

/** Whether this follower should get the leader's block now. */
export function needsEntry({ head, entry, accepted, members }: RaftState, index: number): boolean {
  const member = members.get(index)
  if (entry === undefined || member === undefined || accepted.has(index)) return false
  const { number, sizes, misses, missesMax } = member.sent ?? NOTHING_SENT
  if (number > head.number) return misses >= missesMax
  if (member.height === head.number) return true
  const bytes = sizes.reduce((sum, size) => sum + size, 0)
  const isStreaming = number === head.number && member.height < number
  return isStreaming && sizes.length < WINDOW.blocks && bytes < WINDOW.bytes
}

/** The members after the heartbeat `beat` has taken the block to these followers. */
export function withEntrySent(
  { members, entry, head }: RaftState,
  { to, beat }: { readonly to: readonly number[]; readonly beat: number },
): RaftState['members'] {
  const size = entry === undefined ? 0 : sizeOf(entry)
  const limit = MISSES_MAX.answers + size / MISSES_MAX.bytesForAnAnswer
  const next = new Map(members)
  for (const [index, member] of members) {
    if (!to.includes(index)) continue
    const { sent = NOTHING_SENT } = member
    const isAgain = sent.number > head.number
    const sizes = isAgain ? sent.sizes : [...sent.sizes, size]
    const missesMax = isAgain ? Math.min(2 * sent.missesMax, limit) : MISSES_FIRST
    next.set(index, {
      ...member,
      sent: { number: head.number + 1, sizes, beat, misses: 0, missesMax },
    })
  }
  return next
}
