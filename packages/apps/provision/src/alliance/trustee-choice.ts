import type { TrusteeChoice } from '@bcos-ts/alliance/internal'
import { writeMemberFile } from '@bcos-ts/shell/internal'
import { readSettings } from './settings.ts'

/**
 * Saves the organisation's choice of trustee in its settings, where the agent reads it. Backups and twins thus get it
 * too.
 */
export function saveTrusteeChoice(folder: string, trustee: TrusteeChoice | undefined): void {
  const settings = { ...readSettings(folder), trustee }
  writeMemberFile(folder, 'settings', `${JSON.stringify(settings, undefined, 2)}\n`)
}
