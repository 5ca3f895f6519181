/**
 * The type of the bytes that this package returns.
 * @module
 */

/** Two constructors, from which `Bytes` is derived. Before TypeScript 5.7, `Uint8Array` has no type argument, so only the first takes one. */
declare const _constructors: (new <_TMemory>() => Uint8Array) & Uint8ArrayConstructor

/**
 * A `Uint8Array` whose memory is not a `SharedArrayBuffer`. From TypeScript 5.7 on, this is `Uint8Array<any>`: `Blob`, `fetch` and
 * WebCrypto accept it, and a variable that is initialised with it can be assigned any other `Uint8Array`. Older compilers read
 * `Uint8Array`.
 */
// oxlint-disable-next-line typescript/no-explicit-any
export type Bytes = InstanceType<typeof _constructors<any>>

/** An engine whose functions return {@link Bytes}. The ports themselves also admit engines that return any `Uint8Array`. */
export type WithBytes<T> = T extends Uint8Array
  ? Bytes
  : T extends (...given: infer TGiven) => infer TResult
    ? (...given: TGiven) => WithBytes<TResult>
    : { [TName in keyof T]: WithBytes<T[TName]> }

/** Declares that a result, or each result of an engine, was allocated here and is no view of an argument. */
export function withBytes<T>(value: T): WithBytes<T>
export function withBytes(value: unknown): unknown {
  return value
}
