import { useChain } from '../../state/chain.ts'
import { useText } from '../../state/language.ts'
import { OnlyFor } from '../../state/role.tsx'
import { linkTo } from '../../state/route.ts'
import { InboxGaps, Sentence } from '../inbox-parts.tsx'
import { Loading, Panel } from '../layout.tsx'

const LISTED = 3

/** How many items wait in the inbox, and the first of them. */
export function DecisionsPanel() {
  const t = useText()
  const { groupId, inbox: answer } = useChain()
  const { value: inbox, error } = answer
  if (inbox === undefined || error !== undefined) return <Loading error={error} isQuiet />
  const { items, unread } = inbox
  if (items.length + unread.length === 0) return <p class="note">{t('noDecisions')}</p>
  const link = linkTo(groupId, 'inbox')
  return (
    <Panel
      title={t('waitingDecisions', { n: items.length })}
      actions={<a href={link}>{t('openInbox')}</a>}
    >
      <ul class="entries decisions">
        {items.slice(0, LISTED).map((item) => (
          <li key={item.id}>
            <Sentence item={item} />
            <OnlyFor least="administrator">
              <a href={link}>{t('decide')}</a>
            </OnlyFor>
          </li>
        ))}
      </ul>
      <InboxGaps inbox={inbox} />
    </Panel>
  )
}
