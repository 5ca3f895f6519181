/**
 * The prepayments that no invoice has claimed.
 * @module
 */
import { messageOf } from '@bcos-ts/common/internal'
import type { Operation } from '@bcos-ts/service/internal'
import { useState } from 'preact/hooks'
import { fetchService, postOf, serviceUrl } from '../../net/service.ts'
import { TaskOutcome, useTask } from '../../state/action.tsx'
import { refusalOf } from '../../state/causes.ts'
import { useChain } from '../../state/chain.ts'
import { useHasRight, useService } from '../../state/service.ts'
import { TaskButton } from '../buttons.tsx'
import { CursorPager, ItemTable } from '../table.tsx'
import { causeText } from './cause-text.ts'
import { Waiting } from './cause.tsx'
import { CloseButton, DialogButton } from './dialog.tsx'
import { usePaging, UserText } from './list.tsx'
import { useWords } from './words.ts'

const LISTED = 20

export function Prepayments() {
  const { b, money, party } = useWords()
  const paging = usePaging(LISTED)
  const [cleared, setCleared] = useState<readonly string[]>([])
  const mayPay = useHasRight('pay')
  const { value, error } = useService('prepayments', paging.query)
  if (value === undefined) return <Waiting error={error} isQuiet />
  const { next } = value
  const items = value.items.filter(({ id }) => !cleared.includes(id))
  if (items.length === 0 && next === undefined && paging.cursors.length === 0) return null
  const clearButton = ({ id }: Operation) =>
    mayPay && <ClearButton id={id} onDone={() => setCleared((before) => [...before, id])} />
  return (
    <div>
      <h3>{b('prepayments')}</h3>
      <ItemTable
        label={b('prepayments')}
        items={items}
        keyOf={({ id }) => id}
        columns={[
          [b('invoiceNumber'), ({ terms }) => <UserText text={terms.invoiceNumber} />],
          [b('receiver'), ({ terms }) => party(terms.to)],
          [b('amount'), ({ terms }) => money(terms), 'number'],
          [b('clearPrepayment'), clearButton],
        ]}
      />
      <CursorPager label={b('prepayments')} {...{ paging, next }} />
    </div>
  )
}

interface ClearProps {
  readonly id: string
  readonly onDone: () => void
}

function ClearButton(props: ClearProps) {
  const { b } = useWords()
  return <DialogButton text={b('clearPrepayment')}>{() => <Clearance {...props} />}</DialogButton>
}

function Clearance({ id, onDone }: ClearProps) {
  const words = useWords()
  const { b } = words
  const { groupId } = useChain()
  const task = useTask()
  const clear = (): Promise<void> =>
    task.run(async () => {
      try {
        await fetchService(serviceUrl(groupId, `prepayments/${id}/clearance`), postOf(null, id))
      } catch (error) {
        return { isGood: false, text: causeText(words, refusalOf(error)) ?? messageOf(error) }
      }
      onDone()
      return { isGood: true, text: '', isEvident: true }
    })
  return (
    <>
      <p>{b('noteClear')}</p>
      <TaskOutcome task={task} />
      <div class="row">
        <TaskButton task={task} text={b('confirm')} class="main" onClick={clear} />
        <CloseButton text={b('cancel')} />
      </div>
    </>
  )
}
