/**
 * The operations of the member: those that wait for a second person, and the latest ones.
 * @module
 */
import type { Operation, State } from '@bcos-ts/service/internal'
import type { Draft } from '../../net/orders.ts'
import { useService } from '../../state/service.ts'
import { useSession } from '../../state/session.ts'
import { Badge } from '../layout.tsx'
import { Ago, TransactionLink } from '../references.tsx'
import { Item, ListPanel, usePaging } from './list.tsx'
import { Cause } from './orders.tsx'
import { DraftButton } from './trade-panels.tsx'
import { operationText, useWords } from './words.ts'

/** The service has this name for the user of the link. */
const LINK_USER = '(commands)'
const UNFINISHED_LISTED = 100

const STATES = {
  awaitingApproval: ['warning', 'stateWaiting'],
  preparing: ['plain', 'stateUnknown'],
  sent: ['plain', 'stateUnknown'],
  succeeded: ['good', 'stateDone'],
  failed: ['bad', 'stateNever'],
  refused: ['bad', 'stateNever'],
  declined: ['bad', 'stateDeclined'],
} as const satisfies Record<State, unknown>

function Details({ operation }: { readonly operation: Operation }) {
  const { b, list } = useWords()
  const { requestedBy, approvedBy, terms, transaction, time } = operation
  const ago = <Ago ms={Date.parse(time)} />
  return (
    <>
      {transaction === undefined ? (
        ago
      ) : (
        <TransactionLink hash={transaction}>{ago}</TransactionLink>
      )}
      <span>{b('byUser', { user: requestedBy })}</span>
      {approvedBy.length > 0 && <span>{b('approvedBy', { users: list(approvedBy) })}</span>}
      {(terms.account ?? 'main') !== 'main' && (
        <span>{b('inAccount', { account: terms.account ?? '' })}</span>
      )}
      {terms.reference !== undefined && <bdi>{terms.reference}</bdi>}
      {operation.result?.isReferencePrivate === true && <span>{b('referenceNotSent')}</span>}
    </>
  )
}

export function ApprovalsPanel() {
  const [words, paging] = [useWords(), usePaging(UNFINISHED_LISTED)]
  const { b } = words
  const user = useSession().user || LINK_USER
  const { value, ...rest } = useService('operations', { ...paging.query, unfinished: true })
  const items = value?.items.filter(({ state }) => state === 'awaitingApproval') ?? []
  const row = (one: Operation) => {
    const { id, approvalId = id, kind, terms, requestedBy, approvedBy } = one
    const draftOf = (isApproved: boolean): Draft => ({
      kind,
      terms,
      path: `operations/${approvalId}/${isApproved ? 'approval' : 'refusal'}`,
      decision: { isApproved, requestedBy },
    })
    return (
      <Item
        key={id}
        text={operationText(words, one, words.exactParty)}
        details={<Details operation={one} />}
      >
        {[requestedBy, ...approvedBy].includes(user) ? (
          <Badge tone="warning">{b('waitsForOther')}</Badge>
        ) : (
          <DraftButton isMain draft={draftOf(true)}>
            {b('approveIt')}
          </DraftButton>
        )}
        <DraftButton draft={draftOf(false)}>{b('declineIt')}</DraftButton>
      </Item>
    )
  }
  const answer = { ...rest, value: value && { ...value, items } }
  return <ListPanel title={b('approvals')} {...{ answer, paging, row }} />
}

export function OperationsPanel({ size }: { readonly size: number }) {
  const [words, paging] = [useWords(), usePaging(size)]
  const { b } = words
  const row = (one: Operation) => {
    const [tone, name] = STATES[one.state]
    return (
      <Item
        key={one.id}
        text={operationText(words, one)}
        details={
          <>
            <Details operation={one} />
            {one.problem !== undefined && <Cause text={one.problem.message} />}
          </>
        }
      >
        <Badge tone={tone}>{b(name)}</Badge>
      </Item>
    )
  }
  const answer = useService('operations', paging.query)
  return (
    <ListPanel title={b('operations')} empty={b('noOperations')} {...{ answer, paging, row }} />
  )
}
