/**
 * Finds out, without a running service, whether this member's vote in the alliance may need a second person's approval.
 * @module
 */
import { existsSync } from 'node:fs'
import { doubtsAboutGuards, memberPath } from '@bcos-ts/shell/internal'
import { unlockMember } from '@bcos-ts/shell/internal/secrets'
import type { ServiceInit } from '../host.ts'
import { Settings } from '../store/settings.ts'
import { follows } from './version.ts'

/**
 * Whether the member may have an approval rule. This is also true if the settings have no rule but may be an old copy,
 * because the newest settings could have one.
 */
export async function mayHaveRule({ folder, host }: ServiceInit): Promise<boolean> {
  await unlockMember(folder)
  const { content } = new Settings(folder, existsSync(memberPath(folder, 'serviceSecret')))
  if (Object.keys(content.approvalRules).length + doubtsAboutGuards(folder).length > 0) return true
  return !follows(content.version, (await host.guardsInLog?.())?.own)
}
