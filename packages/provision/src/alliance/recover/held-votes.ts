/**
 * Keeps a node with a restored key and without its votes from voting a second time on a block.
 *
 * A group that needs every sealer is safe, because the other sealers still know their votes. In a larger group the node
 * stays silent until it has a new key, or until the group has committed the last block on which it may have voted.
 * @module
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { votesFolder } from '@bcos-ts/chain-data'
import { LOST_VOTES_FILE, waitFor } from '@bcos-ts/chain-data/internal'
import type { Timers } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal'
import { removeFile } from '@bcos-ts/common/internal/files'
import { readNodeFiles } from '@bcos-ts/node'
import { ProbeFailedError } from '@bcos-ts/shell'
import { filesOf } from '../settings.ts'
import type { BlockOfMember } from './ask-members.ts'

/** No chain reaches this height. */
const NEVER = 999_999_999_999_999
const POLL_MS = 500
const STALLED_MINUTES = 10

/** By group, the block for which a node holds its votes. */
export type AwaitedBlocks = ReadonlyMap<number, BlockOfMember>

function dataPathOf(folder: string): string {
  const files = readNodeFiles(filesOf(folder).config)
  return resolve(files.folder, files.config.group.dataPath)
}

const votesOf = (folder: string, group: number): string =>
  votesFolder(join(dataPathOf(folder), `group${group}`), 'pbft')

/** The node does not vote in a group before it has the height in this file. */
export const holdFileOf = (folder: string, group: number): string =>
  join(votesOf(folder, group), LOST_VOTES_FILE)

export const hasVotes = (folder: string, group: number): boolean =>
  existsSync(votesOf(folder, group))

/** Call it when the stopped node has got its old key back. */
export function holdLostVotes(
  folder: string,
  { continuing }: { readonly continuing: readonly number[] },
): void {
  for (const group of continuing) if (!hasVotes(folder, group)) holdVotes(folder, group, NEVER)
}

/** The node does not vote in a group before that has this height. It reads this at its next start. */
export function holdVotes(folder: string, group: number, height: number): void {
  waitFor(votesOf(folder, group), height)
}

interface Fetching {
  readonly heightOf: (group: number) => Promise<number>
  readonly onProgress: (text: string) => void
  readonly timers?: Timers
}

/** Waits until the node has each block, or its hold is deleted. Throws `CLI_PROBE_FAILED` when blocks stop arriving, and the hold then stays. */
export async function untilHoldsEnd(
  folder: string,
  awaited: AwaitedBlocks,
  { heightOf, onProgress, timers }: Fetching,
): Promise<void> {
  for (const [group, { height, from }] of awaited) {
    const file = holdFileOf(folder, group)
    let [reached, stalledMs] = [0, 0]
    await until({ periodMs: POLL_MS, timers }, async () => {
      const now = await heightOf(group)
      stalledMs = now > reached ? 0 : stalledMs + POLL_MS
      reached = Math.max(reached, now)
      onProgress(`fetching group ${group}: block ${reached} of ${height}`)
      if (reached >= height || !existsSync(file)) return true
      if (stalledMs < STALLED_MINUTES * 60_000) return false
      throw new ProbeFailedError(
        `the member at ${from} reports block ${height} of group ${group}, but the node has stayed at block ${reached} for ${STALLED_MINUTES} minutes. It keeps fetching, and does not seal. Check its connections, and ask the other members for their heights. Only if none has a later block, delete ${file} and restart the node. Then repeat this command`,
      )
    })
  }
}

/** The groups in which the node waits for a new key. */
export function heldGroups(folder: string): readonly number[] {
  const data = dataPathOf(folder)
  const groups = (existsSync(data) ? readdirSync(data) : []).flatMap(
    (name) => /^group(\d+)$/.exec(name)?.[1] ?? [],
  )
  return groups.map(Number).filter((group) => {
    const file = holdFileOf(folder, group)
    return existsSync(file) && readFileSync(file, 'utf8').includes(String(NEVER))
  })
}

/** Call it when the stopped node has a new key, which has never voted. */
export function releaseVotes(folder: string): void {
  for (const group of heldGroups(folder)) removeFile(holdFileOf(folder, group))
}
