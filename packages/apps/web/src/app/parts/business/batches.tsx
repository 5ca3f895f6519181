/**
 * The batches of lists, as the desk shows them.
 * @module
 */
import type { BatchState, ListBatch } from '@bcos-ts/service/internal'
import type { ComponentChildren } from 'preact'
import { useChain } from '../../state/chain.ts'
import { linkTo } from '../../state/route.ts'
import { useService } from '../../state/service.ts'
import { cut } from '../chain-lists.tsx'
import { Badge } from '../layout.tsx'
import { Ago } from '../references.tsx'
import { Item, ListPanel, usePaging } from './list.tsx'
import { dueText, useWords } from './words.ts'

const TONES = {
  awaitingApproval: 'warning',
  running: 'plain',
  finished: 'good',
  incomplete: 'bad',
  declined: 'bad',
  cancelled: 'plain',
  replaced: 'plain',
  stopped: 'bad',
} as const satisfies Record<BatchState | 'incomplete', unknown>

export function BatchLink({
  id,
  children,
}: {
  readonly id: string
  readonly children: ComponentChildren
}) {
  return <a href={linkTo(useChain().groupId, 'batch', id)}>{children}</a>
}

export function BatchBadge({ state, outcome }: Pick<ListBatch, 'state' | 'outcome'>) {
  const shown = state === 'finished' && outcome !== 'paid' ? 'incomplete' : state
  return <Badge tone={TONES[shown]}>{useWords().b(`batch_${shown}`)}</Badge>
}

/** Who has requested an operation or a batch, and who has approved it. */
export function People({ requestedBy, approvedBy }: Pick<ListBatch, 'requestedBy' | 'approvedBy'>) {
  const { b, list, user } = useWords()
  return (
    <>
      <span>{b('byUser', { user: user(requestedBy) })}</span>
      {approvedBy.length > 0 && (
        <span>{b('approvedBy', { users: list(approvedBy.map(user)) })}</span>
      )}
    </>
  )
}

/** The rows of the file, and those of them that have their payment. */
export const progressOf = ({ counts }: ListBatch) => ({
  paid: counts.paid + counts.paidBefore,
  all: Object.values(counts).reduce((sum, count) => sum + count, 0),
})

export function BatchesPanel({ size }: { readonly size: number }) {
  const words = useWords()
  const { b } = words
  const paging = usePaging(size)
  const answer = useService('list-batches', paging.query)
  const row = (one: ListBatch) => (
    <Item
      key={one.id}
      text={<BatchLink id={one.id}>{cut(one.name)}</BatchLink>}
      details={
        <>
          <span>{dueText(words, one.totals)}</span>
          <span>{b('paidRows', progressOf(one))}</span>
          <Ago ms={Date.parse(one.time)} />
          <People {...one} />
        </>
      }
    >
      <BatchBadge {...one} />
    </Item>
  )
  return <ListPanel title={b('batches')} empty={b('noBatches')} {...{ answer, paging, row }} />
}
