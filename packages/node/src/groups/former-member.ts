import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { GroupService } from '@bcos-ts/protocol/ports'
import type { GroupSettings } from '../config/group-settings.ts'

/**
 * Lets a group serve reads of its past after its node has left it. A file beside the settings decides that, so that an agent or an operator
 * needs no restart.
 */
export function allowFormerMemberReads<T extends GroupService>(
  group: T,
  { settingsFile }: GroupSettings,
): T {
  const servesPast = (): boolean =>
    ['former-member', `group.${group.id}.past`].some((name) =>
      existsSync(join(dirname(settingsFile), name)),
    )
  return Object.assign(group, { servesPast })
}
