/**
 * The commands that list operations, and decide those that await a second person.
 * @module
 */
import { EXIT_OK } from '@bcos-ts/shell/internal/client'
import type { Operation, State } from '../api/types.ts'
import { refuse } from '../errors.ts'
import { type Actor, LOCAL_ACTOR } from '../host.ts'
import { safe } from '../text.ts'
import { followAllowed } from './lists/batches.ts'
import { type MemberContext, readPages, show, showList, timeText } from './member-context.ts'
import { isNamed, numberOf } from './numbers.ts'
import { follow, reportUnsuccessful } from './perform.ts'

const STATES: Readonly<Record<State, string>> = {
  awaitingApproval: 'awaits a second person',
  preparing: 'in preparation',
  sent: 'sent',
  succeeded: 'done',
  failed: 'no effect',
  refused: 'no effect',
  declined: 'declined',
}

const read = ({ client, group }: MemberContext, unfinished: boolean, limit: number) =>
  readPages(limit, (paging) => client.call('listOperations', { group, unfinished, ...paging }))

export async function printOperations(
  context: MemberContext,
  all: boolean,
  limit: number,
): Promise<void> {
  showList(context, await read(context, !all, limit), {
    head: ['number', 'time', 'by', 'operation', 'state'],
    empty: all ? 'This member has no operation yet.' : 'No operation is unfinished.',
    cellsOf: (operation) => {
      const { time, requestedBy, text, terms, state, problem } = operation
      const account = terms.account === 'main' ? undefined : terms.account
      return [
        numberOf(operation),
        timeText(time),
        requestedBy,
        text +
          (account ? `, by ${account}` : '') +
          (terms.reference ? ` (${terms.reference})` : ''),
        STATES[state] + (problem === undefined ? '' : `: ${problem.message}`),
      ]
    },
  })
}

/** Finds an unfinished operation by its short number or id. Throws `SERVICE_NOT_FOUND` unless exactly one matches. */
async function unfinishedNamed(context: MemberContext, number: string): Promise<Operation> {
  const [found, other] = (await read(context, true, Infinity)).items.filter(isNamed(number))
  if (other !== undefined)
    refuse('notFoundForOperator', {
      message: 'two operations have this number; name the id that --json shows',
    })
  return (
    found ??
    refuse('notFoundForOperator', {
      message: `no unfinished operation has the number ${number}; "bcos-ts operations --all" lists the finished ones too`,
    })
  )
}

export async function approveOperation(
  context: MemberContext,
  number: string,
  knownActors?: readonly Actor[],
): Promise<number> {
  const { client, group } = context
  const { id, state, approvalId } = await unfinishedNamed(context, number)
  // The operation's short number and its id approve only the request as it was first made. If the request has changed since,
  // the user must type its `approvalId`, which identifies the changed content.
  const named = number === approvalId ? approvalId : id
  const operation = await follow(context, (timing, isFirst) =>
    isFirst && state === 'awaitingApproval'
      ? client.call('approveOperation', { group, id: named, ...timing }, { key: id, knownActors })
      : client.call('getOperation', { group, id, ...timing }),
  )
  if (operation.state === 'awaitingApproval' && !operation.approvedBy.includes(LOCAL_ACTOR.name))
    refuse('forOperator', {
      message: safe(
        `the request has changed, so nothing is approved. It is now: ${operation.text}. To approve that, run: bcos-ts operations approve ${operation.approvalId}`,
      ),
    })
  if (operation.state !== 'succeeded')
    return reportUnsuccessful(context, operation, '"bcos-ts operations --all" shows the outcome.')
  if (operation.kind === 'payList') return followAllowed(context, operation)
  show(context, `${operation.text}: approved and done.`, operation)
  return EXIT_OK
}

export async function declineOperation(context: MemberContext, number: string): Promise<number> {
  const { id } = await unfinishedNamed(context, number)
  const operation = await context.client.call(
    'declineOperation',
    { group: context.group, id },
    { key: id },
  )
  if (operation.outcome === 'unknown')
    return reportUnsuccessful(context, operation, '"bcos-ts operations --all" shows the outcome.')
  show(context, `${operation.text}: declined.`, operation)
  return EXIT_OK
}
