/**
 * The type of the bytes that this package returns.
 * @module
 */

/**
 * A `Uint8Array` whose memory is no `SharedArrayBuffer`, as `Blob`, `fetch` and WebCrypto demand. From TypeScript 5.7 on,
 * this is `Uint8Array<ArrayBuffer>`. Older compilers do not know that form, and read `Uint8Array`.
 */
export type Bytes = ReturnType<Uint8Array['slice']>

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
