/**
 * What the service of an issuer tells the doctor and the metrics about its links. Every user of the machine can read the file,
 * so it has no amount and no party.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { memberPath, writeMemberFile } from './member-folder.ts'

/** What `recover` and `restore` say about links. */
export const LINK_ADVICE: string =
  'Unless another node has the blocks after the backup, a transfer since then can lose its order or its delivery. The service of the issuer compares both groups and then stops the link. Repeat no transfer before "bcos-ts transfers" or "bcos-ts doctor" at the issuer has shown whether one is affected.'

/** Whether the member has the account with which an issuer carries transfers. */
export function hasLinkAccount(folder: string): boolean {
  return existsSync(join(memberPath(folder, 'serviceAccounts'), 'transfers.pem'))
}

/** Something that needs a person, on the link from `group` to `otherGroup`. */
export interface LinkAlarm {
  /** `lostOrder` and `lostDelivery` say which half of a transfer the other group has lost. */
  readonly kind: 'overdue' | 'lowStock' | 'lostOrder' | 'lostDelivery'
  readonly group: string
  readonly otherGroup: string
  readonly asset: string
  /** The id of the transfer, or of the oldest of `count` overdue ones. */
  readonly transfer?: string
  readonly count?: number
}

/** Returns false if the disk refuses the file. */
export function writeLinkAlarms(folder: string, alarms: readonly LinkAlarm[]): boolean {
  try {
    writeMemberFile(folder, 'linkAlarms', `${JSON.stringify(alarms)}\n`)
    return true
  } catch {
    return false
  }
}

/** A member without links has no file. */
export function readLinkAlarms(folder: string): readonly LinkAlarm[] {
  try {
    return [...JSON.parse(readFileSync(memberPath(folder, 'linkAlarms'), 'utf8'))]
  } catch {
    return []
  }
}
