import { recordOf } from '@bcos-ts/common/internal'
import {
  type ChainIndex,
  INDEX_METHODS,
  type IndexPage,
  type PageFilter,
} from '@bcos-ts/protocol/internal/ports'
import { InvalidAnswerError } from '../errors.ts'

/** The index of a node. Its answers have no proof: they are what the node says. */
export function indexOf(queries: {
  request(method: string, filter: unknown): Promise<unknown>
}): ChainIndex {
  const query =
    <T>(name: keyof ChainIndex) =>
    async (filter: object = {}): Promise<T> => {
      const method = INDEX_METHODS[name]
      const answer = await queries.request(method, JSON.parse(JSON.stringify(filter, asText)))
      const { items, indexedBlock, address } = recordOf(answer)
      const isList = Array.isArray(items) || name === 'status'
      if (
        name === 'address' ? typeof address !== 'string' : !isList || indexedBlock === undefined
      ) {
        throw new InvalidAnswerError(method, 'it is not the answer of an index')
      }
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the node sends these types as JSON
      return answer as T
    }
  return {
    status: query('status'),
    transactions: query('transactions'),
    events: query('events'),
    transfers: query('transfers'),
    balances: query('balances'),
    tokens: query('tokens'),
    contracts: query('contracts'),
    rowChanges: query('rowChanges'),
    address: query('address'),
  }
}

/** A JSON replacer that writes a `bigint` as text. Programs without types pass amounts as `bigint`. */
const asText = (_: string, value: unknown): unknown =>
  typeof value === 'bigint' ? String(value) : value

/**
 * The items of all pages of a query.
 *
 * @example
 * ```ts
 * for await (const transfer of everyItem(client.index.transfers, { minAmount: '1000' })) console.log(transfer)
 * ```
 */
export async function* everyItem<TFilter extends PageFilter, T>(
  query: (filter?: TFilter) => Promise<IndexPage<T>>,
  filter: NoInfer<TFilter>,
): AsyncGenerator<T> {
  let { cursor } = filter
  do {
    const page = await query({ limit: 1000, ...filter, cursor })
    yield* page.items
    cursor = page.next ?? undefined
  } while (cursor !== undefined)
}

/** A page that is short only if nothing follows. A busy node ends a single request early, even without an item. */
export async function fullPage<TFilter extends PageFilter, T>(
  query: (filter?: TFilter) => Promise<IndexPage<T>>,
  filter: NoInfer<TFilter> & { readonly limit: number },
): Promise<IndexPage<T>> {
  let page = await query(filter)
  while (page.next !== null && page.items.length < filter.limit) {
    const { items, gaps = [], next: cursor, indexedBlock } = page
    const more = await query({ ...filter, cursor, limit: filter.limit - items.length })
    page = {
      ...more,
      items: [...items, ...more.items],
      gaps: [...gaps, ...(more.gaps ?? [])],
      indexedBlock,
    }
  }
  return page
}
