/**
 * The prepayments that no invoice has claimed.
 * @module
 */
import { useState } from 'preact/hooks'
import { fetchService, postOf, serviceUrl } from '../../net/service.ts'
import { useChain } from '../../state/chain.ts'
import { useHasRight, useService } from '../../state/service.ts'
import { Table } from '../table.tsx'
import { Waiting } from './cause.tsx'
import { CloseButton, Dialog } from './dialog.tsx'
import { CursorPager, usePaging, UserText } from './list.tsx'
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
  const rows = items.map(({ id, terms }) => ({
    key: id,
    cells: [
      <UserText key="number" text={terms.invoiceNumber} />,
      party(terms.to),
      money(terms),
      mayPay && <ClearButton key="clear" id={id} onDone={() => setCleared([...cleared, id])} />,
    ],
  }))
  return (
    <div>
      <h3>{b('prepayments')}</h3>
      <Table
        label={b('prepayments')}
        columns={[
          { title: b('invoiceNumber') },
          { title: b('receiver') },
          { title: b('amount'), kind: 'number' },
          { title: b('clearPrepayment') },
        ]}
        rows={rows}
      />
      <CursorPager label={b('prepayments')} {...{ paging, next }} />
    </div>
  )
}

function ClearButton({ id, onDone }: { readonly id: string; readonly onDone: () => void }) {
  const { b } = useWords()
  const { groupId } = useChain()
  const [isOpen, setOpen] = useState(false)
  const [error, setError] = useState<unknown>()
  const clear = () =>
    fetchService(serviceUrl(groupId, `prepayments/${id}/clearance`), postOf(null, id)).then(
      onDone,
      setError,
    )
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        {b('clearPrepayment')}
      </button>
      {isOpen && (
        <Dialog title={b('clearPrepayment')} onClose={() => setOpen(false)}>
          <p>{b('noteClear')}</p>
          {error !== undefined && <Waiting error={error} />}
          <div class="row">
            <button type="button" class="main" onClick={() => void clear()}>
              {b('confirm')}
            </button>
            <CloseButton text={b('cancel')} />
          </div>
        </Dialog>
      )}
    </>
  )
}
