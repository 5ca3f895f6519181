/**
 * The causes and notes of the service about the file of a list.
 * @module
 */
import { translatedCause } from '../../state/causes.ts'
import { type Language, translatorOf } from '../../state/translator.ts'
import { LIST_CAUSES } from '../../texts/list-causes.ts'
import { zh } from '../../texts/lists-zh.ts'
import { en } from '../../texts/lists.ts'

export type ListText = keyof typeof en

export const TRANSLATORS = { en: translatorOf(en, 'en'), zh: translatorOf(zh, 'zh') }
export const ROLES = ['receiver', 'amount', 'asset', 'reference', 'serial', 'invoice'] as const

/** The items of a note: headers in quotes, which stay as they are, their roles, and lines. */
function namesText(language: Language, names: string): string {
  const l = TRANSLATORS[language]
  return names.replaceAll(
    /("[^"]*")(?: as (\w+))?|line (\d+)/g,
    (all, header: string, word?: string, line?: string) => {
      if (line !== undefined) return l('lineNumber', { n: line })
      const role = ROLES.find((one) => one === word)
      return role === undefined ? all : l('columnAs', { header, role: l(`role_${role}`) })
    },
  )
}

/** `undefined` for a cause that is not about a list. */
export const listCauseText = (text: string, language: Language): string | undefined =>
  translatedCause(text, LIST_CAUSES, language, (values) => ({
    ...values,
    names: namesText(language, values['names'] ?? ''),
    cell: values['cell']?.replaceAll('" or "', '", "') ?? '',
  }))

/** The sheets among which a refusal asks to choose. */
export function sheetsIn(message: string): readonly string[] | undefined {
  return /^name one of its sheets with --sheet: "(.*)"$/.exec(message)?.[1]?.split('", "')
}
