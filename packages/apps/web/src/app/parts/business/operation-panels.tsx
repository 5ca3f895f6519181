/**
 * The operations of the member: those that wait for a second person, and the latest ones.
 * @module
 */
import type { Balance, Operation, State, Terms } from '@bcos-ts/service/internal'
import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { Draft } from '../../net/orders.ts'
import { useService } from '../../state/service.ts'
import { COMMAND_USER, useSession } from '../../state/session.ts'
import { cut } from '../chain-lists.tsx'
import { filled } from '../filled.ts'
import { Badge } from '../layout.tsx'
import { Ago, AgoLink } from '../references.tsx'
import { BatchLink, People } from './batches.tsx'
import { Cause } from './cause.tsx'
import { DraftButton } from './draft-button.tsx'
import { Item, ListPanel, usePaging, UserText } from './list.tsx'
import { Shortfall } from './money-checks.tsx'
import { BatchReceivers, PresentOwner, repaidInvoiceOf } from './receivers.tsx'
import { operationText, useWords } from './words.ts'

const UNFINISHED_LISTED = 100
const OPERATIONS_READ = 50

const STATES = {
  awaitingApproval: ['warning', 'stateWaiting'],
  preparing: ['plain', 'stateUnknown'],
  sent: ['plain', 'stateUnknown'],
  succeeded: ['good', 'stateDone'],
  failed: ['bad', 'stateNever'],
  refused: ['bad', 'stateNever'],
  declined: ['bad', 'stateDeclined'],
} as const satisfies Record<State, unknown>

const listName = ({ batch, file }: NonNullable<Terms['list']>): string => cut(batch || file)

function Details({ operation }: { readonly operation: Operation }) {
  const { b } = useWords()
  const { terms, transaction, time } = operation
  const ms = Date.parse(time)
  return (
    <>
      {transaction === undefined ? <Ago ms={ms} /> : <AgoLink hash={transaction} ms={ms} />}
      {terms.list && <bdi>{b('fromList', { name: listName(terms.list) })}</bdi>}
      <People {...operation} />
      {terms.batch && <BatchLink id={terms.batch.id}>{b('readRows')}</BatchLink>}
      {(terms.account ?? 'main') !== 'main' && (
        <span>{b('inAccount', { account: terms.account ?? '' })}</span>
      )}
      <UserText text={terms.reference} />
      {operation.result?.isReferencePrivate === true && <span>{b('referenceNotSent')}</span>}
    </>
  )
}

/** The buttons of a second person. */
export function Decision(
  props: Pick<Operation, 'kind' | 'terms' | 'requestedBy' | 'approvedBy'> & {
    readonly approvalId: string
  },
) {
  const { b } = useWords()
  const user = useSession().user || COMMAND_USER
  const { approvalId, kind, terms, requestedBy, approvedBy } = props
  const draftOf = (isApproved: boolean): Draft => ({
    kind,
    terms,
    path: `operations/${approvalId}/${isApproved ? 'approval' : 'refusal'}`,
    decision: { isApproved, requestedBy },
  })
  return (
    <>
      {[requestedBy, ...approvedBy].includes(user) ? (
        <Badge tone="warning">{b('waitsForOther')}</Badge>
      ) : (
        <DraftButton text={b('approveIt')} isMain draft={draftOf(true)} />
      )}
      <DraftButton text={b('declineIt')} draft={draftOf(false)} />
    </>
  )
}

/** The member's balances, read once for all waiting operations. */
const BalancesContext = createContext<readonly Balance[] | undefined>(undefined)

/** The sentence of a waiting operation, with its receivers. */
function Request({ operation }: { readonly operation: Operation }) {
  const words = useWords()
  const [{ batch }, repaid] = [operation.terms, repaidInvoiceOf(operation)]
  const balances = useContext(BalancesContext)
  return (
    <>
      {operationText(words, operation, words.exactParty)}
      {batch !== undefined && <BatchReceivers id={batch.id} isBrief />}
      {repaid !== undefined && (
        <p>{filled(words.b, 'toReceivers', { receivers: <PresentOwner receivable={repaid} /> })}</p>
      )}
      <Shortfall deed={operation} balances={balances} />
    </>
  )
}

const approvalItem = (one: Operation) => (
  <Item key={one.id} text={<Request operation={one} />} details={<Details operation={one} />}>
    <Decision {...one} approvalId={one.approvalId ?? one.id} />
  </Item>
)

export function ApprovalsPanel() {
  const { b } = useWords()
  const paging = usePaging(UNFINISHED_LISTED)
  const { value, ...rest } = useService('operations', { ...paging.query, unfinished: true })
  const items = value?.items.filter(({ state }) => state === 'awaitingApproval') ?? []
  const answer = { ...rest, value: value && { ...value, items } }
  const balances = useService('balances')
  return (
    <BalancesContext.Provider
      value={balances.error === undefined ? balances.value?.items : undefined}
    >
      <ListPanel title={b('approvals')} row={approvalItem} {...{ answer, paging }} />
    </BalancesContext.Provider>
  )
}

/**
 * A page of operations in which each batch has one entry: its newest row. The cursor of such a page, `place`, is the index of its first
 * entry, a space, and the cursor of the service.
 */
function useFoldedOperations(size: number, place = '0') {
  const [start, cursor] = place.split(' ')
  const { value, ...rest } = useService('operations', {
    limit: OPERATIONS_READ,
    cursor: cursor || undefined,
  })
  if (value === undefined) return { ...rest, value }
  const batchIds = value.items.map(({ terms }) => terms.list?.batchId)
  const entries = value.items.filter(
    (_, at) => batchIds[at] === undefined || batchIds.indexOf(batchIds[at]) === at,
  )
  const end = Number(start) + size
  const next = end < entries.length ? `${end} ${cursor ?? ''}` : value.next && `0 ${value.next}`
  return { ...rest, value: { ...value, items: entries.slice(Number(start), end), next } }
}

function OperationItem({ operation }: { readonly operation: Operation }) {
  const words = useWords()
  const { b } = words
  const {
    kind,
    state,
    problem,
    time,
    requestedBy,
    terms: { list },
  } = operation
  if (list?.batchId !== undefined)
    return (
      <Item
        text={<BatchLink id={list.batchId}>{b('rowsOfList', { name: listName(list) })}</BatchLink>}
        details={
          <>
            <Ago ms={Date.parse(time)} />
            <People requestedBy={requestedBy} approvedBy={[]} />
          </>
        }
      />
    )
  const [tone, name] = STATES[state]
  return (
    <Item
      text={operationText(words, operation)}
      details={
        <>
          <Details operation={operation} />
          {problem !== undefined && <Cause {...problem} />}
        </>
      }
    >
      <Badge tone={tone}>
        {b(kind === 'payList' && state === 'succeeded' ? 'stateAllowed' : name)}
      </Badge>
    </Item>
  )
}

export function OperationsPanel({ size }: { readonly size: number }) {
  const { b } = useWords()
  const paging = usePaging(size)
  const answer = useFoldedOperations(size, paging.query.cursor)
  return (
    <ListPanel
      title={b('operations')}
      empty={b('noOperations')}
      row={(one) => <OperationItem key={one.id} operation={one} />}
      {...{ answer, paging }}
    />
  )
}
