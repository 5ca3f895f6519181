/**
 * The prepayments that no invoice has claimed.
 * @module
 */
import type { Operation } from '@bcos-ts/service/internal'
import { useState } from 'preact/hooks'
import { fetchService, postOf, serviceUrl } from '../../net/service.ts'
import { useChain } from '../../state/chain.ts'
import { useHasRight, useService } from '../../state/service.ts'
import { Button } from '../buttons.tsx'
import { CursorPager, ItemTable } from '../table.tsx'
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
    mayPay && <ClearButton id={id} onDone={() => setCleared([...cleared, id])} />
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

function ClearButton({ id, onDone }: { readonly id: string; readonly onDone: () => void }) {
  const { b } = useWords()
  const { groupId } = useChain()
  const [error, setError] = useState<unknown>()
  const clear = () =>
    fetchService(serviceUrl(groupId, `prepayments/${id}/clearance`), postOf(null, id)).then(
      onDone,
      setError,
    )
  return (
    <DialogButton text={b('clearPrepayment')}>
      {() => (
        <>
          <p>{b('noteClear')}</p>
          <Waiting error={error} isQuiet />
          <div class="row">
            <Button text={b('confirm')} class="main" onClick={clear} />
            <CloseButton text={b('cancel')} />
          </div>
        </>
      )}
    </DialogButton>
  )
}
