/**
 * How long the votes of committees and of closed groups count (protocol/closed-groups §4): seven days of block time with the extension
 * `safe_rules_2`, and otherwise a number of blocks.
 * @module
 */
import { EXTENSION_KEYS } from '@bcos-ts/protocol/internal'
import { TIMED_VOTES_KEY, VOTE_LIFETIME_MS } from '@bcos-ts/protocol/internal/groups'
import type { NativeContext, StateTables } from '@bcos-ts/protocol/internal/ports'
import { readValue, writeValue } from './closed-group/stored.ts'
import { committedConfig } from './contracts/system-config.ts'
import { hasSafeRules2 } from './safe-rules.ts'

/** Without `safe_rules_2`, a vote ends after this many blocks. */
export const VOTE_LIFETIME_BLOCKS = 10_000

type Timed = Pick<NativeContext, 'timestamp'>

/** The last time at which a vote of this block counts, in ms since 1970. */
export function endOfNewVote({ timestamp = 0n }: Timed): number {
  return Number(timestamp) + VOTE_LIFETIME_MS
}

/** Whether a vote with this end still counts. A read-only call has the time of the latest block. */
export function isInTime({ timestamp = 0n }: Timed, endMs: number): boolean {
  return Number(timestamp) <= endMs
}

/** The block in which a group has adopted `safe_rules_2`. Earlier votes have a block instead of a time. */
export interface Adoption {
  readonly block: number
  /** The end of all votes that were open in that block. */
  readonly endMs: number
}

/** `undefined` for a group that has the extension since its genesis, or not at all. */
export function adoptionOf(tables: StateTables): Adoption | undefined {
  const row = committedConfig(tables, TIMED_VOTES_KEY)
  return row && { block: row.enableNumber, endMs: Number(row.value) + VOTE_LIFETIME_MS }
}

/** Stores the time of this block if the block switches `safe_rules_2` on. */
export function noteAdoption({ tables, timestamp = 0n }: NativeContext): void {
  if (hasSafeRules2(tables) || readValue(tables, EXTENSION_KEYS.safe_rules_2) === '') return
  writeValue(tables, TIMED_VOTES_KEY, String(timestamp))
}
