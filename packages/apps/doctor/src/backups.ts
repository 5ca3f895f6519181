/**
 * Checks the backups of an organisation, from what its agent has noted.
 * @module
 */
import { execFile } from 'node:child_process'
import { statSync } from 'node:fs'
import { promisify } from 'node:util'
import { isBucketAddress } from '@bcos-ts/chain-data/internal'
import type { Clock } from '@bcos-ts/common'
import { isOrganisation, readSettings } from '@bcos-ts/provision/internal/organisation'
import {
  type BackupSettings,
  type BackupStatus,
  readBackupSettings,
  readBackupStatus,
} from '@bcos-ts/recovery/internal'
import { failed, type Finding, ok, warning } from './finding.ts'
import { say } from './messages.ts'

const MINUTE_MS = 60_000
/** A backup is too old after two periods and this time for its upload. */
const UPLOAD_MS = 3_600_000
const MOUNT_MS = 20_000
const CHECK = say('backupsCheck')

/**
 * The first finding is `ok` only if a recent complete backup was read back. Further ones name its weaknesses.
 * There are none for a further node, and for a folder that is no organisation.
 */
export async function checkBackups(folder: string, clock: Clock): Promise<readonly Finding[]> {
  try {
    if (!isOrganisation(folder) || readSettings(folder).furtherNodeOf !== undefined) return []
    const settings = readBackupSettings(folder)
    if (settings === undefined)
      return [warning(CHECK, say('backupsNone'), say('backupsNoneRemedy', { folder }))]
    const status = readBackupStatus(folder)
    return [
      checkAge(folder, settings, status, clock.nowMs()),
      ...(await checkPlace(folder, settings)),
      ...checkKeys(folder, status),
      ...checkGroups(status),
      ...checkErasures(status),
    ]
  } catch (error) {
    return [failed(CHECK, error)]
  }
}

function checkErasures({ unerased = [] }: BackupStatus): readonly Finding[] {
  if (unerased.length === 0) return []
  return [warning(say('backupPlaceCheck'), say('backupsUnerased'), say('backupsUnerasedRemedy'))]
}

function checkAge(
  folder: string,
  { everyMinutes, file }: BackupSettings,
  { keys, data }: BackupStatus,
  nowMs: number,
): Finding {
  const remedy = say('backupsRemedy', { folder })
  const problem = keys?.problem ?? data?.problem
  if (problem !== undefined) {
    const { code, message: reason } = problem
    return warning(
      CHECK,
      code === 'RECOVERY_DAMAGED'
        ? say('backupsNotReadBack', { reason })
        : say('backupsFail', { reason }),
      remedy,
    )
  }
  if (data?.doneMs === undefined) return warning(CHECK, say('backupsNotYet'), remedy)
  const ageMs = Math.abs(nowMs - data.doneMs)
  const minutes = Math.round(ageMs / MINUTE_MS)
  return ageMs > 2 * everyMinutes * MINUTE_MS + UPLOAD_MS
    ? warning(CHECK, say('backupsOld', { minutes }), remedy)
    : ok(CHECK, say('backupsRecent', { minutes, place: file.destination }))
}

async function checkPlace(
  folder: string,
  { file: { destination: place } }: BackupSettings,
): Promise<readonly Finding[]> {
  if (isBucketAddress(place) || (await diskOf(place)) !== String(statSync(folder).dev)) return []
  return [
    warning(
      say('backupPlaceCheck'),
      say('backupsSameDisk', { place }),
      say('backupsSameDiskRemedy', { folder }),
    ),
  ]
}

function checkGroups({ elsewhere = [] }: BackupStatus): readonly Finding[] {
  if (elsewhere.length === 0) return []
  // Other members have their blocks and documents, so this is no warning.
  return [ok(say('backupGroupsCheck'), say('backupsElsewhere', { groups: elsewhere.join(', ') }))]
}

/** Another process asks, because a mount may hang. The agent reports a destination that cannot be reached. */
function diskOf(path: string): Promise<string> {
  const words = ['--print', 'String(fs.statSync(process.argv[1]).dev)', '--', path]
  const options = { encoding: 'utf8', timeout: MOUNT_MS, killSignal: 'SIGKILL' } as const
  return promisify(execFile)(process.execPath, words, options).then(
    ({ stdout }) => stdout.trim(),
    () => '',
  )
}

function checkKeys(
  folder: string,
  { lost = [], leftOut = [], inHardware = [] }: BackupStatus,
): readonly Finding[] {
  const check = say('backupKeysCheck')
  const findings: Finding[] = []
  if (lost.length > 0)
    findings.push(
      warning(
        check,
        say('backupsLost', { files: lost.join(', ') }),
        say('backupsLostRemedy', { folder }),
      ),
    )
  if (leftOut.length > 0)
    findings.push(
      warning(
        check,
        say('backupsLeftOut', { files: leftOut.join(', ') }),
        say('backupsLeftOutRemedy'),
      ),
    )
  // An HSM is the safer place for a key, so this is no warning.
  if (inHardware.length > 0)
    findings.push(ok(check, say('backupsInHardware', { files: inHardware.join(', ') })))
  return findings
}
