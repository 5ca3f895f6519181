/**
 * Why a file could repeat or lose a payment, and the choices of the user. None of them is recommended.
 * @module
 */
import type {
  EarlierPayment,
  ListCheck,
  ListDoubt,
  ListRow,
  ListStop,
} from '@bcos-ts/service/internal'
import { useFormats } from '../../state/language.ts'
import { UserText } from '../business/list.tsx'
import { useWords } from '../business/words.ts'
import { Button } from '../buttons.tsx'
import { Panel } from '../layout.tsx'
import { ItemTable } from '../table.tsx'
import { useListText } from './words.tsx'

/**
 * The user's choice for a file whose check has stopped: `continue` or `batch`, with which the file is checked again. It replaces a batch
 * name that the user has typed.
 */
export type StopChoice = Pick<ListStop, 'continue' | 'batch'>

function Payment({ to, amount, asset, reference }: EarlierPayment | ListRow) {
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

function Doubts({ doubts, rows }: Pick<ListStop, 'doubts'> & Pick<ListCheck, 'rows'>) {
  const l = useListText()
  const { b } = useWords()
  const formats = useFormats()
  const originOf = ({ list }: EarlierPayment): string => {
    if (list === undefined) return l('singlePayment')
    return list === '' ? l('formerList') : b('fromList', { name: list })
  }
  const ownPayment = ({ line }: ListDoubt) => {
    const row = rows.find((one) => one.line === line)
    return row === undefined ? '–' : <Payment {...row} />
  }
  const earlierPayment = ({ payment }: ListDoubt) => (
    <>
      <Payment {...payment} />
      <p class="details">
        <span>{formats.time(Date.parse(payment.time))}</span>
        <bdi>{originOf(payment)}</bdi>
      </p>
    </>
  )
  return (
    <ItemTable
      label={l('doubts')}
      items={doubts}
      columns={[
        [l('line'), ({ line }) => line ?? '–', 'number'],
        [l('inThisFile'), ownPayment],
        [l('earlierPayment'), earlierPayment],
        [l('likeness'), ({ kind }) => l(`doubt_${kind}`)],
      ]}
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
        <Button
          text={l(`choose_${meaning}`)}
          onClick={() => onChoose({ batch: undefined, [parameter]: value })}
        />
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
