/**
 * Decides how much of the pool's capacity one sender or member may take (protocol/shares §2). A
 * transaction that the pool has accepted is never evicted to make room.
 * @module
 */
import type { Share } from './share.ts'

/**
 * The fraction of the pool's capacity that is reserved for senders with few waiting transactions.
 */
const RESERVE_FRACTION = 1 / 10
/**
 * Once the pool is full except for its reserve, a sender may add a transaction only while its
 * waiting ones take at most this fraction of the free room.
 */
const FREE_ROOM_FRACTION = 1 / 8
/**
 * A small amount of waiting transactions that is allowed despite other limits: for votes on the
 * group's administration when the pool is full, and for an account whose member organisation has
 * used up its part of the pool.
 */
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

/**
 * Whether the waiting transactions in `share`, plus one more of size `bytes`, stay within
 * `ALLOWANCE`.
 */
export function fitsAllowance(share: Amount, bytes: number): boolean {
  return share.count < ALLOWANCE.count && share.bytes + bytes <= ALLOWANCE.bytes
}

/**
 * Whether a sender may add a transaction of this size to a pool that is not full, without exceeding
 * its own or its member's part of the pool.
 */
export function fitsShare(
  sender: Share,
  bytes: number,
  { max, used }: Room,
  bytesMax: number,
): boolean {
  const share = sender.member ?? sender
  if (share.count === 0) return true
  // In a closed group, all accounts of a member have one common limit. An account with few waiting
  // transactions gets some extra room when the member's other accounts have reached that limit.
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
