/**
 * The form of the files in `tables`. Each is named after a package, and exports a {@link Table} as `table`.
 * @module
 */

/** Seeded bytes: exactly `length`, or from `length` to `lengthMax` of them. */
export type RandomBytes = (length: number, lengthMax?: number) => Uint8Array

/** One way to call a public function. */
export interface Row {
  /** Names the functions that it covers as words, such as `sm3 in WebAssembly`. */
  readonly name: string
  /** Makes valid values for the arguments that are bytes. */
  readonly bytes: (random: RandomBytes) => readonly Uint8Array[] | Promise<readonly Uint8Array[]>
  /**
   * Passes them on untouched, and gives the same result for the same bytes. It may be asynchronous. To test an object
   * that keeps bytes, return a function that uses the object: it runs once, after the arguments were overwritten.
   */
  readonly call: (...bytes: Uint8Array[]) => unknown
  /** Says where the docs state that the result shares the memory of an argument, which is then not overwritten. */
  readonly view?: string
  /** How the function reads a string in the place of bytes, if it accepts one. */
  readonly text?: 'hex' | 'utf8'
  /** The positions of the arguments that may be `undefined` or `null`. */
  readonly optional?: readonly number[]
  /** The number of inputs, 4 by default. A slow function has 1. */
  readonly runs?: number
}

/** The rows of a package. */
export interface Table {
  readonly rows: readonly Row[]
  /**
   * Reasons, each with the public functions that have no row for that reason. With this member, every public function
   * of the package that names `Uint8Array` in its parameters must be here or in the name of a row.
   */
  readonly withoutRow?: Readonly<Record<string, readonly string[]>>
}
