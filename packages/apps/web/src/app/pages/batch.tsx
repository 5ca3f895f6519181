import type { ListBatch, ListRow, RowStatus } from '@bcos-ts/service/internal'
import { useContext } from 'preact/hooks'
import { cancelBatch, readBatch } from '../net/lists.ts'
import { BatchBadge, progressOf } from '../parts/business/batches.tsx'
import { AuditorNotice, Cause, Waiting } from '../parts/business/cause.tsx'
import { UserText } from '../parts/business/list.tsx'
import { Decision } from '../parts/business/operation-panels.tsx'
import { Orders } from '../parts/business/orders.tsx'
import { useWords } from '../parts/business/words.ts'
import { cut } from '../parts/chain-lists.tsx'
import { Badge, Facts, PageTitle, Panel } from '../parts/layout.tsx'
import { BatchButton } from '../parts/lists/batch-button.tsx'
import { BatchRowsPanel, STATUSES, useBatchRows } from '../parts/lists/batch-rows.tsx'
import { ROW_TONES, Totals } from '../parts/lists/rows.tsx'
import { useListText } from '../parts/lists/words.tsx'
import { sumsBy } from '../state/amounts.ts'
import { useChain } from '../state/chain.ts'
import { useFormats, useText } from '../state/language.ts'
import type { PageProps } from '../state/route.ts'
import { ChangesContext, useHasRight } from '../state/service.ts'
import { COMMAND_USER, useSession } from '../state/session.ts'
import { useRepeatedAnswer } from '../state/use-answer.ts'

const REFRESH_MS = 2000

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
  } = useRepeatedAnswer(() => readBatch(groupId, id), [id], REFRESH_MS, [changes])
  return (
    <>
      <PageTitle
        title={batch === undefined ? l('list') : l('listNamed', { name: cut(batch.name) })}
      />
      <Waiting error={error} isQuiet={batch !== undefined} />
      {batch !== undefined && <Panels batch={batch} onChange={reload} />}
    </>
  )
}

function Panels({ batch, onChange }: Props & { readonly onChange: () => void }) {
  const answer = useBatchRows(batch)
  const rows = answer.value?.items
  const isChanging = batch.state === 'running' || batch.counts.unknown > 0 || answer.isLoading
  // Rows that lag behind the batch's counts are not summed up: the rows are read less often, and a sum must not contradict the counts.
  const isBehind = isChanging && rows !== undefined && !haveCounts(rows, batch)
  return (
    <>
      <div class="columns">
        <ProgressPanel {...{ batch, onChange }} rows={isBehind ? 'behind' : rows} />
        <OrderPanel batch={batch} />
      </div>
      <BatchRowsPanel {...{ batch, answer }} />
    </>
  )
}

const haveCounts = (rows: readonly ListRow[], { counts }: ListBatch): boolean =>
  STATUSES.every((status) => rows.filter((row) => row.status === status).length === counts[status])

function Sums({ rows }: { readonly rows: readonly ListRow[] }) {
  const l = useListText()
  const { b, list, money } = useWords()
  const sumOf = (...statuses: readonly RowStatus[]): string => {
    const counted = rows.filter(({ status }) => statuses.includes(status))
    const sums = sumsBy(counted, ({ asset }) => asset)
    return list(sums.map(({ first: { asset }, amount }) => money({ amount, asset })))
  }
  return (
    <Facts
      facts={[
        [l('sumPaid'), sumOf('paid') || b('nothing')],
        [l('sumPaidBefore'), sumOf('paidBefore')],
        [l('sumUnpaid'), sumOf('notStarted', 'awaitingApproval', 'noEffect', 'cancelled')],
      ]}
    />
  )
}

function OrderPanel({ batch }: Props) {
  const [t, l] = [useText(), useListText()]
  const { b, list, user } = useWords()
  const formats = useFormats()
  const { totals, file, account, requestedBy, approvedBy, endedBy, time } = batch
  return (
    <Panel title={l('ordered')}>
      <Totals totals={totals} />
      {totals.map(({ asset, notice, noticeCause }) => (
        <AuditorNotice key={asset} text={notice} cause={noticeCause} />
      ))}
      <Facts
        facts={[
          [t('file'), <UserText text={file} />],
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

function ProgressPanel({
  batch,
  rows,
  onChange,
}: Props & {
  readonly rows: readonly ListRow[] | 'behind' | undefined
  readonly onChange: () => void
}) {
  const l = useListText()
  const { b } = useWords()
  const { groupId } = useChain()
  const mayAct = useHasRight('pay')
  const user = useSession().user || COMMAND_USER
  const { id, state, outcome, counts, problem, approvalId } = batch
  const progress = progressOf(batch)
  // A user who can be the second person declines a waiting batch instead of cancelling it.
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
      {rows === 'behind' && <p class="note">{l('rowsBehind')}</p>}
      {typeof rows === 'object' && <Sums rows={rows} />}
      {problem !== undefined && (
        <div class="notice bad">
          <Cause {...problem} />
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
