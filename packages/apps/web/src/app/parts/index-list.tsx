/**
 * A list of the index with its pages, its export, and what keeps it from being complete.
 * @module
 */
import { systemTimers } from '@bcos-ts/common'
import type { PageFilter } from '@bcos-ts/protocol/ports'
import { whyOutdated } from '@bcos-ts/sdk/internal'
import {
  assertComplete,
  Audit,
  csvParts,
  GapList,
  type ReportRow,
  reportRows,
} from '@bcos-ts/sdk/internal/audit'
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { isUnknownMethod } from '../net/node-errors.ts'
import { useTask } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { download } from '../state/download.ts'
import { useDecimalsReader } from '../state/hidden-assets.ts'
import { type IndexPages, type Query, useIndexPages } from '../state/index-pages.ts'
import { useText } from '../state/language.ts'
import { ownersOf } from '../state/names.ts'
import { useRepeatedAnswer } from '../state/use-answer.ts'
import { TaskButton } from './buttons.tsx'
import { GapNotices } from './gap-notices.tsx'
import { Loading, Panel } from './layout.tsx'
import { type ItemColumn, ItemTable, Pager } from './table.tsx'

/** The most rows that one page shows. One event can have thousands of transfers. */
const ROWS_MAX = 100
const STATUS_MS = 2000
/** The most lines of an export, because a browser holds the whole file in memory. */
const EXPORT_LINES_MAX = 500_000

interface ListProps<TFilter, T> {
  readonly title: string
  readonly query: Query<TFilter, T>
  readonly filter: NoInfer<TFilter>
  readonly columns: readonly ItemColumn<NoInfer<T>>[]
  /** The name of the exported file, and the line of an item in it. */
  readonly report?: readonly [
    name: string,
    rowOf: (audit: Audit) => (item: T) => Promise<ReportRow>,
  ]
  /** Whether a list without items is left out. */
  readonly isOptional?: boolean | undefined
}

/** Only the first items of a list, with a link to all of them. `children` is shown once there are items, or surely none. */
export function PreviewPanel(props: {
  readonly title: string
  readonly link: ComponentChildren
  readonly pages: IndexPages<unknown>
  readonly children: ComponentChildren
}) {
  const { items, gaps, error, isSearching } = props.pages
  const isLoading =
    items === undefined || ((isSearching || error !== undefined) && items.length === 0)
  return (
    <Panel title={props.title} actions={props.link}>
      {/* Fees are no business, and a row says itself that its amount is hidden. */}
      <GapNotices gaps={gaps.filter(({ kind }) => kind !== 'fees' && kind !== 'hidden-amounts')} />
      {isLoading ? <Loading error={error} /> : props.children}
    </Panel>
  )
}

export function IndexList<TFilter extends PageFilter, T>(props: ListProps<TFilter, T>) {
  const t = useText()
  const { title, query, filter, columns, report, isOptional = false } = props
  const { items, gaps, error, isSearching, number, hasNext, move } = useIndexPages(query, filter)
  const hasItems = items !== undefined && items.length > 0
  const isEmpty = isSurelyEmpty({ items, gaps, number, error })
  if (isUnknownMethod(error) || (isOptional && isEmpty)) return null
  return (
    <Panel
      title={title}
      actions={report && hasItems && <ExportButton {...{ query, filter, report }} />}
    >
      {error !== undefined && <Loading error={error} isQuiet={hasItems} />}
      <GapNotices gaps={gaps} />
      {(hasItems || (!isSearching && error === undefined)) && (
        <div class="index-list">
          <ItemTable
            label={title}
            columns={columns}
            hasCards
            empty={t('nothingFound')}
            items={(items ?? []).slice(0, ROWS_MAX)}
          />
        </div>
      )}
      <Overflow items={items} />
      {isSearching && (
        <p class="empty" role="status">
          {t('searching')}
        </p>
      )}
      <Pager
        label={title}
        hasPrevious={number > 1}
        hasNext={hasNext}
        onMove={move}
        text={t('pageNumber', { n: number })}
      />
    </Panel>
  )
}

/**
 * Whether a list has no items and can lack none. Gaps about fees and hidden balances are ignored: they are no reason to show an empty list
 * on every page.
 */
function isSurelyEmpty(pages: Pick<IndexPages<unknown>, 'items' | 'gaps' | 'number' | 'error'>) {
  const { items = [], gaps, number, error } = pages
  const mayLack = gaps.some(({ kind }) => ['undone', 'calls', 'deposits'].includes(kind))
  return items.length === 0 && !mayLack && number === 1 && error === undefined
}

function Overflow({ items = [] }: { readonly items: readonly unknown[] | undefined }) {
  const count = items.length
  const t = useText()
  return count > ROWS_MAX ? <p class="note">{t('moreInExport', { n: count - ROWS_MAX })}</p> : null
}

function ExportButton<TFilter extends PageFilter, T>(
  props: Pick<Required<ListProps<TFilter, T>>, 'query' | 'filter' | 'report'>,
) {
  const t = useText()
  const chain = useChain()
  const task = useTask()
  const decimalsOf = useDecimalsReader()
  const [lines, setLines] = useState(0)
  const {
    query,
    filter,
    report: [name, rowOf],
  } = props
  const save = async () => {
    assertComplete(await chain.client.index.status())
    const owners = ownersOf(chain)
    const audit = new Audit(chain.client, (address) => owners.get(address), decimalsOf)
    const parts = []
    const gaps = new GapList()
    let count = 0
    for await (const part of csvParts(
      reportRows({ query, filter: { ...filter, order: 'oldest' }, rowOf: rowOf(audit), gaps }),
      [],
      gaps,
    )) {
      parts.push(new Blob([part.text]))
      setLines((count += part.count))
      if (count > EXPORT_LINES_MAX)
        return { isGood: false, text: t('exportTooLong', { n: EXPORT_LINES_MAX }) }
    }
    download(new Blob(parts, { type: 'text/csv' }), `${name}.csv`)
    return { isGood: true, text: t('exportedLines', { n: count }) }
  }
  return (
    <span class="list export">
      <span role="status" class={task.outcome?.isGood === false ? 'problem' : 'note'}>
        {task.isBusy ? t('exporting', { n: lines }) : task.outcome?.text}
      </span>
      <TaskButton task={task} text={t('exportCsv')} onClick={() => task.run(save)} />
    </span>
  )
}

/** Says when lists are missing or not complete. Every page with lists of the index has it once. */
export function IndexNotice({ isAboutRows = false }: { readonly isAboutRows?: boolean }) {
  const t = useText()
  const { client, hasAlliance } = useChain()
  const { value: status, error } = useRepeatedAnswer(
    () => client.index.status(),
    [client],
    STATUS_MS,
  )
  // Only the node of an alliance is checked for being out of date. Another one can be a query server, which has no peers to compare with.
  const outdated = useRepeatedAnswer(
    async () => (hasAlliance ? whyOutdated(client, systemTimers) : undefined),
    [client],
    STATUS_MS,
  ).value
  if (isUnknownMethod(error)) return <p class="notice warning">{t('noIndex')}</p>
  if (status === undefined) return null
  const { indexedBlock: n, latestBlock: all, problem, rowsFrom } = status
  if (problem !== null) return <p class="notice bad">{t('indexStopped', { n, reason: problem })}</p>
  if (all - n > 16) {
    return (
      <p class="notice warning">
        {t('indexBuilding', { n, all })}{' '}
        <progress max={all} value={n} aria-label={t('indexBuilding', { n, all })} />
      </p>
    )
  }
  if (outdated !== undefined)
    return (
      <p class="notice warning" title={outdated}>
        {t('outdated')}
      </p>
    )
  if (!isAboutRows || rowsFrom === 1) return null
  return (
    <p class="notice warning">
      {rowsFrom === null ? t('noRowHistory') : t('rowHistoryFrom', { n: rowsFrom })}
    </p>
  )
}
