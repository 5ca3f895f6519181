/**
 * Watches the frames of a call: where a failure began, whose code has emitted a log, and whether code was written for other rules.
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import type {
  CallTracer,
  FrameEnd,
  SpareGasTracer,
  StopReason,
  World,
} from '@bcos-ts/executor/internal'
import { type Address, type LogEntry, TransactionStatus as Status } from '@bcos-ts/protocol'
import { NATIVE_CODE, newerInstructionIn } from '@bcos-ts/protocol/internal/ethereum'
import type { VmMessage, VmStatus } from '@bcos-ts/protocol/ports'
import type { Hardfork } from './arguments.ts'

/** Matches the addresses of native contracts, from 0x1000 to 0xffff. */
const NATIVE = /^0{36}[^0]/
const ONLY_IN_OSAKA = /^0{37}(?:00[a-f]|01[01]|100)$/
const LOW_ADDRESS = '0'.repeat(36)
const NATIVE_REMEDY =
  'Pass a contract of defineContract in the option "contracts". Native contracts of a BCOS chain, such as its tables, need @bcos-ts/dev-chain'

/**
 * Advice for code that has failed with an instruction that 2.x lacks. The stack is checked before a run of instructions, so an unknown one
 * can appear as a missing value.
 */
export function adviceOnCode(status: string, code: Uint8Array): string | undefined {
  const isSuspect = status === 'badInstruction' || status === 'stackUnderflow'
  const name = isSuspect ? newerInstructionIn(code) : undefined
  return name === undefined
    ? undefined
    : `the code has the instruction ${name}, which the rules of 2.x lack. Use the hardfork "osaka", or compile with evmVersion "istanbul"`
}

/** The exception of a native contract, and what it tells beyond the output. */
export interface Thrown {
  readonly cause: unknown
  readonly text: string | undefined
}

/** The frame that has first failed with an output. Its callers may have passed that output on. */
interface Origin {
  readonly address: Address
  readonly output: Uint8Array
  readonly thrown: Thrown | undefined
}

/** Watches the frames of one call after another. */
export class FrameWatcher implements CallTracer {
  /** The first sign of wrong rules in any frame. */
  advice: string | undefined
  /** How the code of the outermost frame has ended. */
  status: VmStatus | undefined
  /** A list that collects the messages of all inner frames, if it is set. */
  messages: VmMessage[] | undefined
  /** The block of the call. */
  header: World['header'] = { number: 0, timestamp: 0n, gasLimit: 0n }
  /** For each log of a delegated call: the address of the code that has emitted it. */
  lenders: Map<LogEntry, Address | undefined> | undefined
  /** The statuses of the failed frames, in their order. */
  failures = ''
  /** The exception of a native contract that has just failed, until its frame ends. */
  thrownNow: Thrown | undefined
  /** The tracer of spare gas, present during the first run of an estimate. */
  estimate: SpareGasTracer | undefined
  #origin: Origin | undefined
  /** The address that the running frame has last looked up, if no frame has begun or ended since. */
  #lookedUp: Address | undefined
  readonly #hardfork: Hardfork
  readonly #codeAt: (address: Address) => Uint8Array
  readonly #isNative: (address: Address) => boolean
  #open: VmMessage[] = []

  constructor(
    hardfork: Hardfork,
    codeAt: (address: Address) => Uint8Array,
    isNative: (address: Address) => boolean,
  ) {
    this.#isNative = isNative
    this.#hardfork = hardfork
    this.#codeAt = codeAt
  }

  reset(header: World['header']): void {
    this.header = header
    this.lenders = undefined
    this.failures = ''
    this.thrownNow = undefined
    this.#origin = undefined
    this.advice = undefined
    this.status = undefined
    if (this.#open.length > 0) this.#open = []
  }

  enter(message: VmMessage): void {
    this.#open.push(message)
    this.#lookedUp = undefined
    this.estimate?.enter(message)
    if (message.depth > 0) this.messages?.push(message)
    const { codeAddress } = message
    if (codeAddress.startsWith(LOW_ADDRESS)) this.advice ??= this.#adviceOnCallee(codeAddress)
  }

  /**
   * Notes an address whose code the frame has looked up. Solidity does that before some calls. If there is no code, it reverts, and no
   * frame begins.
   */
  lookedUp(address: Address): void {
    this.#lookedUp = address
  }

  stopped(reason: StopReason): void {
    const message = this.#open.at(-1)
    if (message === undefined || reason === 'invalidInput') return
    if (message.depth === 0) this.status = reason
    if (reason === 'success' || this.#hardfork === 'osaka') return
    const isCreation = message.kind === 'create' || message.kind === 'create2'
    const code = isCreation ? message.data : this.#codeAt(message.codeAddress)
    this.advice ??= adviceOnCode(reason, code)
  }

  spares(gas: number): void {
    this.estimate?.spares(gas)
  }

  forwards(paid: number, available: number): void {
    this.estimate?.forwards(paid, available)
  }

  exit(end: FrameEnd): void {
    const { status, output } = end
    this.estimate?.exit(end)
    const message = this.#open.pop()
    const sought = this.#lookedUp
    this.#lookedUp = undefined
    if (status === 0 || message === undefined) return
    if (status === Status.revertInstruction && output.length === 0 && NATIVE.test(sought ?? ''))
      this.advice ??= this.#adviceOnCallee(sought!)
    this.failures += ` ${status}`
    const thrown = this.thrownNow
    this.thrownNow = undefined
    if (thrown !== undefined || this.originOf(output) === undefined)
      this.#origin = { address: message.codeAddress, output: new Uint8Array(output), thrown }
  }

  log(entry: LogEntry): void {
    const lender = this.#open.at(-1)?.codeAddress
    if (lender !== entry.address) (this.lenders ??= new Map()).set(entry, lender)
  }

  /** Where the latest failure began, if it has this output. */
  originOf(output: Uint8Array): Origin | undefined {
    const origin = this.#origin
    return origin !== undefined && equalBytes(origin.output, output) ? origin : undefined
  }

  #adviceOnCallee(address: Address): string | undefined {
    if (this.#isNative(address)) return undefined
    const code = this.#codeAt(address)
    const shown = `0x${address.replace(/^0+/, '')}`
    // A node reports `NATIVE_CODE` as the code of its native contracts, so a fork finds that code at their addresses.
    if (NATIVE.test(address) && equalBytes(code, NATIVE_CODE))
      return `${shown} was called, a native contract of the chain that this EVM lacks. ${NATIVE_REMEDY}`
    if (code.length > 0) return undefined
    if (NATIVE.test(address)) return `${shown} has no code. ${NATIVE_REMEDY}`
    return this.#hardfork === '2.x' && ONLY_IN_OSAKA.test(address)
      ? `the rules of 2.x lack the precompiled contract ${shown}. Use the hardfork "osaka"`
      : undefined
  }
}
