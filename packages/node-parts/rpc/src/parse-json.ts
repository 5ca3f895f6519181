import { isBcosError, type JsonTextError, parseJsonText } from '@bcos-ts/common/internal'
import type { JsonValue } from '@bcos-ts/protocol/json'
import { RpcError } from './errors.ts'

/**
 * Parses JSON like C++ nodes: accepts comments and ignores text after the value (protocol/json-rpc §1). Throws
 * `RPC_PARSE_ERROR`, which names a violated size limit.
 */
export function readJson(text: string): JsonValue {
  try {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- JSON holds nothing else
    return parseJsonText(text, { isLenient: true }) as JsonValue
  } catch (error) {
    if (!isBcosError<JsonTextError>(error)) throw error
    const isLimit = error.code === 'COMMON_JSON_LIMIT'
    throw new RpcError('RPC_PARSE_ERROR', isLimit ? `: ${error.details.reason}` : '')
  }
}

/** The same as {@link readJson}, with `undefined` for invalid text. */
export function parseJson(text: string): JsonValue | undefined {
  try {
    return readJson(text)
  } catch (error) {
    if (error instanceof RpcError) return undefined
    throw error
  }
}
