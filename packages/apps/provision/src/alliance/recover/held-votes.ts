/**
 * Prevents double voting by a node that has its old key back, but has lost the record of its votes.
 * A group that needs every sealer is safe, because the other sealers still know their votes. In a larger group, the
 * node is put on hold: it does not vote until it has a new key, or until the group has committed the last block on
 * which it may have voted.
 * @module
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import {
  LOST_VOTES_FILE,
  SoleSealerFiles,
  votesFolder,
  waitFor,
} from '@bcos-ts/chain-data/internal'
import type { Timers } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal'
import { removeFile } from '@bcos-ts/common/internal/files'
import { readNodeFiles } from '@bcos-ts/node'
import { ProbeFailedError } from '@bcos-ts/shell/internal'
import { filesOf } from '../settings.ts'
import type { Membership } from './ask-members.ts'

/** A height that no chain reaches. A hold until this height lasts until the node gets a new key. */
const NEVER = 999_999_999_999_999
const POLL_MS = 500
/**
 * Give up after this long without a new block. It is longer than the node itself waits for a block that a peer only
 * claims to have.
 */
const STALLED_MINUTES = 12

function dataPathOf(folder: string): string {
  const files = readNodeFiles(filesOf(folder).config)
  return resolve(files.folder, files.config.group.dataPath)
}

const votesOf = (folder: string, group: number): string =>
  votesFolder(join(dataPathOf(folder), `group${group}`), 'pbft')

/** The file that puts the node on hold in a group: the node does not vote until it reaches the height in this file. */
const holdFileOf = (folder: string, group: number): string =>
  join(votesOf(folder, group), LOST_VOTES_FILE)

/** The files that guard a sole sealer, in the folder of a group's votes. */
export const sealerFilesOf = (folder: string, group: number): SoleSealerFiles =>
  new SoleSealerFiles(votesOf(folder, group))

export const hasVotes = (folder: string, group: number): boolean =>
  existsSync(votesOf(folder, group))

/**
 * Puts the node on hold in the groups whose votes it has lost. Call this after restoring its old key, while it is
 * stopped.
 */
export function holdLostVotes(
  folder: string,
  {
    continuing,
    sealedAlone = [],
    shared,
  }: Pick<Membership, 'continuing' | 'sealedAlone' | 'shared'>,
): void {
  for (const group of continuing) if (!hasVotes(folder, group)) holdVotes(folder, group, NEVER)
  for (const group of sealedAlone)
    if (shared.includes(group) && !hasVotes(folder, group))
      sealerFilesOf(folder, group).beginRecovery(0)
}

/**
 * Stops the node from voting in `group` until the chain has reached `height`. Takes effect at the node's next start.
 */
export function holdVotes(folder: string, group: number, height: number): void {
  waitFor(votesOf(folder, group), height)
}

interface Fetching {
  readonly heightOf: (group: number) => Promise<number>
  readonly onProgress: (text: string) => void
  readonly timers?: Timers
}

/**
 * Waits until the node, as the only sealer of these groups, has fetched the other members' blocks and may seal again.
 * Throws `CLI_PROBE_FAILED` if no blocks arrive, and the node then stays on hold.
 */
export async function untilHoldsEnd(
  folder: string,
  groups: readonly number[],
  { heightOf, onProgress, timers }: Fetching,
): Promise<void> {
  for (const group of groups) {
    const files = sealerFilesOf(folder, group)
    let [reached, stalledMs] = [0, 0]
    await until({ periodMs: POLL_MS, timers }, async () => {
      const reported = files.reportedHeight()
      if (reported === undefined) return true
      const now = await heightOf(group)
      stalledMs = now > reached ? 0 : stalledMs + POLL_MS
      reached = Math.max(reached, now)
      onProgress(
        reported > reached
          ? `fetching group ${group}: block ${reached} of ${reported}`
          : `waiting: the other members of group ${group} tell their heights`,
      )
      if (stalledMs < STALLED_MINUTES * 60_000) return false
      throw new ProbeFailedError(
        `the node has stayed at block ${reached} of group ${group} for ${STALLED_MINUTES} minutes. It does not seal before it has the blocks of another member. Check its log and its connections. Only if no member has a later block, delete ${files.recoveryFile}. Then repeat this command`,
      )
    })
  }
}

/** Lists the numbers of the groups that have a data folder on this node. */
export function storedGroups(folder: string): readonly number[] {
  const data = dataPathOf(folder)
  return (existsSync(data) ? readdirSync(data) : [])
    .flatMap((name) => /^group(\d+)$/.exec(name)?.[1] ?? [])
    .map(Number)
}

/** Lists the groups in which the node is on hold until it gets a new key. */
export function heldGroups(folder: string): readonly number[] {
  return storedGroups(folder).filter((group) => {
    const file = holdFileOf(folder, group)
    return existsSync(file) && readFileSync(file, 'utf8').includes(String(NEVER))
  })
}

/**
 * Lifts the holds that wait for a new key. Call this while the node is stopped, after giving it a key that has never
 * voted.
 */
export function releaseVotes(folder: string): void {
  for (const group of heldGroups(folder)) removeFile(holdFileOf(folder, group))
}
