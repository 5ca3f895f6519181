import {
  type AddedMethod,
  hasShape,
  type ParamsOf,
  type ResultOf,
} from '@bcos-ts/protocol/internal/methods'
import type { JsonValue } from '@bcos-ts/protocol/json'
import { InvalidAnswerError } from '../errors.ts'

/**
 * Calls a method that only bcos-ts nodes have, with the types of its declaration. Throws `SDK_INVALID_ANSWER` for a result of
 * another shape. C++ nodes fail with -32601.
 */
export async function ask<TMethod extends AddedMethod>(
  group: { request(method: string, ...params: readonly unknown[]): Promise<unknown> },
  { name, result, mayBeNull }: TMethod,
  ...params: ParamsOf<TMethod['params']>
): Promise<ResultOf<TMethod>> {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- every transport answers with parsed JSON
  const answer = ((await group.request(name, ...params)) ?? null) as JsonValue
  if (answer === null ? mayBeNull !== true : !hasShape(answer, result))
    throw new InvalidAnswerError(name, `the result is not ${JSON.stringify(result)}`)
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the shape was just checked
  return answer as ResultOf<TMethod>
}
