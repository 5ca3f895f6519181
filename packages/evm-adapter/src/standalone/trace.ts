/**
 * The tree of a call's frames, decoded with the known ABIs.
 * @module
 */
import { equalBytes, isBcosError } from '@bcos-ts/common'
import { type CallTracer, FrameTracer, type TracedFrame } from '@bcos-ts/executor/internal'
import { type Address, TransactionStatus as Status } from '@bcos-ts/protocol'
import { type AbiItem, decodeAbi } from '@bcos-ts/protocol/abi'
import { type NamedAbiValue, namedArguments } from '@bcos-ts/protocol/internal/abi'
import { type KnownFunction, resultOf } from './abi-index.ts'
import type { FrameWatcher, Thrown } from './advice.ts'
import type { EvmTrace } from './calls.ts'
import { reasonOf, statusOf } from './failure.ts'
import type { KnownAbis } from './known-abis.ts'

const SELECTOR_BYTES = 4

/** Records one call, and passes everything on to the watcher. */
export class Recorder extends FrameTracer {
  readonly #watcher: FrameWatcher
  readonly #known: KnownAbis
  readonly #thrown = new Map<TracedFrame | undefined, Thrown>()

  constructor(watcher: FrameWatcher, known: KnownAbis) {
    super({ withLog: true })
    this.#watcher = watcher
    this.#known = known
  }

  override enter(...[message]: Parameters<CallTracer['enter']>): void {
    super.enter(message)
    this.#watcher.enter(message)
  }

  override stopped(...[reason]: Parameters<FrameTracer['stopped']>): void {
    super.stopped(reason)
    this.#watcher.stopped(reason)
  }

  override exit(...[end]: Parameters<CallTracer['exit']>): void {
    const { thrownNow } = this.#watcher
    if (thrownNow !== undefined) this.#thrown.set(this.current, thrownNow)
    super.exit(end)
    this.#watcher.exit(end)
  }

  override log(...[entry]: Parameters<CallTracer['log']>): void {
    super.log(entry)
    this.#watcher.log(entry)
  }

  /** Decodes a frame and its inner calls. Call it before the writes are discarded, because it looks at the code of new contracts. */
  decode(frame: TracedFrame): EvmTrace {
    const { kind, to, input, output } = frame
    const lender = kind === 'delegatecall' || kind === 'callcode' ? to : undefined
    const isCall = to !== undefined && kind.includes('call')
    const called = isCall ? this.#functionOf(frame, to) : undefined
    return {
      kind,
      from: `0x${frame.from}`,
      to: to === undefined ? undefined : `0x${to}`,
      contractName: to === undefined ? undefined : this.#known.nameOf(to),
      signature: called?.signature,
      args: called && ifFitting(() => argumentsOf(called.item, input)),
      result:
        called && frame.status === Status.none
          ? ifFitting(() => resultOf(called, output))
          : undefined,
      value: frame.value ?? 0n,
      gas: Number(frame.gas),
      gasUsed: Number(frame.gasUsed),
      input,
      output,
      ...this.#endOf(frame),
      logs: frame.logs.map(({ address, topics, data, position }) => {
        const log = { address: `0x${address}` as const, topics, data }
        return { ...log, position, event: this.#known.event(log, lender) }
      }),
      calls: frame.calls.map((inner) => this.decode(inner)),
    }
  }

  /**
   * The function that a frame calls. A proxy passes its input on, so the ABI of its implementation comes after its own. Any other ABI gives
   * at least the right types.
   */
  #functionOf({ input, calls }: TracedFrame, to: Address): KnownFunction | undefined {
    const forwarded = calls.find(
      (one) => one.kind === 'delegatecall' && equalBytes(one.input, input),
    )
    const abis = [...this.#known.of(to), ...this.#known.of(forwarded?.to ?? to)]
    const selector = input.subarray(0, SELECTOR_BYTES)
    const [exact] = abis.flatMap((abi) => abi.functionOf(selector) ?? [])
    if (exact !== undefined) return exact
    const [other] = this.#known.all.flatMap((abi) => abi.functionOf(selector) ?? [])
    if (other === undefined) return undefined
    // The names of parameters and the types of results are no part of a selector.
    const inputs = Array.from(other.item.inputs ?? [], (one) => ({ ...one, name: '' }))
    const item = { type: 'function', inputs } as const
    return { ...other, item, forms: [item] }
  }

  #endOf(frame: TracedFrame): Pick<EvmTrace, 'status' | 'reason' | 'error' | 'cause'> {
    if (frame.status === Status.none) return { status: 'success' }
    if (frame.stop === 'tooDeep') return { status: 'stackOverflow', reason: 'calls are too deep' }
    const { output, to } = frame
    const origin = originOf(frame)
    const thrown = this.#thrown.get(origin)
    const status = statusOf(frame.status, frame.stop, this.#thrown.has(frame))
    const abis = [origin.to, to].flatMap((one) => (one === undefined ? [] : this.#known.of(one)))
    const error = this.#known.error(output, abis)
    const reason = reasonOf({ status, output, error }, thrown?.text)
    return { status, reason, error, ...(thrown && { cause: thrown.cause }) }
  }
}

/** The innermost frame whose failure this one has passed on. */
function originOf(frame: TracedFrame): TracedFrame {
  const inner = frame.calls.findLast(({ status }) => status !== Status.none)
  const isPassedOn = inner !== undefined && equalBytes(inner.output, frame.output)
  return isPassedOn && frame.output.length > 0 ? originOf(inner) : frame
}

function argumentsOf({ inputs = [] }: AbiItem, input: Uint8Array): Record<string, NamedAbiValue> {
  return namedArguments(inputs, decodeAbi(inputs, input.subarray(SELECTOR_BYTES)))
}

/** The result of `decode`, or `undefined` if the bytes do not fit. Any contract can send or return such bytes. The trace still has them. */
function ifFitting<T>(decode: () => T): T | undefined {
  try {
    return decode()
  } catch (error) {
    if (isBcosError(error, 'PROTOCOL_INVALID_ABI')) return undefined
    throw error
  }
}
