import type { TrusteeChoice } from '@bcos-ts/alliance/internal'
import { writeMemberFile } from '@bcos-ts/shell/internal'
import { readSettings } from './settings.ts'

/** Tells the agent of a folder which trustee its organisation has asked for. Backups and twins get it with the settings. */
export function saveTrusteeChoice(folder: string, trustee: TrusteeChoice | undefined): void {
  const settings = { ...readSettings(folder), trustee }
  writeMemberFile(folder, 'settings', `${JSON.stringify(settings, undefined, 2)}\n`)
}
