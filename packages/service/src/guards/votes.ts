/**
 * Tells without a running service whether a vote of the member can need a second person.
 * @module
 */
import { existsSync } from 'node:fs'
import { doubtsAboutGuards, memberPath } from '@bcos-ts/shell/internal'
import { unlockMember } from '@bcos-ts/shell/internal/secrets'
import type { ServiceInit } from '../host.ts'
import { Settings } from '../store/settings.ts'
import { follows } from './version.ts'

/**
 * Whether the member may have an approval rule. That includes a distrusted or outdated folder, because an old copy of the settings
 * may lack the rule.
 */
export async function mayHaveRule({ folder, host }: ServiceInit): Promise<boolean> {
  await unlockMember(folder)
  const { content } = new Settings(folder, existsSync(memberPath(folder, 'serviceSecret')))
  if (Object.keys(content.approvalRules).length + doubtsAboutGuards(folder).length > 0) return true
  return !follows(content.version, (await host.guardsInLog?.())?.own)
}
