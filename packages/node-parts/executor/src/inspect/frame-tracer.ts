/**
 * Records the call tree of a transaction, for the traces of a node and of the standalone EVM.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { type Address, type LogEntry, TransactionStatus as Status } from '@bcos-ts/protocol'
import type { VmMessage } from '@bcos-ts/protocol/ports'
import type { ExecutableTransaction, UnrootedReceipt } from '../executable.ts'
import type { CallTracer, FrameEnd, StopReason } from '../world.ts'
import { TraceBudget } from './trace-text.ts'

const DEPTH_MAX = 1024

/** A call, a creation or a SELFDESTRUCT. */
export interface TracedFrame {
  readonly kind: VmMessage['kind'] | 'selfdestruct'
  readonly from: Address
  readonly input: Uint8Array
  readonly value: bigint | undefined
  readonly calls: TracedFrame[]
  /** The frame's logs, including those that are reverted later. `position` is the number of calls that the frame made before a log, and `index` that of the logs before it in its block. */
  readonly logs: (LogEntry & { readonly index: number; readonly position: number })[]
  /** The address of the code that runs. `undefined` for a failed creation. */
  to: Address | undefined
  gas: bigint
  gasUsed: bigint
  /** The result of the frame, as a receipt status. */
  status: number
  /** Why the code stopped, in more detail than `status`. */
  stop?: StopReason | 'tooDeep'
  output: Uint8Array
}

type Start = Pick<TracedFrame, 'kind' | 'from' | 'to' | 'input' | 'value'>

interface FrameTracerOptions {
  readonly onlyTopCall?: boolean | undefined
  readonly withLog?: boolean | undefined
  /** The number of logs of earlier transactions in the block. @default 0 */
  readonly firstLogIndex?: number | undefined
}

function frameOf(start: Start): TracedFrame {
  return { ...start, calls: [], logs: [], gas: 0n, gasUsed: 0n, status: 0, output: EMPTY_BYTES }
}

/** Records the call tree of one transaction. Throws `EXECUTOR_TRACE_TOO_LARGE` when the trace exceeds its budget. */
export class FrameTracer implements CallTracer {
  #root: TracedFrame | undefined
  readonly #options: FrameTracerOptions
  readonly #budget: TraceBudget
  /** The stack of running frames. A frame that `onlyTopCall` leaves out is `undefined`. */
  readonly #open: (TracedFrame | undefined)[] = []
  /** For each running frame, the index of its first log. The logs after a failed frame continue there. */
  readonly #firstLogs: number[] = []
  #nextLog: number

  constructor(options: FrameTracerOptions, budget: TraceBudget = new TraceBudget()) {
    this.#options = options
    this.#budget = budget
    this.#nextLog = options.firstLogIndex ?? 0
  }

  /** The frame that is running. */
  get current(): TracedFrame | undefined {
    return this.#open.at(-1)
  }

  /** The outermost frame, with the status and the gas of the whole transaction. */
  tree(
    { origin: from, to, data: input, value, gas }: ExecutableTransaction,
    { status, output, gasUsed }: Pick<UnrootedReceipt, 'status' | 'output' | 'gasUsed'>,
  ): TracedFrame {
    const kind = to === undefined ? 'create' : 'call'
    // A transaction that was refused has no frame.
    const root = this.#root ?? { ...frameOf({ kind, from, to, input, value }), output }
    return Object.assign(root, { status, gas, gasUsed })
  }

  enter({ kind, sender, recipient, codeAddress, data, value, gas }: VmMessage): void {
    this.#firstLogs.push(this.#nextLog)
    if (this.#options.onlyTopCall === true && this.#root !== undefined) {
      this.#open.push(undefined)
      return
    }
    this.#budget.spend(data.length)
    const isBorrowed = kind === 'delegatecall' || kind === 'callcode'
    const frame = frameOf({
      kind,
      from: isBorrowed ? recipient : sender,
      to: isBorrowed ? codeAddress : recipient,
      input: new Uint8Array(data),
      value: kind === 'staticcall' ? undefined : value,
    })
    frame.gas = BigInt(gas)
    this.current?.calls.push(frame)
    this.#root ??= frame
    this.#open.push(frame)
  }

  skipped(message: VmMessage): void {
    // Counts the call's data towards the size limit of the trace even though the frame is left out,
    // because copying the data took time but cost little gas.
    if (this.#options.onlyTopCall === true) return this.#budget.spend(message.data.length)
    this.enter(message)
    if (message.depth > DEPTH_MAX) this.current!.stop = 'tooDeep'
    this.exit({ status: Status.notEnoughCash, gasLeft: message.gas, output: EMPTY_BYTES })
  }

  stopped(reason: StopReason): void {
    const frame = this.current
    if (frame !== undefined) frame.stop = reason
  }

  exit({ status, gasLeft, output, createdAddress }: FrameEnd): void {
    const firstLog = this.#firstLogs.pop() ?? this.#nextLog
    if (status !== Status.none) this.#nextLog = firstLog
    const frame = this.#open.pop()
    if (frame === undefined) return
    this.#budget.spend(output.length)
    frame.status = status
    frame.gasUsed = frame.gas - BigInt(gasLeft)
    frame.output = new Uint8Array(output)
    if (frame.kind.startsWith('create')) frame.to = status === 0 ? createdAddress : undefined
  }

  log({ address, topics, data }: LogEntry): void {
    const index = this.#nextLog++
    const frame = this.current
    if (frame === undefined || this.#options.withLog !== true) return
    this.#budget.add(data.length)
    frame.logs.push({
      address,
      topics: topics.map((topic) => new Uint8Array(topic)),
      data: new Uint8Array(data),
      index,
      position: frame.calls.length,
    })
  }

  destroy(from: Address, to: Address, value: bigint): void {
    if (this.#options.onlyTopCall === true) return
    this.current?.calls.push(frameOf({ kind: 'selfdestruct', from, to, input: EMPTY_BYTES, value }))
  }
}
