/**
 * Tells a node that lacks something from a request that has failed.
 * @module
 */
import { isBcosError } from '@bcos-ts/common/internal'

const NO_METHOD: ReadonlySet<unknown> = new Set([-32_601, -100_010])
const INTERNAL_ERROR = -32_603

/** Whether the node does not know the method. C++ nodes answer so for traces and for the index, as does a node without an index. */
export function isUnknownMethod(error: unknown): boolean {
  return isBcosError(error, 'SDK_RPC_ERROR') && NO_METHOD.has(error.details['rpcCode'])
}

/** The console's server has failed, or a proxy before it. */
export class ServerFailure extends Error {}

/** Whether the node or the console has not answered. `fetch` rejects with the last two types. */
export function isUnanswered(error: unknown): boolean {
  return (
    isBcosError(error, 'SDK_NO_CONNECTION') ||
    error instanceof ServerFailure ||
    error instanceof TypeError ||
    error instanceof DOMException
  )
}

/** Whether the request itself has failed. That says nothing about the data that were asked for, and the same request can succeed later. */
export function isFailedRequest(error: unknown): error is Error {
  return isUnanswered(error) || (isBcosError(error, 'SDK_RPC_ERROR') && !isUnknownMethod(error))
}

/** The node's answer, or `undefined` if the node refuses, as when it has no such block, method or index. A failure of the node is thrown. */
export async function unlessRefused<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer
  } catch (error) {
    if (isBcosError(error, 'SDK_RPC_ERROR') && error.details['rpcCode'] !== INTERNAL_ERROR)
      return undefined
    throw error
  }
}
