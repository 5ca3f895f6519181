import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import {
  executeTransaction,
  type ExecutableTransaction,
  leastGasLimit,
  SpareGasTracer,
  type UnrootedReceipt,
  type World,
} from '@bcos-ts/executor/internal'
import { type Address, type LogEntry, TransactionStatus as Status } from '@bcos-ts/protocol'
import { EvmBusyError, EvmCallFailedError } from '../errors.ts'
import type { AbiIndex } from './abi-index.ts'
import { type Hardfork, refuse, toAddress, toUnsigned } from './arguments.ts'
import type { CallOptions, EvmEvent, EvmFailure, EvmLog, EvmResult } from './calls.ts'
import { reasonOf, statusOf } from './failure.ts'
import { KnownAbis } from './known-abis.ts'
import { type Parts, toMilliseconds } from './parts.ts'
import type { Block } from './saved-state.ts'
import { Recorder } from './trace.ts'

/** The sender of a call that names none. It is not the zero address, which tokens refuse. */
export const DEFAULT_SENDER = '0x1000000000000000000000000000000000000001'
/** The most bits of a gas limit. Frames count gas in numbers, with room for sums. */
export const GAS_BITS = 52
export const BLOCK_NUMBER_BITS = 53
export const TIMESTAMP_BITS = 63

const NO_FEES = { maxFeePerGas: 0n, maxPriorityFeePerGas: 0n, accessList: [], authorizations: [] }
const UNPAID = { status: Status.notEnoughCash, output: EMPTY_BYTES, gasUsed: 0n } as const

export interface Request {
  readonly to: Address | undefined
  readonly data: Uint8Array
  /** Whether the writes of the call stay. */
  readonly isKept: boolean
  /** The ABI of the callee, if it is known. */
  readonly abi?: AbiIndex
  /** The name of a new contract. */
  readonly contractName?: string | undefined
}

type Ended = Pick<UnrootedReceipt, 'status' | 'output' | 'gasUsed'>

/** Runs each call as an unsigned transaction of the executor, and turns its receipt into a result. */
export class Runner {
  readonly known: KnownAbis
  readonly parts: Parts
  /** The block of a call that names none. */
  block: Block = { blockNumber: 0n, timestamp: 0n }
  readonly #hardfork: Hardfork
  readonly #gas: bigint
  /** For a log of a delegated call: the address of the code that has emitted it. */
  readonly #lenders = new WeakMap<EvmLog, Address>()
  #isRunning = false

  constructor(parts: Parts, hardfork: Hardfork, gas: bigint) {
    this.known = new KnownAbis(parts.world.suite, (address) => parts.accounts.codeAtHand(address))
    this.parts = parts
    this.#hardfork = hardfork
    this.#gas = gas
  }

  /** Throws while a call runs. Native contracts and sources of state run within a call, and a write from there would make half of that call final. */
  assertIdle(): void {
    if (this.#isRunning) throw new EvmBusyError()
  }

  run(request: Request, options: CallOptions): EvmResult {
    this.assertIdle()
    const { accounts, watcher } = this.parts
    const transaction = this.#transactionOf(request, options)
    const { trace = false } = options
    if (typeof trace !== 'boolean') refuse('trace', 'true or false', trace)
    const recorder = trace ? new Recorder(watcher, this.known) : undefined
    const world = this.#worldOf(options, transaction.gas, recorder ?? watcher)
    const { origin, to, value } = transaction
    // The rules of 2.x report a creation that its sender cannot pay as a success.
    const isUnpaid = to === undefined && accounts.balance(origin) < value
    watcher.reset(world.header)
    let keeps = false
    this.#isRunning = true
    try {
      const receipt = isUnpaid ? undefined : this.#execute(transaction, world)
      const result =
        receipt?.status === Status.none
          ? this.#success(receipt, request)
          : this.#failure(receipt ?? UNPAID, request)
      const tree = recorder?.decode(recorder.tree(transaction, receipt ?? UNPAID))
      keeps = request.isKept
      return tree === undefined ? result : { ...result, trace: tree }
    } finally {
      this.#isRunning = false
      if (!keeps) accounts.rollback(0)
      accounts.commit()
    }
  }

  #execute(transaction: ExecutableTransaction, world: World): UnrootedReceipt {
    const { fetched, accounts } = this.parts
    if (fetched === undefined) return executeTransaction(transaction, world)
    return fetched.execute(transaction, accounts, (deadline) =>
      executeTransaction(transaction, { ...world, deadline }),
    )
  }

  /** The lowest limit with which the call ends as it does with all gas. `subject` names the call in the error. */
  estimateGas(subject: string, request: Request, options: CallOptions): number {
    const { watcher } = this.parts
    this.assertIdle()
    const tracer = (watcher.estimate = new SpareGasTracer())
    let full: EvmResult
    try {
      full = this.run(request, options)
    } finally {
      watcher.estimate = undefined
    }
    if (full.status !== 'success') throw new EvmCallFailedError(subject, full)
    const { failures } = watcher
    // A contract may catch the failure of an inner call, so success alone does not show that the gas was enough.
    const isEnough = (gas: bigint): boolean => {
      const { status, logs } = this.run(request, { ...options, gas, trace: false })
      const isSame = watcher.failures === failures && logs.length === full.logs.length
      return status === 'success' && isSame
    }
    const limit = BigInt(options.gas ?? this.#gas)
    const run = { limit, used: BigInt(full.gasUsed), spare: tracer.spare, failures }
    return Number(leastGasLimit(run, isEnough))
  }

  /** Decodes logs for a program that knows the contract at `address` by the ABI `abi`. */
  events(logs: readonly EvmLog[], address: string, abi: AbiIndex): EvmEvent[] {
    const events: EvmEvent[] = []
    for (const log of logs) {
      const event = this.known.event(
        log,
        this.#lenders.get(log),
        log.address === address ? abi : undefined,
      )
      if (event !== undefined) events.push(event)
    }
    return events
  }

  #transactionOf({ to, data }: Request, options: CallOptions): ExecutableTransaction {
    const { value: givenValue = 0n, gas: givenGas = this.#gas } = options
    // A sender that is `undefined` by mistake must not act as the default one, which often owns the contracts.
    const origin = toAddress('from', 'from' in options ? options.from : DEFAULT_SENDER)
    const value = toUnsigned('value', givenValue, 256)
    const gas = toUnsigned('gas', givenGas, GAS_BITS)
    const ethereum = this.#hardfork === 'osaka' ? NO_FEES : undefined
    return { origin, to, value, data, gas, gasPrice: 0n, isSigned: false, ethereum }
  }

  #worldOf(options: CallOptions, gas: bigint, tracer: World['tracer']): World {
    const { blockNumber = this.block.blockNumber, timestamp = this.block.timestamp } = options
    const header = {
      number: Number(toUnsigned('blockNumber', blockNumber, BLOCK_NUMBER_BITS)),
      timestamp: toMilliseconds(toUnsigned('timestamp', timestamp, TIMESTAMP_BITS), this.#hardfork),
      gasLimit: gas,
    }
    return { ...this.parts.world, header, txGasLimit: gas, tracer }
  }

  #success(receipt: UnrootedReceipt, { to, abi, contractName }: Request): EvmResult {
    const gasUsed = Number(receipt.gasUsed)
    const logs = receipt.logs.map(copyOfLog)
    const { lenders } = this.parts.watcher
    if (lenders !== undefined) {
      for (const [at, entry] of receipt.logs.entries()) {
        const lender = lenders.get(entry)
        if (lender !== undefined) this.#lenders.set(logs[at]!, lender)
      }
    }
    if (to !== undefined)
      return { status: 'success', output: new Uint8Array(receipt.output), gasUsed, logs }
    if (abi !== undefined) this.known.bind(receipt.contractAddress, abi, contractName)
    const createdAddress = `0x${receipt.contractAddress}` as const
    return { status: 'success', output: new Uint8Array(), gasUsed, logs, createdAddress }
  }

  #failure(receipt: Ended, { to, abi }: Request): EvmFailure {
    const { watcher } = this.parts
    const output = new Uint8Array(receipt.output)
    const { address, thrown } = watcher.originOf(output) ?? {}
    const status = statusOf(receipt.status, watcher.status, thrown !== undefined && address === to)
    const ofOrigin = address === undefined ? [] : this.known.of(address)
    const own = abi === undefined ? [] : [abi]
    const error = this.known.error(
      output,
      address === to ? [...own, ...ofOrigin] : [...ofOrigin, ...own],
    )
    const reason = reasonOf({ status, output, error }, thrown?.text ?? watcher.advice)
    const failure = { status, output, gasUsed: Number(receipt.gasUsed), logs: [], reason, error }
    return thrown === undefined ? failure : { ...failure, cause: thrown.cause }
  }
}

/** Copies a log. The interpreter cuts the bytes of logs from shared buffers, which a kept result must not hold. */
const copyOfLog = ({ address, topics, data }: LogEntry): EvmLog => ({
  address: `0x${address}`,
  topics: topics.map((topic) => new Uint8Array(topic)),
  data: new Uint8Array(data),
})
