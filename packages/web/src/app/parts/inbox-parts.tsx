/**
 * What the inbox and the overview have in common.
 * @module
 */
import type { Inbox, InboxItem } from '@bcos-ts/alliance'
import { sentenceOf } from '@bcos-ts/alliance/internal'
import { useLanguage, useText } from '../state/language.ts'
import { PHRASES_ZH } from '../texts/inbox.ts'

/** A newer agent may use a phrase that this page cannot translate. The English sentence then shows everything. */
export function Sentence({ item: { text, phrases } }: { readonly item: InboxItem }) {
  const isChinese =
    useLanguage() === 'zh' && phrases.every(({ name }) => Object.hasOwn(PHRASES_ZH, name))
  return <span class="sentence">{isChinese ? sentenceOf(phrases, PHRASES_ZH) : text}</span>
}

/** Says why the list may be incomplete. */
export function InboxGaps({ inbox: { moreFrom, unread } }: { readonly inbox: Inbox }) {
  const t = useText()
  return (
    <>
      {moreFrom.length > 0 && <p class="note">{t('moreFrom', { names: moreFrom.join(', ') })}</p>}
      {unread.map((gap) => (
        <p key={gap.group} class="notice warning">
          {t('votesUnread', gap)}
        </p>
      ))}
    </>
  )
}
