/**
 * The notes of the service about the file of a list.
 * @module
 */
import type { ListCheck } from '@bcos-ts/service/internal'
import type { Refusal } from '../../state/causes.ts'
import { type Language, translatorOf } from '../../state/translator.ts'
import { LIST_PAGE_TEXTS } from '../../texts/lists.ts'

export type ListText = keyof typeof LIST_PAGE_TEXTS

export const TRANSLATORS = {
  en: translatorOf(LIST_PAGE_TEXTS, 'en'),
  zh: translatorOf(LIST_PAGE_TEXTS, 'zh'),
}
export const ROLES = ['receiver', 'amount', 'asset', 'reference', 'serial', 'invoice'] as const

/** The sentences that say how a file was read. */
export function notesOf(layout: ListCheck['layout'], language: Language): readonly string[] {
  if (layout === undefined) return []
  const l = TRANSLATORS[language]
  const read = layout.read.map(({ header, role }) =>
    l('columnAs', { header: `"${header}"`, role: l(`role_${role}`) }),
  )
  const unread = [
    ...layout.unreadColumns.map((name) => `"${name}"`),
    ...layout.unreadLines.map((n) => l('lineNumber', { n: String(n) })),
  ]
  return [
    read.length > 0 && l('noteRead', { names: read.join(', ') }),
    unread.length > 0 && l('noteUnread', { names: unread.join(', ') }),
    layout.hasDates && l('noteDates'),
    ...layout.checkedLines.map((n) => l('noteTotal', { n: String(n) })),
  ].filter((note) => note !== false)
}

/** The sheets among which a refusal asks to choose. Its value has their names as JSON, with commas between them. */
export const sheetsIn = (refusal: Refusal | undefined): readonly string[] | undefined =>
  refusal?.reason === 'unclearSheet' ? JSON.parse(`[${refusal.values?.['sheets']}]`) : undefined
