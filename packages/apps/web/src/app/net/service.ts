/**
 * The service of the member, below `/api/v1`.
 * @module
 */
import type { Api, Page, Problem } from '@bcos-ts/service/internal'
import { type Refusal, RefusalError } from '../state/causes.ts'
import { inTurn } from './connections.ts'
import { ServerFailure } from './node-errors.ts'
import { memberOf } from './server.ts'

export type Query = Readonly<Record<string, string | number | boolean | undefined>>

/** The answer of each path that the pages read. */
export interface Reads {
  readonly 'approval-rule': Api['getApprovalRule'][1]
  readonly redemptions: Api['listRedemptions'][1]
  readonly assets: Api['listAssets'][1]
  readonly balances: Api['listBalances'][1]
  readonly documents: Api['listDocuments'][1]
  readonly 'list-batches': Api['listBatches'][1]
  readonly links: Api['listLinks'][1]
  readonly transfers: Api['listTransfers'][1]
  readonly offers: Api['listOffers'][1]
  readonly operations: Api['listOperations'][1]
  readonly parties: Api['listParties'][1]
  readonly payments: Api['listPayments'][1]
  readonly prepayments: Api['listPrepayments'][1]
  readonly receivables: Api['listReceivables'][1]
  readonly statement: Api['getStatement'][1]
  readonly [path: `documents/${string}`]: Api['getDocument'][1]
  readonly [path: `receivables/${number}`]: Api['getReceivable'][1]
  readonly [path: `operations/${string}`]: Api['getOperation'][1]
}

export function serviceUrl(groupId: number, path: string, parameters: Query = {}): string {
  const query = new URLSearchParams()
  for (const [name, value] of Object.entries(parameters))
    if (value !== undefined) query.set(name, String(value))
  return `api/v1/groups/${groupId}/${path}?${query}`
}

/** The options of a POST request, with an optional idempotency key. A string body is sent as JSON. */
export const postOf = (body: ArrayBuffer | Blob | string | null, key?: string): RequestInit => ({
  method: 'POST',
  headers: {
    'Content-Type': typeof body === 'string' ? 'application/json' : 'application/octet-stream',
    ...(key !== undefined && { 'Idempotency-Key': key }),
  },
  body,
})

/** The refusal in the body of an error. The service puts its text in `message`; the console in front of it uses `reason`. */
export const refusalIn = (body: Partial<Problem>): Refusal => ({
  message: body.message ?? memberOf(body, 'reason'),
  code: body.code,
  invoice: body.invoice,
  ...(body.message !== undefined && { reason: body.reason, values: body.values }),
})

/** Throws an error with the cause of a refusal. */
export async function fetchService(url: string, request?: RequestInit): Promise<Response> {
  const response = await fetch(url, request)
  if (response.ok) return response
  const refusal = refusalIn(await response.json().catch(() => ({})))
  if (request === undefined && response.status >= 500 && refusal.code === undefined)
    throw new ServerFailure(`status ${response.status}`)
  throw new RefusalError({ ...refusal, message: refusal.message || `status ${response.status}` })
}

export async function readService<TPath extends keyof Reads>(
  groupId: number,
  path: TPath,
  parameters?: Query,
): Promise<Reads[TPath]> {
  return inTurn(async () => (await fetchService(serviceUrl(groupId, path, parameters))).json())
}

export async function readAllPages<T>(
  read: (cursor: string | undefined) => Promise<Page<T>>,
): Promise<Page<T>> {
  const pages = [await read(undefined)]
  while (pages.at(-1)?.next !== undefined) pages.push(await read(pages.at(-1)?.next))
  return {
    items: pages.flatMap(({ items }) => items),
    gaps: [...new Set(pages.flatMap(({ gaps = [] }) => gaps))],
    gapCauses: Object.assign({}, ...pages.map(({ gapCauses }) => gapCauses)),
  }
}
