import { Tables } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import { Button } from '../parts/buttons.tsx'
import { Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { PageLink } from '../parts/references.tsx'
import { RowDialog } from '../parts/row-dialog.tsx'
import { FilterForm, RowGrid } from '../parts/row-grid.tsx'
import { TableExport } from '../parts/table-export.tsx'
import { CursorPager, useCursors, usePages } from '../parts/table.tsx'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import { OnlyForWriters, useMayWrite } from '../state/rights.tsx'
import type { PageProps } from '../state/route.ts'
import type { ShownRow } from '../state/row-change.ts'
import { useReader } from '../state/signer.tsx'
import {
  isNumber,
  isOfKey,
  readAllRows,
  readRows,
  type RowChoice,
  type RowFilter,
  type RowOrder,
  type TableSource,
} from '../state/table-rows.ts'
import { useAnswer } from '../state/use-answer.ts'

const PAGE = 100
/** The most rows that the page sorts, because it must hold them all in memory. */
const SORTED_MAX = 100_000

/** The rows of a table, like a spreadsheet. */
export function TablePage({ args: [name = ''] }: PageProps) {
  const t = useText()
  const { client } = useChain()
  const reader = useReader()
  const table = useAnswer(
    async () => ({ found: await new Tables(client, reader).desc(name) }),
    [name],
  )
  const found = table.value?.found
  return (
    <>
      <PageTitle title={name}>
        <PageLink to={['rows', name]} text={t('rowHistory')} />
      </PageTitle>
      {table.value === undefined && <Loading error={table.error} />}
      {table.value !== undefined && found === undefined && <p class="empty">{t('noSuchTable')}</p>}
      {found !== undefined && (
        <Rows
          source={{ client, reader, name, keyField: found.keyField }}
          columns={[found.keyField, ...found.valueFields.map((field) => field.trim())]}
        />
      )}
    </>
  )
}

interface RowsProps {
  readonly source: TableSource
  readonly columns: readonly string[]
}

function Rows({ source, columns }: RowsProps) {
  const t = useText()
  const [choice, setChoice] = useState<RowChoice>({ filter: undefined, order: undefined })
  const [edited, setEdited] = useState<ShownRow | 'new'>()
  const [changes, setChanges] = useState(0)
  const onEdit = useMayWrite() ? setEdited : undefined
  const onOrder = (order?: RowOrder): void => setChoice({ ...choice, order })
  const Shown = choice.order === undefined ? StoredRows : SortedRows
  return (
    <Panel>
      <FilterForm columns={columns} onFilter={(filter) => setChoice({ ...choice, filter })} />
      <ComparisonNote filter={choice.filter} keyField={source.keyField} />
      <div class="row">
        <OnlyForWriters>
          <Button text={t('addRow')} onClick={() => setEdited('new')} />
        </OnlyForWriters>
        <TableExport {...{ source, columns, choice }} />
      </div>
      <Shown key={choice} {...{ source, columns, choice, changes, onOrder, onEdit }} />
      {edited !== undefined && (
        <RowDialog
          source={source}
          columns={columns}
          row={edited === 'new' ? undefined : edited}
          onChange={() => setChanges((before) => before + 1)}
          onClose={() => setEdited(undefined)}
        />
      )}
    </Panel>
  )
}

interface ShownProps extends RowsProps {
  readonly choice: RowChoice
  /** Counts the changes of this user, after each of which the rows are read again. */
  readonly changes: number
  readonly onOrder: (order?: RowOrder) => void
  readonly onEdit: ((row: ShownRow) => void) | undefined
}

/** Rows in the order of the node, which reads only the shown page. */
function StoredRows({ source, choice: { filter }, changes, ...grid }: ShownProps) {
  const t = useText()
  const paging = useCursors()
  const position = paging.cursor ?? ''
  const { value, error } = useAnswer(
    async () => ({ found: await readRows(source, position, { filter, count: PAGE }) }),
    [position],
    [changes],
  )
  if (value === undefined) return <Loading error={error} />
  if (value.found === undefined) return <p class="notice warning">{t('noRowList')}</p>
  const { rows, next } = value.found
  const isUnfinished = filter !== undefined && next !== null && rows.length < PAGE
  return (
    <>
      <Loading error={error} isQuiet />
      {isUnfinished && <p class="notice warning">{t('searchGoesOn')}</p>}
      {(rows.length > 0 || !isUnfinished) && (
        <RowGrid {...grid} label={source.name} rows={rows} order={undefined} />
      )}
      <CursorPager label={source.name} {...{ paging, next }} />
    </>
  )
}

/** Shows the rows sorted by a column. Sorting must first read all rows that match. */
function SortedRows({ source, choice, changes, ...grid }: ShownProps) {
  const t = useText()
  const [count, onProgress] = useState(0)
  const { value, error } = useAnswer(
    async () => ({ all: await readAllRows(source, choice, { countMax: SORTED_MAX, onProgress }) }),
    [],
    [changes],
  )
  const all = value?.all
  const { shown, pager } = usePages(source.name, typeof all === 'object' ? all : [], PAGE, true)
  if (value === undefined && error === undefined)
    return <p class="empty">{t('readingRows', { n: count })}</p>
  if (typeof all !== 'object') {
    const why = all === undefined ? t('noRowList') : t('tooManyToSort', { n: SORTED_MAX })
    return (
      <>
        {value === undefined ? <Loading error={error} /> : <p class="notice warning">{why}</p>}
        <Button text={t('unsort')} onClick={() => grid.onOrder()} />
      </>
    )
  }
  return (
    <>
      <Loading error={error} isQuiet />
      <RowGrid {...grid} label={source.name} rows={shown} order={choice.order} />
      {pager}
    </>
  )
}

function ComparisonNote(props: {
  readonly filter: RowFilter | undefined
  readonly keyField: string
}) {
  const t = useText()
  const { filter, keyField } = props
  if (filter === undefined) return null
  if (isOfKey(filter, keyField)) return <p role="status">{t('comparedAsKey')}</p>
  if (['eq', 'ne', 'has'].includes(filter.operation)) return null
  return <p role="status">{t(isNumber(filter.value) ? 'comparedAsNumbers' : 'comparedAsText')}</p>
}
