import { EMPTY_BYTES } from '@bcos-ts/common'
import { executeTransaction, type World } from '@bcos-ts/executor/internal'
import { type Address, type LogEntry, TransactionStatus as Status } from '@bcos-ts/protocol'
import { AbiIndex } from './abi-index.ts'
import { type Hardfork, toAddress, toUnsigned } from './arguments.ts'
import type { CallOptions, EvmFailure, EvmLog, EvmResult } from './calls.ts'
import { reasonOf, statusOf } from './failure.ts'
import { type Parts, toMilliseconds } from './parts.ts'

/** Tokens refuse the zero address, so the default sender is another one. */
export const DEFAULT_SENDER = '0x1000000000000000000000000000000000000001'
/** Frames count gas in numbers, with room for sums. */
export const GAS_BITS = 52

const NO_FEES = { maxFeePerGas: 0n, maxPriorityFeePerGas: 0n, accessList: [], authorizations: [] }

interface Request {
  readonly to: Address | undefined
  readonly data: Uint8Array
  /** Whether the writes of the call stay. */
  readonly isKept: boolean
  /** The ABI of the callee, if it is known. */
  readonly abi?: AbiIndex
}

/** Runs each call as an unsigned transaction of the executor, and turns its receipt into a result. */
export class Runner {
  /** The events and errors of all ABIs that the EVM has seen. */
  readonly known: AbiIndex
  readonly parts: Parts
  readonly #hardfork: Hardfork
  readonly #gas: bigint

  constructor(parts: Parts, hardfork: Hardfork, gas: bigint) {
    this.known = new AbiIndex([], parts.world.suite)
    this.parts = parts
    this.#hardfork = hardfork
    this.#gas = gas
  }

  run({ to, data, isKept, abi }: Request, options: CallOptions): EvmResult {
    const { accounts, watcher } = this.parts
    const { value: givenValue = 0n, gas: givenGas = this.#gas } = options
    // A sender that is `undefined` by mistake must not act as the default one, which often owns the contracts.
    const origin = toAddress('from', 'from' in options ? options.from : DEFAULT_SENDER)
    const value = toUnsigned('value', givenValue, 256)
    const gas = toUnsigned('gas', givenGas, GAS_BITS)
    const world = this.#worldOf(options, gas)
    const ethereum = this.#hardfork === 'osaka' ? NO_FEES : undefined
    const transaction = { origin, to, value, data, gas, gasPrice: 0n, isSigned: false, ethereum }
    // The rules of 2.x report a creation that its sender cannot pay as a success.
    const isUnpaid = to === undefined && accounts.balance(origin) < value
    watcher.reset()
    if (isUnpaid) return this.#failure('insufficientFunds', EMPTY_BYTES, 0, abi)
    let keeps = false
    try {
      const receipt = executeTransaction(transaction, world)
      keeps = isKept
      const output = new Uint8Array(receipt.output)
      const gasUsed = Number(receipt.gasUsed)
      if (receipt.status !== Status.none)
        return this.#failure(statusOf(receipt.status, watcher), output, gasUsed, abi)
      const logs = receipt.logs.map(copyOfLog)
      if (to !== undefined) return { status: 'success', output, gasUsed, logs }
      const createdAddress = `0x${receipt.contractAddress}` as const
      return { status: 'success', output: new Uint8Array(), gasUsed, logs, createdAddress }
    } finally {
      if (!keeps) accounts.rollback(0)
      accounts.commit()
    }
  }

  #worldOf({ blockNumber = 0, timestamp = 0n }: CallOptions, gas: bigint): World {
    const header = {
      number: Number(toUnsigned('blockNumber', blockNumber, 53)),
      timestamp: toMilliseconds(toUnsigned('timestamp', timestamp, 63), this.#hardfork),
      gasLimit: gas,
    }
    return { ...this.parts.world, header, txGasLimit: gas }
  }

  #failure(
    status: EvmFailure['status'],
    output: Uint8Array,
    gasUsed: number,
    abi: AbiIndex | undefined,
  ): EvmFailure {
    const error = this.known.error(output, abi)
    const reason = reasonOf({ status, output, error }, this.parts.watcher.advice)
    return { status, output, gasUsed, logs: [], reason, error }
  }
}

/** The interpreter cuts the bytes of logs from shared buffers, which a kept result must not hold. */
const copyOfLog = ({ address, topics, data }: LogEntry): EvmLog => ({
  address: `0x${address}`,
  topics: topics.map((topic) => new Uint8Array(topic)),
  data: new Uint8Array(data),
})
