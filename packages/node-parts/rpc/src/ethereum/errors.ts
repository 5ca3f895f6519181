import { hasWording } from '@bcos-ts/common/internal'
import { RpcError } from '../errors.ts'

/** The error for a call that has reverted. Clients decode `data`. */
export function reverted(data: string, reason: string | undefined): RpcError {
  const error = new RpcError('RPC_ETH_REVERTED', reason === undefined ? '' : `: ${reason}`)
  return Object.assign(error, { data })
}

/** The error for invalid parameters, -32602. */
export function invalidParams(text: string): RpcError {
  return new RpcError('RPC_ETH_INVALID_PARAMS', text)
}

/** The general error for a refused request, -32000. */
export function refused(text: string): RpcError {
  return new RpcError('RPC_ETH_REFUSED', text)
}

/** A refusal for which execution-apis has a number of its own. */
export function refusedAs(number: number, text: string): RpcError {
  return Object.assign(refused(text), { number })
}

export function overLimit(text: string): RpcError {
  return new RpcError('RPC_ETH_LIMIT', text)
}

export const EXTENSION_REMEDY =
  'use `bcos-ts build-chain --ethereum`, switch the extension on with `bcos-ts extension`, or use `bcos-ts dev --ethereum`'

/**
 * Adds a hint to the refusal of an unregistered sender. Tools often have a URL without a group, and so reach a group in which their account
 * is not registered.
 */
export function withGroupHint(reason: string): string {
  return hasWording(reason, 'unregisteredSender')
    ? `${reason}. If it is registered, name its group in the address of the node, such as /eth/2`
    : reason
}
