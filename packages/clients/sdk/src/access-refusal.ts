/**
 * Recognises that a node, or a gateway before it, has refused the client and not looked at its request.
 * @module
 */
import { isBcosError } from '@bcos-ts/common/internal'
import type { RpcError } from './errors.ts'

/** The JSON-RPC error codes for a token that is missing or invalid, or lacks the right. */
const CODES: ReadonlySet<number> = new Set([-100_020, -100_021])
/** Matches the HTTP status in the error for a refused opening of a WebSocket, or for the error page of a gateway. */
const STATUS = /\bHTTP status 40[137]\b/

/** Whether the request was refused for its token or login. */
export function isAccessRefusal(error: unknown): boolean {
  if (isBcosError<RpcError>(error, 'SDK_RPC_ERROR')) return CODES.has(error.details.rpcCode)
  const isUnread =
    isBcosError(error, 'SDK_NO_CONNECTION') || isBcosError(error, 'SDK_INVALID_ANSWER')
  return isUnread && STATUS.test(error.message)
}

/** Whether the same token will be refused again. A node that cannot reach the issuer of a JWT asks for a later attempt. */
export function isLastingRefusal(error: unknown): boolean {
  return isBcosError(error) && isAccessRefusal(error) && !error.message.includes('try again later')
}
