import type { InboxItem, InboxOutcome } from '@bcos-ts/alliance'
import { hasReason } from '@bcos-ts/common/internal'
import { useEffect, useState } from 'preact/hooks'
import { alliance } from '../net/alliance.ts'
import { Button } from '../parts/buttons.tsx'
import { Form, InputField } from '../parts/form.tsx'
import { InboxGaps, Sentence } from '../parts/inbox-parts.tsx'
import { Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { OutcomeText, type Task, useTask } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { type Translate, useText } from '../state/language.ts'
import { OnlyFor } from '../state/role.tsx'

/** How long the buttons of an item stay inactive after it has appeared or moved. */
const SETTLE_MS = 1000

/** Everything that waits for a decision of this organisation, in all its groups. */
export function InboxPage() {
  const t = useText()
  return (
    <>
      <PageTitle title={t('inbox')} />
      <InboxPanel />
    </>
  )
}

export function InboxPanel() {
  const t = useText()
  const { value: inbox, error } = useChain().inbox
  const task = useTask()
  return (
    <>
      <Loading error={error} isQuiet={inbox !== undefined} />
      <OutcomeText action={task} />
      {inbox !== undefined && (
        <Panel title={t('needsDecision')}>
          {inbox.items.length + inbox.unread.length === 0 && (
            <p class="empty">{t('noDecisions')}</p>
          )}
          {inbox.items.map((item, position) => (
            <div key={item.id} class="decision" role="group" aria-labelledby={`item-${item.id}`}>
              <p id={`item-${item.id}`}>
                <Sentence item={item} />
              </p>
              <OnlyFor least="operator">
                <AnswerForm {...{ item, task, position }} />
              </OnlyFor>
            </div>
          ))}
          <InboxGaps inbox={inbox} />
        </Panel>
      )}
    </>
  )
}

/**
 * The form that approves or declines an item of the inbox. It never shows a request's verification phrase: the administrator types what the
 * candidate reads out.
 */
function AnswerForm(props: {
  readonly item: InboxItem
  readonly task: Task
  readonly position: number
}) {
  const { item, task, position } = props
  const isLocked = !useIsSettled(position) || task.isBusy
  const t = useText()
  const { inbox, allianceView } = useChain()
  const { id, kind, name = '', isWithdrawn = false } = item
  const needsWords = kind === 'request' && !isWithdrawn
  const answer = (isApproved: boolean, words = ''): Promise<void> =>
    task.run(async () => {
      try {
        const outcome = await alliance.decide({ id, isApproved, words })
        return kind === 'trustee' && outcome.status === 'counted'
          ? { isGood: false, text: t('outcomeNeedsFile') }
          : { isGood: true, text: outcomeText(outcome, t) }
      } catch (error) {
        throw hasReason(error, 'wrongWords') ? new Error(t('wordsDiffer', { name })) : error
      } finally {
        inbox.reload()
        allianceView.reload()
      }
    })
  return (
    <>
      {needsWords && <p class="note">{t('compareWords')}</p>}
      <Form class="row" onSend={({ text }) => answer(true, text('words'))}>
        {needsWords && (
          <InputField label={t('words')} name="words" size={28} required autoCapitalize="none" />
        )}
        {!isWithdrawn && (
          <Button
            text={t(kind === 'group' ? 'accept' : 'approve')}
            class="main"
            disabled={isLocked}
          />
        )}
        <Button text={t('decline')} disabled={isLocked} onClick={() => answer(false)} />
      </Form>
    </>
  )
}

/**
 * Whether an item has kept its position for `SETTLE_MS`. Without that wait, a member could put another proposal under the pointer just
 * before a click.
 */
function useIsSettled(position: number): boolean {
  const [settled, setSettled] = useState<number>()
  useEffect(() => {
    const timer = setTimeout(() => setSettled(position), SETTLE_MS)
    return () => clearTimeout(timer)
  }, [position])
  return settled === position
}

const OUTCOMES = {
  counted: 'outcomeCounted',
  agreed: 'outcomeAgreed',
  decided: 'outcomeDecided',
  declined: 'outcomeDeclined',
} as const

function outcomeText({ status, votes, votesNeeded }: InboxOutcome, t: Translate): string {
  return t(OUTCOMES[status], { n: votes, needed: votesNeeded })
}
