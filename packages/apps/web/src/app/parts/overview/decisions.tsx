import { useChain } from '../../state/chain.ts'
import { useOpenOffers } from '../../state/hidden-assets.ts'
import { useText } from '../../state/language.ts'
import { OnlyFor } from '../../state/role.tsx'
import { linkTo } from '../../state/route.ts'
import { useApprovals, useHasRight } from '../../state/service.ts'
import { InboxGaps, Sentence } from '../inbox-parts.tsx'
import { Loading, Panel } from '../layout.tsx'
import { PageLink } from '../references.tsx'

const LISTED = 3

/** How many decisions wait, and the first of them: the items of the inbox, offers and approvals. */
export function DecisionsPanel() {
  const t = useText()
  const { groupId, inbox: answer } = useChain()
  const { value: inbox, error } = answer
  const [offers, approvals, mayPay] = [useOpenOffers(), useApprovals(), useHasRight('pay')]
  if (inbox === undefined || error !== undefined) return <Loading error={error} isQuiet />
  const { items, unread } = inbox
  const count = items.length + (offers ?? 0) + approvals
  if (count + unread.length === 0)
    return offers === undefined ? null : <p class="note">{t('noDecisions')}</p>
  const link = linkTo(groupId, 'inbox')
  const business = (name: 'offersWait' | 'approvalsWait', n = 0) =>
    n > 0 && (
      <li>
        <span>{t(name, { n })}</span>
        {mayPay && <PageLink to="desk" text={t('decide')} />}
      </li>
    )
  return (
    <Panel
      title={t('waitingDecisions', { n: count })}
      actions={items.length + unread.length > 0 && <a href={link}>{t('openInbox')}</a>}
    >
      <ul class="entries decisions">
        {items.slice(0, LISTED).map((item) => (
          <li key={item.id}>
            <Sentence item={item} />
            <OnlyFor least="operator">
              <a href={link}>{t('decide')}</a>
            </OnlyFor>
          </li>
        ))}
        {business('offersWait', offers)}
        {business('approvalsWait', approvals)}
      </ul>
      <InboxGaps inbox={inbox} />
    </Panel>
  )
}
