import type { AddedMethod, ParamsOf, ResultOf } from '@bcos-ts/protocol/internal/methods'
import { type Call, LETTERS, method, type Method } from '../method.ts'

/** Implements a method that 2.x lacks. The types of its parameters and its result follow from its declaration. */
export function implement<TMethod extends AddedMethod>(
  { params }: TMethod,
  run: (
    call: Call,
    params: readonly [groupId: number, ...ParamsOf<TMethod['params']>],
  ) => ResultOf<TMethod> | Promise<ResultOf<TMethod>>,
): Method {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `method` checks these types, and every shape is JSON
  return method(['i', ...params.map((type) => LETTERS[type])], run as never)
}
