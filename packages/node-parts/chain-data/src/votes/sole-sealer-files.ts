/**
 * The files through which a recovery and the operator instruct the only sealer of a group. They lie beside its votes.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { makeFolder, removeFile, replaceFile } from '@bcos-ts/common/internal/files'
import type { SoleSealerNotes } from '@bcos-ts/ledger/internal'

const EXPLANATION =
  'This node was recovered. It seals again when it has the blocks of the other members.\n'
/** The note of a take-over whose start has failed must not count for a later start. */
const TAKE_OVER_MS = 30_000

/** The notes of one group. A running node notices their changes. */
export class SoleSealerFiles implements SoleSealerNotes {
  /** It exists from a recovery until the node has the blocks of the other members. */
  readonly recoveryFile: string
  readonly #folder: string
  /** It lies outside the folder, because a recovery concludes from that folder that the node has its votes. */
  readonly #takeOverFile: string

  constructor(votesFolder: string) {
    this.#folder = votesFolder
    this.#takeOverFile = `${votesFolder}.taken-over`
    this.recoveryFile = join(votesFolder, 'blocks.awaited')
  }

  /** A repeated recovery keeps what members have reported before. */
  beginRecovery(reported: number): void {
    const height = Math.max(reported, this.reportedHeight() ?? 0)
    makeFolder(this.#folder)
    replaceFile(this.recoveryFile, `format 1 height ${height}\n${EXPLANATION}`)
  }

  reportedHeight(): number | undefined {
    if (!existsSync(this.recoveryFile)) return undefined
    try {
      return Number(/ height (\d+)/.exec(readFileSync(this.recoveryFile, 'utf8'))?.[1] ?? 0)
    } catch {
      // A file that cannot be read still holds the node.
      return 0
    }
  }

  endRecovery(): void {
    try {
      removeFile(this.recoveryFile)
    } catch {
      // The group reports a disk that refuses writes. The file then only repeats the wait at the next start.
    }
  }

  /** Another process has run on the database until now, so the data are no old copy. */
  noteTakeOver(): void {
    try {
      replaceFile(this.#takeOverFile, String(systemClock.nowMs()))
    } catch {
      // Without the note, the node only waits as after any start.
    }
  }

  claimTakeOver(): boolean {
    const file = this.#takeOverFile
    try {
      const ageMs = systemClock.nowMs() - Number(readFileSync(file, 'utf8'))
      removeFile(file)
      return Math.abs(ageMs) < TAKE_OVER_MS
    } catch {
      // An ordinary start has no such file.
      return false
    }
  }

  isAbandoned(hash: string): boolean {
    return existsSync(this.abandoningFile(hash))
  }

  abandoningFile(hash: string): string {
    return join(this.#folder, `abandon-${hash.slice(0, 16)}`)
  }
}
