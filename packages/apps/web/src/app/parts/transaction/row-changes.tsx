import type { TracedRow } from '@bcos-ts/protocol/internal/ports'
import { useText } from '../../state/language.ts'
import { Badge } from '../layout.tsx'
import { PageLink } from '../references.tsx'
import { ItemTable, usePages } from '../table.tsx'
import { LongText } from '../values.tsx'

const PAGE = 25

/** Rows of tables before and after. Of a changed row, only the fields that differ. */
export function RowChanges({ rows }: { readonly rows: readonly TracedRow[] }) {
  const t = useText()
  const { shown, first, pager } = usePages(t('changedRows'), rows, PAGE)
  return (
    <>
      <ItemTable
        label={t('changedRows')}
        items={shown}
        keyOf={(_, index) => first + index}
        columns={[
          [t('tableAndKey'), (row) => <Place row={row} />],
          [t('rowBefore'), (row) => <Fields shown={row.before} other={row.after} />],
          [t('rowAfter'), (row) => <Fields shown={row.after} other={row.before} />],
        ]}
      />
      {pager}
    </>
  )
}

/** What has happened to a row. */
export function changeOf({ before, after }: Readonly<Record<'before' | 'after', object | null>>) {
  if (before === null) return 'rowWasAdded'
  return after === null ? 'rowWasRemoved' : 'rowWasChanged'
}

function Place({ row }: { readonly row: TracedRow }) {
  const t = useText()
  const { table, key } = row
  return (
    <div class="lines">
      <span>
        <PageLink to={['table', table]} text={table} /> <LongText text={key} />
      </span>
      <Badge>{t(changeOf(row))}</Badge>
    </div>
  )
}

function Fields({ shown, other }: Readonly<Record<'shown' | 'other', TracedRow['before']>>) {
  const fields = Object.entries(shown ?? {}).filter(([name, value]) => other?.[name] !== value)
  if (fields.length === 0) return <>—</>
  return (
    <div class="lines">
      {fields.map(([name, value]) => (
        <span key={name}>
          <bdi class="note">{name}: </bdi>
          <LongText text={value} />
        </span>
      ))}
    </div>
  )
}
