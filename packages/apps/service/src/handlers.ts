/**
 * The handlers of the API's routes, except those that submit exactly one operation, which `service.ts` handles.
 * @module
 */
import { ROUTES, WAIT_SECONDS } from './api/routes.ts'
import type { Api, Kind, Operation, RouteName } from './api/types.ts'
import type { ServiceCall } from './call.ts'
import { query } from './chain/contracts.ts'
import { findDocument, listDocuments, shownDocument } from './chain/documents.ts'
import { listLinks } from './chain/links.ts'
import { fail, ServiceError } from './errors.ts'
import type { GroupContext } from './group-context.ts'
import { claimOf } from './invoices/claims.ts'
import { listReceivables, shownWithSums } from './invoices/lists.ts'
import { listPrepayments } from './invoices/prepayments.ts'
import { unlessIncomplete } from './lists/refusal.ts'
import { listOffers } from './offers/offers.ts'
import { partlyPaidTest } from './offers/received-parts.ts'
import { shownRule } from './operations/approval.ts'
import { payMany } from './operations/batch.ts'
import { clearPrepayment } from './operations/clear-prepayment.ts'
import { listMessages } from './operations/messages.ts'
import { shownOperation } from './operations/record.ts'
import { auditedAsset, listAssets, listBalances } from './payments/balances.ts'
import { getEvidence, listPayments } from './payments/list.ts'
import { listRedemptions } from './payments/redemptions.ts'
import { explain } from './refusals/reasons.ts'
import { getStatement } from './statements/statement.ts'
import { getTransfer, listTransfers } from './transfers/status.ts'

const LIMIT_DEFAULT = 50

/** The reads whose answers are correct even while the node is behind its peers. */
const ALWAYS_CURRENT: ReadonlySet<RouteName> = new Set([
  'getOperation',
  'listBatches',
  'getBatch',
  'listBatchRows',
  'getApprovalRule',
  'getEvidence',
])

/** One handler for each route that does not submit exactly one operation. */
type Handlers = {
  readonly [TName in Exclude<RouteName, Kind | 'getMember'>]: (
    context: GroupContext,
    input: Api[TName][0],
    call: ServiceCall,
  ) => Promise<Api[TName][1]>
}

function before(cursor: string | undefined): number {
  if (cursor === undefined) return Infinity
  return /^\d{1,9}$/.test(cursor)
    ? Number(cursor)
    : fail('SERVICE_INVALID_REQUEST', 'cursor: it is not from this list')
}

/**
 * Returns the operation, but throws its error if it has ended without effect. A caller who ignores the operation's
 * state then cannot mistake it for a success.
 */
export function unlessFailed(operation: Operation): Operation {
  const { outcome, state, problem } = operation
  if (outcome === 'unknown' || state === 'succeeded') return operation
  throw new ServiceError(problem?.code ?? 'SERVICE_REFUSED', problem ?? state, operation)
}

const getDocument: Handlers['getDocument'] = async ({ group }, { document }) =>
  shownDocument(group, await findDocument(group, document))

const HANDLERS: Handlers = {
  payMany: ({ operations }, batch, { actor }) =>
    payMany(operations, batch, {
      actor,
      isRetry: batch.retry === true,
      wait: batch.wait ?? WAIT_SECONDS,
    }),
  checkList: ({ lists }, upload) => lists.check(upload),
  payList: async ({ lists }, { wait = WAIT_SECONDS, ...upload }, { key = '', actor }) =>
    unlessIncomplete(await lists.outcome(await lists.pay(upload, key, actor), wait, actor)),
  listBatches: ({ lists }, { cursor, limit = LIMIT_DEFAULT, unfinished = false }) =>
    lists.list(cursor, limit, unfinished),
  getBatch: ({ lists }, { id, wait = 0 }, { actor }) => lists.outcome(id, wait, actor),
  listBatchRows: ({ lists }, { id, cursor, limit = LIMIT_DEFAULT }) =>
    lists.rows(id, limit, cursor),
  cancelBatch: ({ lists }, { id }, { actor }) => lists.cancel(id, actor),
  listParties: async ({ group }) => ({ items: await group.parties.list() }),
  listRedemptions: (context, { cursor, limit = LIMIT_DEFAULT }) =>
    listRedemptions(context, { cursor, limit }),
  listAssets,
  getAsset: async ({ group, names }, { asset }) => auditedAsset(group, await names.asset(asset)),
  listBalances: (context, { asset }) => listBalances(context, asset),
  listPayments: (context, { cursor, limit = LIMIT_DEFAULT, all, transaction }) =>
    listPayments(context, { cursor, limit, all, transaction: transaction?.toLowerCase() }),
  listLinks,
  listTransfers: (context, { cursor, limit = LIMIT_DEFAULT, all }) =>
    listTransfers(context, { cursor, limit, all }),
  getTransfer: (context, { id, wait = 0 }) => getTransfer(context, id.toLowerCase(), wait),
  getStatement,
  getStatementFile: getStatement,
  listDocuments: ({ group }, { cursor, limit = LIMIT_DEFAULT }) =>
    listDocuments(group, before(cursor), limit),
  getDocument,
  readDocument: getDocument,
  listReceivables: (context, { cursor, limit = LIMIT_DEFAULT, ...filter }) =>
    listReceivables(
      context,
      { ...filter, before: before(cursor), limit },
      filter.partlyPaid === true ? partlyPaidTest(context) : () => true,
    ),
  getReceivable: async (context, { receivable }) =>
    shownWithSums(context, await claimOf(context.group, receivable)),
  listPrepayments: async (context, { cursor, limit = LIMIT_DEFAULT }) => {
    const { ids, next } = await listPrepayments(context, { cursor, limit })
    return { items: ids.map((id) => shownOperation(context.store.get(id)!)), next }
  },
  clearPrepayment: async (context, { id }, { actor }) => {
    await context.operations.findLinkedGroups()
    return shownOperation(await clearPrepayment(context, context.operations.rule, { id, actor }))
  },
  listOffers,
  query,
  getEvidence: (context, { transaction, disclose = false }) =>
    getEvidence(context, transaction.toLowerCase(), disclose),
  listOperations: async ({ operations }, { limit = LIMIT_DEFAULT, ...filter }, { knownActors }) => {
    // Ends waiting operations whose requester has lost the right to request them. A failure is harmless: the listing reports
    // an outage in `gaps`, and an approval checks the requester's rights again.
    await operations.endLapsed(knownActors).catch(() => {})
    return operations.list({ ...filter, limit })
  },
  getOperation: async ({ operations, store }, { id, wait = 0 }) => {
    if (store.get(id) === undefined) await operations.scanner.scan()
    return operations.outcome(id, wait)
  },
  approveOperation: async (
    { operations },
    { id: given, wait = WAIT_SECONDS },
    { actor, knownActors },
  ) => {
    const [id = '', version] = given.split('.')
    await operations.approve(id, { actor, knownActors }, version)
    return unlessFailed(await operations.outcome(id, wait))
  },
  declineOperation: async ({ operations }, { id: given }, { actor }) => {
    const [id = ''] = given.split('.')
    await operations.decline(id, actor)
    const operation = await operations.outcome(id, WAIT_SECONDS)
    if (operation.state !== 'succeeded') return operation
    throw new ServiceError('SERVICE_REFUSED', explain('paidBeforeRestore'), operation)
  },
  getApprovalRule: async ({ operations }) => shownRule(operations.rule),
  listMessages: async (context, { cursor }) => {
    const { operations, store } = context
    const page = await listMessages(context, store, await operations.scanner.scan(), cursor)
    const ids = page.items.flatMap(({ operation }) => operation?.id ?? [])
    // Leave out the receipt messages of operations that `checkEndings` has reopened in order to cancel them on the chain.
    // Each gets a new receipt message when it has ended again.
    const reopened = await operations.checkEndings(ids, 'rebuilt')
    return { ...page, items: page.items.filter((one) => !reopened.has(one.operation?.id ?? '')) }
  },
}

export function handle(
  name: keyof Handlers,
  context: GroupContext,
  call: ServiceCall,
): Promise<unknown> {
  // The untyped call is safe, because the input has passed the schemas of this route.
  const run = async (): Promise<unknown> =>
    Reflect.apply(HANDLERS[name], undefined, [context, call.input, call])
  return ROUTES[name].right === 'read' && !ALWAYS_CURRENT.has(name)
    ? context.freshness.answer(run)
    : run()
}
