/**
 * Writes to the service that the user has confirmed. Each keeps its idempotency key until its outcome has been seen.
 * @module
 */
import type { Operation, Problem, Terms } from '@bcos-ts/service/internal'
import { type Refusal, refusalOf } from '../state/causes.ts'
import { postOf, type Query, readService, refusalIn, serviceUrl } from './service.ts'

/** How long one request waits for the outcome. */
const WAIT_SECONDS = 10
/** After this time an answer counts as lost. */
const ANSWER_MS = 40_000
const TOO_MANY_REQUESTS = 429
const SERVER_ERROR = 500

/** Whether the HTTP status leaves it open if a write has taken effect. */
export const leavesOutcomeOpen = ({ status }: Response): boolean =>
  status === TOO_MANY_REQUESTS || status >= SERVER_ERROR

/** What the user is asked to confirm, and the request that does it. */
export interface Draft {
  readonly kind: Operation['kind']
  readonly terms: Terms
  readonly path: string
  readonly body?: object
  /** Set if the draft approves or declines an operation that somebody else has requested. */
  readonly decision?: { readonly isApproved: boolean; readonly requestedBy: string }
  /** The invoice that is first sent as a document to the members in `to`. */
  readonly upload?: { readonly name: string; readonly to: string; readonly file?: Blob | undefined }
}

export interface Order extends Draft {
  readonly key: string
  /** When the user last confirmed the order. Absent before the first confirmation. */
  readonly confirmedMs?: number
  /** Set when the user enters a request again that the browser still keeps. This order then stands for the earlier one. */
  readonly isEnteredAgain?: boolean | undefined
  /** When the first order was confirmed. Set only if the user wants the same order a second time. */
  readonly firstMs?: number | undefined
  /** Starts the operation again if it has had no effect. */
  readonly isRetry?: boolean
}

/** What has become of an order. The outcome `waiting` needs a second person, and `never` has had no effect. */
export interface OrderProgress {
  readonly outcome: 'done' | 'waiting' | 'unknown' | 'never'
  readonly operation?: Operation | undefined
  /** What the service or the browser has said. */
  readonly cause?: Refusal | undefined
  readonly isFileLost?: boolean
}

function progressOf(operation: Operation): OrderProgress {
  const { state, outcome, problem } = operation
  if (state === 'succeeded') return { outcome: 'done', operation }
  if (state === 'awaitingApproval') return { outcome: 'waiting', operation }
  return { outcome: outcome === 'unknown' ? outcome : 'never', operation, cause: problem }
}

/** The operation of a key, if the service has one. */
export async function findOperation(groupId: number, key: string): Promise<Operation | undefined> {
  return (await readService(groupId, 'operations', { key })).items[0]
}

interface Write {
  readonly path: string
  readonly key: string
  readonly query: Query
  readonly body: Blob | string
}

/** Sends one write to the service. `isRepeated` says that an earlier request may have arrived, so that a refusal of this one proves nothing. */
async function write(groupId: number, request: Write, isRepeated: boolean): Promise<OrderProgress> {
  const { path, key, query, body } = request
  const response = await fetch(serviceUrl(groupId, path, query), {
    ...postOf(body, key),
    // Only a JSON request has a time limit. An upload takes as long as it needs.
    ...(typeof body === 'string' && { signal: AbortSignal.timeout(ANSWER_MS) }),
  })
  const answer: Operation & Partial<Problem> & { readonly operation?: Operation } =
    await response.json()
  if (response.ok) return progressOf(answer)
  const cause = refusalIn(answer)
  if (leavesOutcomeOpen(response)) return { outcome: 'unknown', cause }
  const isOther = answer.code === 'SERVICE_KEY_REUSED'
  const known = answer.operation ?? (isRepeated ? await findOperation(groupId, key) : undefined)
  return known === undefined || isOther
    ? { outcome: 'never', cause }
    : { ...progressOf(known), cause }
}

/** Uploads the document of an order. A repetition first asks whether the service has the document, because a reload loses the file. */
async function sendUpload(
  groupId: number,
  order: Order,
  isRepeated: boolean,
): Promise<OrderProgress> {
  const { name, to, file } = order.upload ?? {}
  const key = `${order.key}-document`
  const known = isRepeated ? await findOperation(groupId, key) : undefined
  const before = known && progressOf(known)
  if (before !== undefined && (before.outcome !== 'never' || order.isRetry !== true)) return before
  if (file === undefined) return { outcome: 'never', isFileLost: true }
  const query = { name, to, wait: WAIT_SECONDS, retry: order.isRetry }
  return write(groupId, { path: 'documents', key, query, body: file }, isRepeated)
}

/** Sends an order, or repeats it. That never has a second effect. It does not throw. */
export async function sendOrder(
  groupId: number,
  order: Order,
  isRepeated: boolean,
): Promise<OrderProgress> {
  const { path, key, upload, isRetry } = order
  try {
    const uploaded = upload && (await sendUpload(groupId, order, isRepeated))
    if (uploaded !== undefined && uploaded.outcome !== 'done')
      return { ...uploaded, operation: undefined }
    const body = JSON.stringify({ ...order.body, ...uploaded?.operation?.result })
    const query = { wait: WAIT_SECONDS, retry: isRetry }
    return await write(groupId, { path, key, query, body }, isRepeated)
  } catch (error) {
    return { outcome: 'unknown', cause: refusalOf(error) }
  }
}

/** Waits for the outcome of an operation that the service has accepted. Unlike repeating the request, waiting adds no line to the log of actions. */
export async function awaitOperation(
  groupId: number,
  operation: Operation,
): Promise<OrderProgress> {
  try {
    const query = { wait: WAIT_SECONDS }
    return progressOf(await readService(groupId, `operations/${operation.id}`, query))
  } catch (error) {
    // The service may have lost the operation with its journal, so the request itself is repeated next.
    return { outcome: 'unknown', cause: refusalOf(error) }
  }
}
