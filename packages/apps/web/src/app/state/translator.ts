/**
 * Fills in texts. Tests in Node.js import this module, so it must not bring the types of the browser with it.
 * @module
 */
import { withoutBidi } from '@bcos-ts/common/internal'

export type Language = 'en' | 'zh'

export type TextValues = Readonly<Record<string, string | number | bigint>>

/** The text of each name in both languages. Words in braces are replaced by values. */
export type Texts<TName extends string> = Readonly<Record<TName, readonly [en: string, zh: string]>>

/** Makes the function that translates a table of texts. Pages that load on demand bring their own table. */
export function translatorOf<TName extends string>(
  texts: Texts<TName>,
  language: Language,
): (name: TName, values?: TextValues) => string {
  const formats = new Intl.NumberFormat(language)
  return (name, values = {}) =>
    texts[name][language === 'en' ? 0 : 1].replaceAll(/\{(\w+)\}/g, (_, key: string) => {
      const value = values[key]
      return typeof value === 'string' ? withoutBidi(value) : formats.format(value ?? 0)
    })
}
