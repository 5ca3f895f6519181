/**
 * The two forms of JSON-RPC on one port: that of 2.x (protocol/json-rpc), and that of Ethereum (protocol/ethereum-rpc).
 * @module
 */
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import {
  compactJson,
  type JsonObject,
  type JsonValue,
  quoteJson,
} from '@bcos-ts/protocol/internal/json'
import type { ParsedRequest } from '@bcos-ts/protocol/internal/ports'
import { OwnMethodError, RpcError } from '../errors.ts'

export interface Dialect {
  /** The id of a request; `null` for an id that is missing or invalid. */
  idOf(request: JsonObject): JsonValue
  /** The name of the requested method. Throws for an invalid request. */
  methodOf(request: JsonObject): string
  success(id: JsonValue, result: JsonValue): string
  failure(id: JsonValue, error: unknown): string
}

/** Errors that occur before a method runs. They have no `data`. */
const BEFORE_THE_CALL: ReadonlySet<number> = new Set([
  -32_700, -32_600, -32_601, -32_602, -32_604, -40_011, -40_012,
])

function compact(value: JsonValue): string {
  if (typeof value === 'string') return quoteJson(value)
  return typeof value === 'object' ? compactJson(value).slice(0, -1) : String(value)
}

const of2x: Dialect = {
  idOf: ({ id = null }) => (typeof id === 'string' || Number.isInteger(id) ? id : null),
  methodOf: (request) => {
    const { jsonrpc, method, params = null, id = null } = request
    const isValid = jsonrpc === '2.0' && typeof params === 'object' && id === of2x.idOf(request)
    if (isValid && typeof method === 'string') return method
    throw new RpcError('RPC_INVALID_REQUEST')
  },
  success: (id, result) => `{"id":${compact(id)},"jsonrpc":"2.0","result":${compact(result)}}`,
  failure: (id, thrown) => {
    if (thrown instanceof OwnMethodError)
      return compact({ error: thrown.answer, id, jsonrpc: '2.0' })
    const { number: code, message } =
      thrown instanceof RpcError ? thrown : new RpcError('RPC_INTERNAL', messageOf(thrown))
    const error = BEFORE_THE_CALL.has(code) ? { code, message } : { code, data: null, message }
    return compact({ error, id, jsonrpc: '2.0' })
  },
}

const ethereum: Dialect = {
  idOf: ({ id }) => (typeof id === 'string' || typeof id === 'number' ? id : null),
  methodOf: (request) => {
    const { jsonrpc, method, id } = request
    if (jsonrpc === '2.0' && typeof method === 'string' && id === ethereum.idOf(request))
      return method
    throw new RpcError('RPC_INVALID_REQUEST', ': it needs "jsonrpc":"2.0", a method and an id')
  },
  success: (id, result) => JSON.stringify({ jsonrpc: '2.0', id, result }),
  failure: (id, error) => JSON.stringify({ jsonrpc: '2.0', id, error: ethereumError(error) }),
}

function ethereumError(error: unknown): JsonObject {
  const message = messageOf(error)
  if (!(error instanceof RpcError)) return { code: isBcosError(error) ? -32_000 : -32_603, message }
  const data = 'data' in error && typeof error.data === 'string' ? error.data : undefined
  // An exceeded rate gets the code -32005, after which Ethereum's libraries retry.
  return { code: error.code === 'RPC_OVER_LIMIT' ? -32_005 : error.number, message, data }
}

export const DIALECTS: Readonly<Record<ParsedRequest['dialect'], Dialect>> = {
  '2.x': of2x,
  ethereum,
}
