/**
 * Saves the rows that the page of a table shows: all that match its filter, in its order.
 * @module
 */
import { csvHead, csvLine, csvValue } from '@bcos-ts/common/internal'
import type { TableRow } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import { TaskOutcome, useTask } from '../state/action.tsx'
import { download } from '../state/download.ts'
import { useText } from '../state/language.ts'
import { readAllRows, type RowChoice, type TableSource } from '../state/table-rows.ts'
import { TaskButton } from './buttons.tsx'

/** The most rows of an export, because a browser holds the whole file in memory. */
const ROWS_MAX = 500_000

type Writer = (columns: readonly string[], rows: readonly TableRow[]) => Blob

const WRITERS: Readonly<Record<'csv' | 'json', Writer>> = {
  csv: (columns, rows) => {
    const lines = rows.map((row) => csvLine(columns.map((name) => csvValue(row[name] ?? ''))))
    return new Blob([csvHead(columns), lines.join('')], { type: 'text/csv' })
  },
  json: (columns, rows) => {
    const lines = rows.map((row) => JSON.stringify(row, [...columns]))
    return new Blob([`[\n${lines.join(',\n')}\n]\n`], { type: 'application/json' })
  },
}

export function TableExport(props: {
  readonly source: TableSource
  readonly columns: readonly string[]
  readonly choice: RowChoice
}) {
  const t = useText()
  const { source, columns, choice } = props
  const task = useTask()
  const [count, setCount] = useState(0)
  const save = (format: keyof typeof WRITERS): Promise<void> =>
    task.run(async () => {
      setCount(0)
      const rows = await readAllRows(source, choice, { countMax: ROWS_MAX, onProgress: setCount })
      if (rows === undefined) return { isGood: false, text: t('noRowList') }
      if (rows === 'tooMany') return { isGood: false, text: t('tooManyToExport', { n: ROWS_MAX }) }
      download(WRITERS[format](columns, rows), `${source.name}.${format}`)
      return { isGood: true, text: t('exportedLines', { n: rows.length }) }
    })
  return (
    <>
      <TaskButton task={task} text={t('exportCsv')} onClick={() => save('csv')} />
      <TaskButton task={task} text={t('exportExactly')} onClick={() => save('json')} />
      {task.isBusy && <span class="note">{t('exporting', { n: count })}</span>}
      <TaskOutcome task={task} />
    </>
  )
}
