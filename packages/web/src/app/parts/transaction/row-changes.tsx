import type { TracedRow } from '@bcos-ts/protocol/internal/ports'
import { useState } from 'preact/hooks'
import { useChain } from '../../state/chain.ts'
import { useText } from '../../state/language.ts'
import { linkTo } from '../../state/route.ts'
import { Badge } from '../layout.tsx'
import { Pager, Table } from '../table.tsx'
import { LongText } from '../values.tsx'

const PAGE = 25

/** Rows of tables before and after. Of a changed row, only the fields that differ. */
export function RowChanges({ rows }: { readonly rows: readonly TracedRow[] }) {
  const t = useText()
  const [from, setFrom] = useState(0)
  return (
    <>
      <Table
        label={t('changedRows')}
        columns={[{ title: t('tableAndKey') }, { title: t('rowBefore') }, { title: t('rowAfter') }]}
        rows={rows.slice(from, from + PAGE).map((row, index) => ({
          key: from + index,
          cells: [
            <Place key="place" row={row} />,
            <Fields key="before" shown={row.before} other={row.after} />,
            <Fields key="after" shown={row.after} other={row.before} />,
          ],
        }))}
      />
      <Pager
        label={t('changedRows')}
        hasPrevious={from > 0}
        hasNext={from + PAGE < rows.length}
        onMove={(step) => setFrom(from + step * PAGE)}
        text={t('range', {
          from: from + 1,
          to: Math.min(rows.length, from + PAGE),
          all: rows.length,
        })}
      />
    </>
  )
}

function Place({ row: { table, key, before, after } }: { readonly row: TracedRow }) {
  const t = useText()
  const { groupId } = useChain()
  const existing = after === null ? 'rowWasRemoved' : 'rowWasChanged'
  return (
    <div class="lines">
      <span>
        <a href={linkTo(groupId, 'table', table)}>
          <bdi>{table}</bdi>
        </a>{' '}
        <LongText text={key} />
      </span>
      <Badge>{t(before === null ? 'rowWasAdded' : existing)}</Badge>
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
