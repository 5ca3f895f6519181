/**
 * The rows of a batch, with a search, a filter and an export.
 * @module
 */
import { csvHead, csvLine, csvText } from '@bcos-ts/common/internal'
import type { ListBatch, ListRow, Page, RowStatus } from '@bcos-ts/service/internal'
import { useMemo, useState } from 'preact/hooks'
import { readAllRows } from '../../net/lists.ts'
import { groupedAmount } from '../../state/amounts.ts'
import { useChain } from '../../state/chain.ts'
import { download } from '../../state/download.ts'
import { type Translate, useText } from '../../state/language.ts'
import { type Answer, useRepeatedAnswer } from '../../state/use-answer.ts'
import { progressOf } from '../business/batches.tsx'
import { causeText } from '../business/cause-text.ts'
import { Waiting } from '../business/cause.tsx'
import { Gaps } from '../business/list.tsx'
import { useWords, type Words } from '../business/words.ts'
import { Button } from '../buttons.tsx'
import { InputField, optionsOf, SelectField } from '../form.tsx'
import { Panel } from '../layout.tsx'
import { TRANSLATORS } from './causes.ts'
import { PAGE_ROWS, Paged, RowsTable } from './rows.tsx'
import { useListText } from './words.tsx'

const REFRESH_MS = 2000
/** The time that each row of a batch adds to the pause between two readings of the rows. */
const ROW_MS = 1

export const STATUSES: readonly RowStatus[] = [
  'paid',
  'paidBefore',
  'unknown',
  'notStarted',
  'awaitingApproval',
  'noEffect',
  'cancelled',
]

const isPaid = ({ status }: ListRow): boolean => status === 'paid' || status === 'paidBefore'

/** All rows of a batch. They are read again while they can change, and those of a long list less often. */
export function useBatchRows(batch: ListBatch): Answer<Page<ListRow>> {
  const { id, state, outcome, counts } = batch
  const { groupId } = useChain()
  const isRunning = state === 'running' || counts.unknown + counts.awaitingApproval > 0
  const kept = useMemo<{ rows?: Page<ListRow> }>(() => ({}), [state, outcome, isRunning])
  const read = async (): Promise<Page<ListRow>> =>
    (!isRunning && kept.rows) || (kept.rows = await readAllRows(groupId, id))
  return useRepeatedAnswer(read, [id], REFRESH_MS + progressOf(batch).all * ROW_MS, [kept])
}

function csvOf(t: Translate, words: Words, rows: readonly ListRow[]): string {
  const [{ b }, l] = [words, TRANSLATORS[words.language]]
  const causeOf = ({ problem }: ListRow): string | undefined => problem && causeText(words, problem)
  const columns: readonly (readonly [string, (row: ListRow) => string | undefined])[] = [
    [l('line'), (row) => String(row.line)],
    [l('serial'), (row) => csvText(row.serial?.toUpperCase())],
    [b('receiver'), (row) => row.owner ?? row.to],
    [b('amount'), (row) => row.amount],
    [b('asset'), (row) => row.asset],
    [b('reference'), (row) => csvText(row.reference)],
    [b('invoiceNumber'), (row) => csvText(row.invoiceNumber)],
    [t('state'), (row) => l(`row_${row.status}`)],
    [l('reason'), causeOf],
    [t('time'), (row) => row.time],
    [t('transaction'), (row) => row.transaction],
  ]
  const lines = rows.map((row) => csvLine(columns.map(([, cellOf]) => cellOf(row) ?? '')))
  return csvHead(columns.map(([title]) => title)) + lines.join('')
}

const folded = (text: string): string => text.normalize('NFKC').toLowerCase().trim()

function textOf({ exactParty }: Words, row: ListRow): string {
  const { to, owner, amount, reference, invoiceNumber, serial } = row
  const amounts = [amount, groupedAmount(amount)]
  return folded(
    [exactParty(to), exactParty(owner), ...amounts, reference, invoiceNumber, serial].join('\n'),
  )
}

export function BatchRowsPanel(props: {
  readonly batch: ListBatch
  readonly answer: Answer<Page<ListRow>>
}) {
  const { batch, answer } = props
  const [t, l, words] = [useText(), useListText(), useWords()]
  const [search, setSearch] = useState('')
  const [chosen, setChosen] = useState<string>()
  // A long, incomplete batch shows its unpaid rows first. Nobody would find them among the pages of all rows.
  const isLongAndIncomplete = batch.outcome === 'incomplete' && progressOf(batch).all > PAGE_ROWS
  const filter = chosen ?? (isLongAndIncomplete ? 'unpaid' : 'all')
  const rows = answer.value?.items.filter(
    (row) =>
      (filter === 'all' || filter === row.status || (filter === 'unpaid' && !isPaid(row))) &&
      (search === '' || textOf(words, row).includes(search)),
  )
  const statuses = STATUSES.filter((one) => batch.counts[one] > 0 || one === filter)
  const save = (): void =>
    download(
      new Blob([csvOf(t, words, rows ?? [])], { type: 'text/csv' }),
      `${batch.name.replaceAll(/[^\p{L}\d-]/gu, '_')}-${l('results')}.csv`,
    )
  const saveButton = (
    <Button
      text={l('saveRows', { n: rows?.length ?? 0 })}
      disabled={!rows?.length}
      onClick={save}
    />
  )
  return (
    <Panel title={l('rows')} actions={saveButton}>
      <div class="row">
        <InputField
          label={t('search')}
          type="search"
          onInput={({ currentTarget }) => setSearch(folded(currentTarget.value))}
        />
        <SelectField
          label={t('state')}
          value={filter}
          onChange={({ currentTarget }) => setChosen(currentTarget.value)}
        >
          <option value="all">{l('allRows')}</option>
          <option value="unpaid">{l('unpaidRows')}</option>
          {optionsOf(statuses, (one) => l(`row_${one}`))}
        </SelectField>
      </div>
      <Waiting error={answer.error} isQuiet={rows !== undefined} />
      <Gaps gaps={answer.value?.gaps} />
      {rows !== undefined && (
        <Paged
          key={`${filter} ${search}`}
          label={l('rows')}
          items={rows}
          show={(shown) => <RowsTable label={l('rows')} rows={shown} />}
        />
      )}
    </Panel>
  )
}
