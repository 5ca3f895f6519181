import type { ChainIndex } from '@bcos-ts/protocol/ports'
import { withHiddenLimits } from '@bcos-ts/sdk/internal'
import {
  accountsOf,
  eventFilter,
  type Question,
  transactionFilter,
} from '@bcos-ts/sdk/internal/audit'
import { Fragment } from 'preact'
import { isUnknownMethod } from '../net/node-errors.ts'
import { AuditForm, type AuditFields, chosenContractOf } from '../parts/audit-form.tsx'
import { AuditorKey } from '../parts/auditor-key.tsx'
import { EventList, TransactionList, TransferList } from '../parts/chain-lists.tsx'
import { IndexNotice } from '../parts/index-list.tsx'
import { Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { PageLink } from '../parts/references.tsx'
import { TransferTotals } from '../parts/transfer-totals.tsx'
import { useChain } from '../state/chain.ts'
import { useHasDocuments } from '../state/has-documents.ts'
import { useDecimalsReader } from '../state/hidden-assets.ts'
import { auditOf } from '../state/index-pages.ts'
import { useText } from '../state/language.ts'
import { linkTo, type PageProps } from '../state/route.ts'
import { useHasRight } from '../state/service.ts'
import { useTransfers } from '../state/unlock.tsx'
import { useAnswer } from '../state/use-answer.ts'

const KINDS = ['payments', 'events', 'transactions'] as const
/** The conditions that stay when another kind is chosen. */
const SHARED = ['organisation', 'account', 'since', 'sinceTime', 'until', 'untilTime']
const PARTS = ['any', 'paid', 'received', 'signed'] as const
const OUTCOMES = ['success', 'failed', 'refused'] as const

/** The address of a question, which can be sent to a colleague. */
export function auditLink(groupId: number, fields: AuditFields): string {
  const given = Object.entries(fields).filter((entry): entry is [string, string] =>
    Boolean(entry[1]),
  )
  return linkTo(groupId, 'audit', String(new URLSearchParams(given)))
}

/** Payments, events and transactions by organisation, contract and period. */
export function AuditPage({ args: [text = ''] }: PageProps) {
  const t = useText()
  const { groupId, names } = useChain()
  const [hasDocuments, hasService] = [useHasDocuments(), useHasRight('read')]
  const fields: AuditFields = Object.fromEntries(new URLSearchParams(text))
  const kind = KINDS.find((one) => one === fields['kind']) ?? 'payments'
  const { contract } = chosenContractOf(fields['contract'])
  const shared = { ...Object.fromEntries(SHARED.map((name) => [name, fields[name]])), contract }
  return (
    <>
      <PageTitle title={t('audit')} />
      <IndexNotice />
      {names.problem !== undefined && (
        <p class="notice warning">{t('namesMissing', { reason: names.problem })}</p>
      )}
      <Panel>
        <nav class="tabs" aria-label={t('auditKind')}>
          {KINDS.map((one) => (
            <a
              key={one}
              aria-current={one === kind ? 'true' : undefined}
              href={auditLink(groupId, { kind: one, ...shared })}
            >
              {t(one)}
            </a>
          ))}
          {hasDocuments && <PageLink to="documents" text={t('documentsPage')} />}
          {hasService && <PageLink to="statement" text={t('statement')} />}
        </nav>
        <AuditForm
          {...{ kind, fields }}
          onSend={(next) => {
            location.hash = auditLink(groupId, { ...next, kind })
          }}
        />
      </Panel>
      <Answer {...{ kind, fields }} />
    </>
  )
}

/** Narrows a query of transfers to one hidden asset. The index cannot do that: it knows only the address that all hidden assets share. */
function ofAsset(query: ChainIndex['transfers'], asset: string | undefined): typeof query {
  if (asset === undefined) return query
  return async (filter) => {
    const page = await query(filter)
    return { ...page, items: page.items.filter((one) => one.asset === asset) }
  }
}

function Answer({
  kind,
  fields,
}: {
  readonly kind: (typeof KINDS)[number]
  readonly fields: AuditFields
}) {
  const t = useText()
  const { client, groupId, names } = useChain()
  const [transfers, decimalsOf] = [useTransfers(), useDecimalsReader()]
  const { organisation, account } = fields
  const owned =
    organisation === undefined
      ? undefined
      : (accountsOf(names.organisations, groupId, organisation) ?? [])
  const { value: list, error } = useAnswer(async () => {
    const { contract, asset } = chosenContractOf(fields['contract'])
    const question: Question = {
      ...fields,
      contract,
      since: [fields['since'], fields['sinceTime']].join(' '),
      until: [fields['until'], fields['untilTime']?.replace(/^\d\d:\d\d$/, '$&:00')].join(' '),
      accounts: account?.trim().split(/[\s,;，、]+/) ?? owned,
      part: PARTS.find((one) => one === fields['part']),
      outcome: OUTCOMES.find((one) => one === fields['outcome']),
      fees: fields['fees'] === 'yes',
    }
    // The pages of a list belong to one filter, so a new `key` starts the list again.
    const key = question.accounts?.length
    if (kind === 'events') return <EventList key={key} filter={eventFilter(question)} />
    if (kind === 'transactions')
      return <TransactionList key={key} filter={transactionFilter(question)} />
    const filter = await auditOf(client).transferFilter(question)
    const query = withHiddenLimits(ofAsset(transfers, asset), question, decimalsOf)
    return (
      <Fragment key={query}>
        <TransferList {...{ filter, query }} />
        <TransferTotals {...{ filter, query }} />
      </Fragment>
    )
  }, [owned?.length, transfers])
  if (isUnknownMethod(error)) return null
  return (
    <>
      {owned !== undefined && account === undefined && (
        <p class={owned.length === 0 ? 'notice warning' : 'note'}>
          {t('accountsCovered', { n: owned.length })}
        </p>
      )}
      {kind === 'payments' && <AuditorKey />}
      {list ?? <Loading error={error} />}
    </>
  )
}
