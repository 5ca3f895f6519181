/**
 * How much of a pool one share may take (protocol/shares §2). An accepted transaction is never pushed out.
 * @module
 */
import type { Share } from './share.ts'

/** The fraction of a pool that is its *reserve*, which is kept for the shares that have little in the pool. */
const RESERVE_FRACTION = 1 / 10
/** Once only the reserve is free, a share may hold at most this fraction of the free room. */
const FREE_ROOM_FRACTION = 1 / 8
/** A voter may have this much waiting in a full pool. An account may have this much in the full share of its member. */
const ALLOWANCE = { count: 16, bytes: 262_144 }

export interface Amount {
  readonly count: number
  readonly bytes: number
}

/** The limits of a pool, and what it holds. */
export interface Room {
  readonly max: Amount
  readonly used: Amount
}

/** Whether a share stays within the allowance with one more transaction of this size. */
export function fitsAllowance(share: Amount, bytes: number): boolean {
  return share.count < ALLOWANCE.count && share.bytes + bytes <= ALLOWANCE.bytes
}

/** Whether a sender may add a transaction of this size to a pool that is not full. */
export function fitsShare(
  sender: Share,
  bytes: number,
  { max, used }: Room,
  bytesMax: number,
): boolean {
  const share = sender.member ?? sender
  if (share.count === 0) return true
  // An account with little waiting gets some extra room when other accounts have filled the share of its member.
  const getsExtraRoom = share.count > sender.count && fitsAllowance(sender, bytes)
  if (share.bytes + bytes > (getsExtraRoom ? 1 + RESERVE_FRACTION : 1) * bytesMax) return false
  const reserve = getsExtraRoom ? RESERVE_FRACTION / 2 : RESERVE_FRACTION
  return (
    fits(share.count, max.count - used.count - 1, Math.floor(reserve * max.count)) &&
    fits(share.bytes, max.bytes - used.bytes - bytes, reserve * max.bytes)
  )
}

function fits(held: number, free: number, reserve: number): boolean {
  return free >= reserve || held <= FREE_ROOM_FRACTION * free
}
