import type { ListBatch, RowStatus } from '@bcos-ts/service/internal'
import { useContext } from 'preact/hooks'
import { cancelBatch, readAllRows, readBatch, readRows } from '../net/lists.ts'
import { BatchBadge, progressOf } from '../parts/business/batches.tsx'
import { CursorPager, Gaps, usePaging } from '../parts/business/list.tsx'
import { Decision } from '../parts/business/operation-panels.tsx'
import { Orders } from '../parts/business/orders.tsx'
import { useWords } from '../parts/business/words.ts'
import { cut } from '../parts/chain-lists.tsx'
import { AuditorNotice, Badge, Facts, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { BatchButton } from '../parts/lists/batch-button.tsx'
import { PAGE_ROWS, Paged, ROW_TONES, RowsTable, Totals } from '../parts/lists/rows.tsx'
import { ListCause, useListText } from '../parts/lists/words.tsx'
import type { PageProps } from '../shell/page-props.ts'
import { useChain } from '../state/chain.ts'
import { useFormats } from '../state/language.ts'
import { ChangesContext, useHasRight } from '../state/service.ts'
import { COMMAND_USER, useSession } from '../state/session.ts'
import { useAnswer, useRepeatedAnswer } from '../state/use-answer.ts'

const REFRESH_MS = 2000
const STATUSES: readonly RowStatus[] = [
  'paid',
  'paidBefore',
  'unknown',
  'notStarted',
  'awaitingApproval',
  'noEffect',
  'cancelled',
]

interface Props {
  readonly batch: ListBatch
}

/** One batch of a list: what it orders, who has allowed it, and what has become of each row. */
export function BatchPage({ args: [id = ''] }: PageProps) {
  return (
    <Orders title={null}>
      <Batch id={id} />
    </Orders>
  )
}

function Batch({ id }: { readonly id: string }) {
  const l = useListText()
  const { groupId } = useChain()
  const changes = useContext(ChangesContext)
  const {
    value: batch,
    error,
    reload,
  } = useRepeatedAnswer(() => readBatch(groupId, id), [changes], REFRESH_MS)
  return (
    <>
      <PageTitle
        title={batch === undefined ? l('list') : l('listNamed', { name: cut(batch.name) })}
      />
      <Loading error={error} isQuiet={batch !== undefined} />
      {batch !== undefined && (
        <>
          <div class="columns">
            <ProgressPanel batch={batch} onChange={reload} />
            <OrderPanel batch={batch} />
          </div>
          {batch.outcome === 'incomplete' && progressOf(batch).all > PAGE_ROWS && (
            <UnpaidPanel batch={batch} />
          )}
          <RowsPanel batch={batch} />
        </>
      )}
    </>
  )
}

function OrderPanel({ batch }: Props) {
  const l = useListText()
  const { b, list, user } = useWords()
  const formats = useFormats()
  const { totals, file, account, requestedBy, approvedBy, endedBy, time } = batch
  return (
    <Panel title={l('ordered')}>
      <Totals totals={totals} />
      {totals.map(({ asset, notice }) => (
        <AuditorNotice key={asset} text={notice} />
      ))}
      <Facts
        facts={[
          [
            l('file'),
            <bdi key="file" class="long">
              {file}
            </bdi>,
          ],
          [b('ownAccount'), account !== 'main' && account],
          [b('requestedBy'), user(requestedBy)],
          [l('requestedAt'), formats.time(Date.parse(time))],
          [l('approvedBy'), list(approvedBy.map(user))],
          [l('endedBy'), endedBy && user(endedBy)],
        ]}
      />
    </Panel>
  )
}

function ProgressPanel({ batch, onChange }: Props & { readonly onChange: () => void }) {
  const l = useListText()
  const { b } = useWords()
  const { groupId } = useChain()
  const mayAct = useHasRight('pay')
  const user = useSession().user || COMMAND_USER
  const { id, state, outcome, counts, problem, approvalId } = batch
  const progress = progressOf(batch)
  // A second person declines instead of cancelling.
  const mayDecide = mayAct && approvalId !== undefined && user !== batch.requestedBy
  return (
    <Panel title={l('progress')} actions={<BatchBadge {...batch} />}>
      <progress aria-label={l('progress')} value={progress.paid} max={progress.all} />
      <p role="status">{b('paidRows', progress)}</p>
      <div class="list">
        {STATUSES.map(
          (status) =>
            counts[status] > 0 && (
              <Badge key={status} tone={ROW_TONES[status]}>
                {l('statusCount', { status: l(`row_${status}`), n: counts[status] })}
              </Badge>
            ),
        )}
      </div>
      {problem !== undefined && (
        <div class="notice bad">
          <ListCause text={problem.message} />
        </div>
      )}
      {outcome !== 'paid' && (
        <p class="note">
          {l(`next_${state === 'awaitingApproval' || state === 'replaced' ? state : outcome}`)}
        </p>
      )}
      {mayDecide && (
        <div class="list">
          <Decision
            {...batch}
            kind="payList"
            terms={{ batch, account: batch.account }}
            approvalId={approvalId}
          />
        </div>
      )}
      {mayAct && !mayDecide && counts.notStarted > 0 && (
        <BatchButton
          text={l('cancelRows')}
          title={l('cancelRowsOf', { name: cut(batch.name) })}
          advice="unknownCancellation"
          write={(key) => cancelBatch(groupId, id, key)}
          onDone={onChange}
        >
          <p>{l('aboutCancelling')}</p>
        </BatchButton>
      )}
    </Panel>
  )
}

function RowsPanel({ batch: { id, state, outcome } }: Props) {
  const l = useListText()
  const { groupId } = useChain()
  const paging = usePaging(PAGE_ROWS)
  const { value, error } = useRepeatedAnswer(
    () => readRows(groupId, id, paging.query),
    [paging.query.cursor, state, outcome],
    REFRESH_MS,
  )
  return (
    <Panel title={l('rows')}>
      <Loading error={error} isQuiet={value !== undefined} />
      <Gaps gaps={value?.gaps} />
      {value !== undefined && <RowsTable label={l('rows')} rows={value.items} />}
      <CursorPager label={l('rows')} paging={paging} next={value?.next} />
    </Panel>
  )
}

/** Nobody would find these rows among the pages of a long list. */
function UnpaidPanel({ batch: { id, counts } }: Props) {
  const l = useListText()
  const { groupId } = useChain()
  const { value, error } = useAnswer(() => readAllRows(groupId, id), [JSON.stringify(counts)])
  const unpaid = value?.filter(({ status }) => status !== 'paid' && status !== 'paidBefore')
  return (
    <Panel title={l('unpaidRows')}>
      <Loading error={error} isQuiet={value !== undefined} />
      {unpaid !== undefined && (
        <Paged
          label={l('unpaidRows')}
          items={unpaid}
          show={(rows) => <RowsTable label={l('unpaidRows')} rows={rows} />}
        />
      )}
    </Panel>
  )
}
