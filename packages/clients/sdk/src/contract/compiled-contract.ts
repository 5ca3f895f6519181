import type { AbiItem } from '@bcos-ts/protocol/abi'
import type { AbiErrorItem } from '@bcos-ts/protocol/internal/abi'

/** A contract as a compiler returns it. */
export interface CompiledContract {
  readonly name: string
  readonly abi: readonly AbiItem[]
  /** The code to deploy, without constructor arguments; empty for contracts that cannot be deployed, such as interfaces. */
  readonly code: Uint8Array
  /** Libraries that must be deployed first. `code` contains zeros in place of their addresses. */
  readonly libraries?: readonly LibraryLink[]
  /** Errors of other contracts in the sources, which this one may pass on. */
  readonly errors?: readonly AbiErrorItem[]
  /**
   * Where the source has a time unit, such as `1 hours in Lock.sol:7`, or calculates with `block.timestamp` or compares it,
   * without stating that it counts milliseconds.
   */
  readonly timeUnit?: string | undefined
  /** Set if the source states that it counts milliseconds, with the comment `// block.timestamp counts milliseconds`. */
  readonly countsMilliseconds?: boolean | undefined
  /** JSON with all that is needed to compile the contract again, for publishing it: see `Publication`. */
  readonly source?: unknown
}

/** A required library, and the positions of its address in the code. */
export interface LibraryLink {
  readonly library: CompiledContract
  /** The file of the library. Two files may have libraries of one name. */
  readonly sourceName?: string
  readonly positions: readonly number[]
}
