/**
 * What paying a file would do, and the button that does it.
 * @module
 */
import type { ListCheck } from '@bcos-ts/service/internal'
import { payList, type Upload } from '../../net/lists.ts'
import { useChain } from '../../state/chain.ts'
import { linkTo } from '../../state/route.ts'
import { BatchLink } from '../business/batches.tsx'
import { AuditorNotice } from '../business/cause.tsx'
import { ReceiversTable } from '../business/receivers.tsx'
import { TermsList } from '../business/terms.tsx'
import { operationText, useWords } from '../business/words.ts'
import { Panel } from '../layout.tsx'
import { ItemTable } from '../table.tsx'
import { BatchButton } from './batch-button.tsx'
import { notesOf } from './causes.ts'
import { Paged, RowsTable, type ShownRow, Totals } from './rows.tsx'
import { type StopChoice, StopPanel } from './stop.tsx'
import { RowCause, useListText } from './words.tsx'

export interface Checked {
  readonly upload: Upload
  readonly check: ListCheck
}

function RefusalsPanel({ refusals }: Pick<ListCheck, 'refusals'>) {
  const l = useListText()
  const show = (shown: ListCheck['refusals']) => (
    <ItemTable
      label={l('refusals')}
      items={shown}
      columns={[
        [l('line'), ({ line }) => line ?? false, 'number'],
        [l('reason'), (one) => <RowCause {...one} />],
      ]}
    />
  )
  return (
    <Panel title={l('refusals')}>
      <p class="notice bad">{l('refusalsAdvice')}</p>
      <Paged label={l('refusals')} items={refusals} show={show} />
    </Panel>
  )
}

/** Says what paying a list involves besides its totals: the rows that it replaces, and whether it needs an approval. */
function Effects({ check: { needsApproval, replacedRows } }: Pick<Checked, 'check'>) {
  const l = useListText()
  return (
    <>
      {replacedRows > 0 && <p class="notice warning">{l('replacesRows', { n: replacedRows })}</p>}
      <p>{l(needsApproval ? 'needsApproval' : 'needsNoApproval')}</p>
    </>
  )
}

function PayButton({ upload, check, digest }: Checked & { readonly digest: string }) {
  const l = useListText()
  const words = useWords()
  const { groupId } = useChain()
  const { name, batch = name, account } = upload.request
  const { totals, needsApproval } = check
  const draft = {
    kind: 'payList',
    path: '',
    terms: { account, batch: { id: '', name: batch, totals } },
  } as const
  const notices = [...new Set(totals.flatMap(({ notice }) => notice ?? []))]
  return (
    <>
      <Effects check={check} />
      {notices.map((notice) => (
        <AuditorNotice key={notice} text={notice} />
      ))}
      <BatchButton
        text={l(needsApproval ? 'askForApproval' : 'payRows')}
        title={operationText(words, draft)}
        class="main"
        advice="unknownPayment"
        write={(key) => payList(groupId, upload, digest, key)}
        onDone={({ id }) => location.assign(linkTo(groupId, 'batch', id))}
      >
        <TermsList {...draft} />
        <ReceiversTable rows={check.rows} />
        <Effects check={check} />
      </BatchButton>
    </>
  )
}

function TotalsPanel({ upload, check }: Checked) {
  const l = useListText()
  const { money } = useWords()
  const { totals, digest, replacedRows, resumes } = check
  if (resumes !== undefined)
    return (
      <p class="notice warning with-button">
        <span>{l('resumes')}</span>
        <BatchLink id={resumes}>{l('openBatch')}</BatchLink>
      </p>
    )
  const isIdle = replacedRows === 0 && totals.every(({ dueRows }) => dueRows === 0)
  return (
    <Panel title={l('toPay')}>
      <Totals totals={totals} />
      {totals.map(
        ({ asset, balance: amount, funding = 'enough' }) =>
          funding !== 'enough' && (
            <p key={asset} class={`notice ${funding === 'short' ? 'bad' : 'warning'}`}>
              {l(`funding_${funding}`, { money: money({ amount, asset }) })}
            </p>
          ),
      )}
      {isIdle && <p class="notice good">{l('nothingDue')}</p>}
      {!isIdle && digest !== undefined && <PayButton {...{ upload, check, digest }} />}
    </Panel>
  )
}

function withRefusals({ rows, refusals }: ListCheck): readonly ShownRow[] {
  const lines = new Map<number, ShownRow>(rows.map((row) => [row.line, row]))
  for (const { line, ...refusal } of refusals)
    if (line !== undefined) lines.set(line, { ...lines.get(line), line, refusal })
  return [...lines.values()].toSorted((a, b) => a.line - b.line)
}

export function CheckView({
  upload,
  check,
  onChoose,
}: Checked & { readonly onChoose: (choice: StopChoice) => void }) {
  const l = useListText()
  const { refusals, stop, rows } = check
  const notes = notesOf(check.layout, useWords().language)
  const isRefused = refusals.length > 0
  const isUndecided = isRefused || stop !== undefined
  return (
    <>
      {isRefused && <RefusalsPanel refusals={refusals} />}
      {stop !== undefined && <StopPanel {...{ stop, rows, onChoose }} />}
      {!isUndecided && <TotalsPanel {...{ upload, check }} />}
      {rows.length > 0 && (
        <Panel title={l('rowsAsRead')}>
          {notes.length > 0 && (
            <div class="note long">
              {notes.map((note) => (
                <p key={note} class="cause">
                  {note}
                </p>
              ))}
            </div>
          )}
          <Paged
            label={l('rowsAsRead')}
            items={withRefusals(check)}
            show={(shown) => <RowsTable label={l('rows')} rows={shown} isUndecided={isUndecided} />}
          />
        </Panel>
      )}
    </>
  )
}
