/**
 * What the inbox and the overview have in common.
 * @module
 */
import type { Inbox, InboxItem } from '@bcos-ts/alliance'
import { useLanguage, useText } from '../state/language.ts'
import { inboxSentence } from './inbox-sentence.ts'

export function Sentence({ item }: { readonly item: InboxItem }) {
  return <span class="sentence">{inboxSentence(item, useLanguage())}</span>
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
