/**
 * The queries of a group's index (protocol/index). Only in this implementation.
 * @module
 */
import { isBcosError, to0x } from '@bcos-ts/common'
import {
  type ChainIndex,
  type EventFilter,
  type GroupService,
  INDEX_METHODS,
} from '@bcos-ts/protocol/internal/ports'
import type { JsonValue } from '@bcos-ts/protocol/json'
import { RpcError } from '../errors.ts'
import { memberGroupOf, method, type Method } from '../method.ts'

type Query = (filter: object) => Promise<object>

/** Adds the hashes of the blocks that a page names. A client then needs no request for each, and knows to which chain it belongs. */
async function eventsWithHashes(
  { index, chain }: GroupService,
  filter: EventFilter,
): Promise<object> {
  const page = await index!.events(filter)
  const numbers = page.items.map(({ blockNumber }) => blockNumber)
  const ends = [page.indexedBlock, Number(filter.toBlock), (numbers.at(-1) ?? 0) - 1]
  const blockHashes = [...new Set([...numbers, ...ends])].flatMap((number) => {
    const hash = number >= 0 && number <= chain.height() ? chain.hashOf(number) : undefined
    return hash === undefined ? [] : [[number, to0x(hash)]]
  })
  return { ...page, blockHashes: Object.fromEntries(blockHashes) }
}

function methodOf(name: string): Method {
  return method(['i', 'o'], async (call, [groupId, filter]) => {
    const group = memberGroupOf(call, groupId)
    const index: Partial<Record<keyof ChainIndex, unknown>> | undefined = group.index
    if (index === undefined) throw new RpcError('RPC_NO_INDEX')
    const { blockHashes, ...conditions } = filter
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- queries check their filter, and return JSON
    const queries = index as Record<string, Query>
    try {
      const isHashed = name === 'events' && blockHashes === true
      const page = isHashed ? eventsWithHashes(group, conditions) : queries[name]!(filter)
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the same
      return (await page) as JsonValue
    } catch (error) {
      if (!isBcosError(error, 'INDEX_INVALID_FILTER')) throw error
      throw new RpcError('RPC_INVALID_FILTER', error.message)
    }
  })
}

export const indexMethods: Readonly<Record<string, Method>> = Object.fromEntries(
  Object.entries(INDEX_METHODS).map(([name, rpcName]) => [rpcName, methodOf(name)]),
)
