import { csvHead, csvLine } from '@bcos-ts/common/internal'
import { Tables } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import { Button } from '../parts/buttons.tsx'
import { Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { PageLink } from '../parts/references.tsx'
import { RowDialog } from '../parts/row-dialog.tsx'
import { FilterForm, RowGrid } from '../parts/row-grid.tsx'
import { CursorPager, useCursors } from '../parts/table.tsx'
import { useChain } from '../state/chain.ts'
import { download } from '../state/download.ts'
import { useText } from '../state/language.ts'
import { OnlyForWriters, useMayWrite } from '../state/rights.tsx'
import type { PageProps } from '../state/route.ts'
import type { ShownRow } from '../state/row-change.ts'
import { useReader } from '../state/signer.tsx'
import { isNumber, readRows, type RowFilter, type TableSource } from '../state/table-rows.ts'
import { useAnswer } from '../state/use-answer.ts'

const PAGE = 100
const EXPORT_PAGE = 1000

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
  const [filter, setFilter] = useState<RowFilter>()
  const paging = useCursors()
  const [edited, setEdited] = useState<ShownRow | 'new'>()
  const mayChange = useMayWrite()
  const position = paging.cursor ?? ''
  const page = useAnswer(
    async () => ({ found: await readRows(source, position, { filter, count: PAGE }) }),
    [position, filter],
  )
  const found = page.value?.found
  const { next, rows } = found ?? { next: null, rows: [] }
  return (
    <Panel>
      <FilterForm
        columns={columns}
        onFilter={(chosen) => {
          setFilter(chosen)
          paging.setCursors([])
        }}
      />
      <ComparisonNote filter={filter} />
      <div class="row">
        <OnlyForWriters>
          <Button text={t('addRow')} onClick={() => setEdited('new')} />
        </OnlyForWriters>
        <ExportButton source={source} columns={columns} filter={filter} />
      </div>
      <Loading error={page.error} isQuiet={page.value !== undefined} />
      {page.value !== undefined && found === undefined && (
        <p class="notice warning">{t('noRowList')}</p>
      )}
      {found !== undefined && (
        <RowGrid
          label={source.name}
          columns={columns}
          rows={rows}
          onEdit={mayChange ? setEdited : undefined}
        />
      )}
      <CursorPager label={source.name} {...{ paging, next }} />
      {edited !== undefined && (
        <RowDialog
          source={source}
          columns={columns}
          row={edited === 'new' ? undefined : edited}
          onChange={page.reload}
          onClose={() => {
            setEdited(undefined)
            page.reload()
          }}
        />
      )}
    </Panel>
  )
}

function ComparisonNote({ filter }: { readonly filter: RowFilter | undefined }) {
  const t = useText()
  if (filter === undefined || ['eq', 'ne', 'has'].includes(filter.operation)) return null
  return <p role="status">{t(isNumber(filter.value) ? 'comparedAsNumbers' : 'comparedAsText')}</p>
}

/** Saves all matching rows, page by page. */
function ExportButton(props: {
  readonly source: TableSource
  readonly columns: readonly string[]
  readonly filter: RowFilter | undefined
}) {
  const t = useText()
  const { source, columns, filter } = props
  const [count, setCount] = useState<number>()
  const [error, setError] = useState<unknown>()
  const save = async (): Promise<void> => {
    setError(undefined)
    const pieces = [csvHead(columns)]
    let saved = 0
    for (let position: string | null = ''; position !== null;) {
      const page = await readRows(source, position, { filter, count: EXPORT_PAGE })
      const rows = page?.rows ?? []
      pieces.push(rows.map((row) => csvLine(columns.map((name) => row[name] ?? ''))).join(''))
      saved += rows.length
      setCount(saved)
      position = page?.next ?? null
    }
    download(new Blob(pieces, { type: 'text/csv' }), `${source.name}.csv`)
  }
  return (
    <>
      <Button
        text={count === undefined ? t('exportCsv') : t('exporting', { n: count })}
        disabled={count !== undefined}
        onClick={() =>
          void save()
            .catch(setError)
            .finally(() => setCount(undefined))
        }
      />
      <Loading error={error} isQuiet />
    </>
  )
}
