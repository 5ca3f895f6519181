import type { JsonTypes, ParamsOf } from '@bcos-ts/protocol/internal/methods'
/**
 * Calls the JSON-RPC methods of a module of parts, with the types of that module.
 * @module
 */
import type { JsonValue } from '@bcos-ts/protocol/json'

/** What a client gets for a result: the node sends a `bigint` as decimal text, and bytes as text with `0x`. */
type Sent<T> = unknown extends T
  ? unknown
  : T extends JsonValue
    ? T
    : T extends bigint
      ? `${bigint}`
      : T extends Uint8Array | ArrayBuffer
        ? `0x${string}`
        : T extends { toJSON(): infer TJson }
          ? TJson
          : T extends object
            ? { [Name in keyof T]: Sent<T[Name]> }
            : T

/** What a client gets from a method that returns `T`. A method without a result answers null. */
type Answer<T> = [T] extends [void] ? null : T extends undefined ? null : Sent<T>

type Caller<TMethod> = TMethod extends {
  readonly params: infer TParams extends readonly (keyof JsonTypes)[]
  run(...args: never): infer TResult
}
  ? (...params: ParamsOf<TParams>) => Promise<Answer<Awaited<TResult>>>
  : never

type OfGroup<TMethod> = TMethod extends { readonly isOfGroup: true } ? true : false

/** A function for each of the `rpcMethods` of a module of parts that is about a group, or for each that is not. */
export type OwnMethodCalls<TParts, TIsOfGroup extends boolean> = TParts extends {
  readonly rpcMethods?: (infer TMethods) | undefined
}
  ? {
      readonly [
        Name in keyof TMethods as OfGroup<TMethods[Name]> extends TIsOfGroup ? Name : never
      ]: Caller<TMethods[Name]>
    }
  : never

/** An object that has a function of every name, except `then`, so that `await` does not take it for a promise. */
export function ownMethodCalls(
  send: (method: string, params: unknown[]) => Promise<unknown>,
): never {
  const get = (_: object, name: string | symbol) =>
    typeof name === 'string' && name !== 'then'
      ? (...params: unknown[]) => send(name, params)
      : undefined
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the caller names the type of the module
  return new Proxy({}, { get }) as never
}
