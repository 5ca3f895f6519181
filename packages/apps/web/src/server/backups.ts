/**
 * Shows operators the state of the backups, and makes one on request.
 * @module
 */
import { type Clock, messageOf } from '@bcos-ts/common/internal'
import type { DeclaredRoute, Route } from './caller.ts'
import { sendJson } from './exchange.ts'

const MINUTE_MS = 60_000
/** The time that a backup gets for its upload. As for the doctor, a backup is too old after two periods and this time. */
const UPLOAD_MS = 3_600_000

/** Where the backups of an organisation go, and how the last ones went. */
export interface BackupState {
  /** Absent for an organisation without backups. */
  readonly destination?: string | undefined
  readonly everyMinutes?: number | undefined
  /** When a backup was last complete and read back. */
  readonly lastMs?: number | undefined
  readonly problem?: string | undefined
  /** The files that are missing or damaged on the machine. */
  readonly lost?: readonly string[] | undefined
  /** The files that are in no backup. */
  readonly leftOut?: readonly string[] | undefined
}

/** The regular backups of the organisation to which the node belongs. */
export interface MemberBackups {
  readonly state: () => BackupState | Promise<BackupState>
  readonly backUpNow: () => Promise<unknown>
}

export interface BackupsAnswer extends BackupState {
  readonly isRunning: boolean
  readonly isOverdue: boolean
}

/** Removes the secrets from the URLs in a text. The address of a bucket can have a password before its host, and a signature in its query. */
export const withoutSecrets = (text: string): string =>
  text.replaceAll(/(?<=:\/\/)\S*@/g, '').replaceAll(/(:\/\/[^\s?]*)\?\S*/g, '$1')

/** The routes that show the state of the backups and start one. A backup can take longer than a request may, so the answer does not wait for it. */
export function backupRoutes(
  backups: MemberBackups | undefined,
  clock: Clock,
): readonly DeclaredRoute[] {
  let isRunning = false
  let failure: { readonly message: string; readonly ms: number } | undefined
  const show: Route = async (exchange) => {
    if (backups === undefined)
      return sendJson(exchange, 404, {
        reason: 'the console cannot read the folder of an organisation',
      })
    const state = await Promise.resolve()
      .then(backups.state)
      .catch((error: unknown): BackupState => ({ problem: messageOf(error) }))
    const { destination, lastMs = 0, everyMinutes = 0 } = state
    const problem = failure !== undefined && failure.ms > lastMs ? failure.message : state.problem
    return sendJson(exchange, 200, {
      ...state,
      destination: destination && withoutSecrets(destination),
      problem: problem && withoutSecrets(problem),
      isRunning,
      isOverdue: clock.nowMs() - lastMs > 2 * everyMinutes * MINUTE_MS + UPLOAD_MS,
    } satisfies BackupsAnswer)
  }
  const start: Route = async (exchange, caller) => {
    if (backups === undefined) return show(exchange, caller)
    await caller.note('backUp', {})
    if (!isRunning) {
      ;[isRunning, failure] = [true, undefined]
      backups
        .backUpNow()
        .catch((error: unknown) => (failure = { message: messageOf(error), ms: clock.nowMs() }))
        .finally(() => (isRunning = false))
    }
    return sendJson(exchange, 200, {})
  }
  return [
    ['GET /api/backups', 'operator', show],
    ['POST /api/backups', 'operator', start],
  ]
}
