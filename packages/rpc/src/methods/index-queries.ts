/**
 * The queries of a group's index (protocol/index). Only in this implementation.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { type ChainIndex, INDEX_METHODS } from '@bcos-ts/protocol/internal/ports'
import type { JsonValue } from '@bcos-ts/protocol/json'
import { RpcError } from '../errors.ts'
import { memberGroupOf, method, type Method } from '../method.ts'

type Query = (filter: object) => Promise<object>

function methodOf(name: string): Method {
  return method(['i', 'o'], async (call, [groupId, filter]) => {
    const index: Partial<Record<keyof ChainIndex, unknown>> | undefined = memberGroupOf(
      call,
      groupId,
    ).index
    if (index === undefined) throw new RpcError('RPC_NO_INDEX')
    try {
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- queries check their filter, and return JSON
      return (await (index as Record<string, Query>)[name]!(filter)) as JsonValue
    } catch (error) {
      if (!isBcosError(error, 'INDEX_INVALID_FILTER')) throw error
      throw new RpcError('RPC_INVALID_FILTER', error.message)
    }
  })
}

export const indexMethods: Readonly<Record<string, Method>> = Object.fromEntries(
  Object.entries(INDEX_METHODS).map(([name, rpcName]) => [rpcName, methodOf(name)]),
)
