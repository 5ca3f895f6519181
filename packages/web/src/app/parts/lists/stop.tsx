/**
 * Why a file could repeat or lose a payment, and the choices of the user. None of them is recommended.
 * @module
 */
import type { EarlierPayment, ListDoubt, ListRow, ListStop } from '@bcos-ts/service/internal'
import { useFormats } from '../../state/language.ts'
import { UserText } from '../business/list.tsx'
import { useWords } from '../business/words.ts'
import { Panel } from '../layout.tsx'
import { Table } from '../table.tsx'
import { useListText } from './words.tsx'

/** One of the two parameters with which a stopped file is checked again. It replaces a name that the user has typed. */
export type StopChoice = Pick<ListStop, 'continue' | 'batch'>

function Payment({
  to,
  amount,
  asset,
  reference,
}: Pick<ListRow, 'to' | 'amount' | 'asset' | 'reference'>) {
  const l = useListText()
  const { exactParty, money } = useWords()
  if (to === '') return <p>{l('unreadablePayment')}</p>
  return (
    <p class="long">
      {l('moneyTo', { money: money({ amount, asset }), to: exactParty(to) })}
      {reference !== undefined && (
        <>
          {' '}
          · <UserText text={reference} />
        </>
      )}
    </p>
  )
}

function Doubts({
  doubts,
  rows,
}: {
  readonly doubts: readonly ListDoubt[]
  readonly rows: readonly ListRow[]
}) {
  const l = useListText()
  const { b } = useWords()
  const formats = useFormats()
  const originOf = ({ list }: EarlierPayment): string => {
    if (list === undefined) return l('singlePayment')
    return list === '' ? l('formerList') : b('fromList', { name: list })
  }
  const cellsOf = ({ kind, line, payment }: ListDoubt) => {
    const row = rows.find((one) => one.line === line)
    return [
      line ?? '–',
      row === undefined ? '–' : <Payment {...row} />,
      <>
        <Payment {...payment} />
        <p class="details">
          <span>{formats.time(Date.parse(payment.time))}</span>
          <bdi>{originOf(payment)}</bdi>
        </p>
      </>,
      l(`doubt_${kind}`),
    ]
  }
  return (
    <Table
      label={l('doubts')}
      columns={[
        { title: l('line'), kind: 'number' },
        { title: l('inThisFile') },
        { title: l('earlierPayment') },
        { title: l('likeness') },
      ]}
      rows={doubts.map((doubt, key) => ({ key, cells: cellsOf(doubt) }))}
    />
  )
}

export function StopPanel(props: {
  readonly stop: ListStop
  readonly rows: readonly ListRow[]
  readonly onChoose: (choice: StopChoice) => void
}) {
  const l = useListText()
  const { stop, rows, onChoose } = props
  const { reason, doubts, doubtCount } = stop
  const choice = (parameter: keyof StopChoice) => {
    const value = stop[parameter]
    if (value === undefined) return null
    const meaning = reason === 'paidElsewhere' ? 'newDebts' : parameter
    return (
      <div>
        <button type="button" onClick={() => onChoose({ batch: undefined, [parameter]: value })}>
          {l(`choose_${meaning}`)}
        </button>
        <p class="note">{l(`meaning_${meaning}`, { name: value })}</p>
      </div>
    )
  }
  return (
    <Panel title={l(`stop_${reason}`)}>
      <p class="notice warning">{l(`advice_${reason}`)}</p>
      <Doubts {...{ doubts, rows }} />
      {doubtCount > doubts.length && <p>{l('moreDoubts', { n: doubtCount - doubts.length })}</p>}
      {doubts.some(({ kind }) => kind === 'serial') && <p>{l('advice_serial')}</p>}
      <div class="choices">
        {choice('continue')}
        {choice('batch')}
      </div>
    </Panel>
  )
}
