/**
 * What the executor's thread and the thread of the library say to each other. Only one of them runs at a time.
 * @module
 */
import type {
  EthereumBlock,
  EthereumHost,
  VmMessage,
  VmTransactionContext,
  VmTurn,
} from '@bcos-ts/protocol/internal/ports'

type Functions = Omit<
  EthereumHost,
  'context' | 'block' | 'deadline' | 'refund' | 'tracer' | 'countWork'
>

/** The functions of the host. `report` passes on used gas, and checks the deadline. */
export type Host = Functions & { report(gas: number): void }

export type HostCall<TName extends keyof Host = keyof Host> = {
  [K in TName]: readonly [name: K, ...args: Parameters<Host[K]>]
}[TName]

export interface FrameRequest {
  readonly code: Uint8Array
  readonly message: VmMessage
  readonly context: VmTransactionContext
  readonly block: EthereumBlock
  /** Gas between two reports. */
  readonly reportedGas: number
}

/** The frame has stopped. The host first makes `calls`. Without a turn, the frame waits for their results. */
export interface Step {
  readonly calls: readonly HostCall[]
  readonly turn?: VmTurn | undefined
}

/** The functions of the thread. It knows one frame for each depth. */
export interface Remote {
  start(request: FrameRequest): Promise<Step>
  /** `answer` is the list of results of `calls`, or the result of a nested call. */
  proceed(depth: number, answer: unknown): Promise<Step>
}
