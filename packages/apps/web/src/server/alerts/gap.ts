/**
 * Tells a webhook that the chain has replaced blocks whose messages it has received.
 * @module
 */
import { REPLACED_BLOCKS } from '@bcos-ts/sdk/internal'
import { type Language, replacedBlocksText } from './texts.ts'
import type { News } from './webhook.ts'

/**
 * The message that the chain has replaced blocks, if `gaps` say so. Other gaps only delay messages. `position` is that of the reader, and
 * gives each attempt the same id.
 */
export function gapNews(
  gaps: readonly (string | undefined)[],
  group: number,
  position: string,
  language: Language,
): News[] {
  if (!gaps.includes(REPLACED_BLOCKS)) return []
  const text = replacedBlocksText(language, group)
  return [{ id: `gap-${group}-${position}`, kind: 'gap', state: 'once', text, details: { group } }]
}
