import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import { ACCESS_TEXTS } from '../texts/access.ts'
import { ACTION_TEXTS } from '../texts/actions.ts'
import { ALLIANCE_TEXTS } from '../texts/alliance.ts'
import { AUDIT_TEXTS } from '../texts/audit.ts'
import { COMMON_TEXTS } from '../texts/common.ts'
import { CONTRACT_TEXTS } from '../texts/contracts.ts'
import { DOCUMENT_TEXTS } from '../texts/documents.ts'
import { FRESHNESS_TEXTS } from '../texts/freshness.ts'
import { HIDDEN_TEXTS } from '../texts/hidden.ts'
import { INBOX_TEXTS } from '../texts/inbox.ts'
import { OVERVIEW_TEXTS } from '../texts/overview.ts'
import { SENTENCE_TEXTS } from '../texts/sentences.ts'
import { VALUE_TEXTS } from '../texts/values.ts'
import { isText, readStored } from './storage.ts'
import { type Language, type TextValues, translatorOf } from './translator.ts'

const TEXTS = {
  ...COMMON_TEXTS,
  ...HIDDEN_TEXTS,
  ...ACCESS_TEXTS,
  ...ACTION_TEXTS,
  ...ALLIANCE_TEXTS,
  ...AUDIT_TEXTS,
  ...CONTRACT_TEXTS,
  ...DOCUMENT_TEXTS,
  ...FRESHNESS_TEXTS,
  ...INBOX_TEXTS,
  ...OVERVIEW_TEXTS,
  ...SENTENCE_TEXTS,
  ...VALUE_TEXTS,
}

export type { Language }
export type TextName = keyof typeof TEXTS

/** The text of a name. Words in braces are replaced by values. */
export type Translate = (name: TextName, values?: TextValues) => string

export function translator(language: Language): Translate {
  return translatorOf(TEXTS, language)
}

/** The choice of the user, or the language of the browser. */
export function firstLanguage(): Language {
  const stored = readStored('language', isText)
  if (stored === 'en' || stored === 'zh') return stored
  return navigator.language.toLowerCase().startsWith('zh') ? 'zh' : 'en'
}

export interface Wording {
  readonly language: Language
  readonly t: Translate
}

export const WordingContext = createContext<Wording>({ language: 'en', t: translator('en') })

export function useText(): Translate {
  return useContext(WordingContext).t
}

export function useLanguage(): Language {
  return useContext(WordingContext).language
}

/** Formats numbers and times in the language of the user. */
export function useFormats() {
  const { language, t } = useContext(WordingContext)
  return {
    number: (value: number | bigint, digits = 0): string =>
      new Intl.NumberFormat(language, { maximumFractionDigits: digits }).format(value),
    time: (ms: number): string =>
      new Date(ms).toLocaleString(language, {
        dateStyle: 'medium',
        timeStyle: 'medium',
        hourCycle: 'h23',
      }),
    ago: (ms: number, nowMs: number): string => {
      const seconds = Math.max(0, Math.round((nowMs - ms) / 1000))
      if (seconds < 60) return t('secondsAgo', { n: seconds })
      if (seconds < 3600) return t('minutesAgo', { n: Math.floor(seconds / 60) })
      if (seconds < 86_400) return t('hoursAgo', { n: Math.floor(seconds / 3600) })
      return new Date(ms).toLocaleDateString(language, { dateStyle: 'medium' })
    },
  }
}
