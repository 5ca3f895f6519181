/**
 * The errors with which a node says that it lacks something.
 * @module
 */
import { isBcosError } from '@bcos-ts/common/internal'

const NO_METHOD: ReadonlySet<unknown> = new Set([-32_601, -100_010])

/** C++ nodes answer so for traces and for the index, as does a node without an index. */
export function isUnknownMethod(error: unknown): boolean {
  return isBcosError(error, 'SDK_RPC_ERROR') && NO_METHOD.has(error.details['rpcCode'])
}

/** `undefined` if the node answers with an error, as when it has no such block, method or index. */
export async function unlessRefused<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer
  } catch (error) {
    if (isBcosError(error, 'SDK_RPC_ERROR')) return undefined
    throw error
  }
}
