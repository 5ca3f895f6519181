/**
 * Executes one transaction, from its checks to its receipt (protocol/execution).
 * @module
 */
import { bytesArgument, EMPTY_BYTES } from '@bcos-ts/common/internal'
import {
  type Address,
  EXTENSION_KEYS,
  GROUP_MEMBERS_ADDRESS,
  logBloom,
  TransactionStatus as Status,
  ZERO_ADDRESS,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import type { SuccessorCall, VmMessage } from '@bcos-ts/protocol/internal/ports'
import { CallFrames, type Outcome } from './call-frame.ts'
import { committedConfig } from './committed-config.ts'
import { runTransaction } from './ethereum/transaction.ts'
import type { ExecutableTransaction, UnrootedReceipt } from './executable.ts'
import { nonzeroBytes } from './nonzero-bytes.ts'
import { logOfSuccessor, successorCallOf } from './ownership.ts'
import { errorOutput, type World } from './world.ts'

const CALL_GAS = 21_000
const CREATION_GAS = 53_000
const FREE_STORAGE_BASE_GAS = 20_000
const ZERO_BYTE_GAS = 4
const BYTE_GAS = 68
const DESTROY_REFUND = 24_000
const NO_COIN =
  'This group has no coin, so a transaction cannot carry a value. Pay with a token contract.'

/** Largest amount of gas that a frame gets as a `number`, so that sums stay exact. The rest is passed as `spareGas`. */
const FRAME_GAS_MAX = 2 ** 52

/** Base gas of the transaction, with Ethereum's prices before Istanbul (protocol/execution §2). */
export function intrinsicGas(data: Uint8Array, isCreation: boolean): number {
  const bytes = bytesArgument(data, 'data')
  const ofData = ZERO_BYTE_GAS * bytes.length + (BYTE_GAS - ZERO_BYTE_GAS) * nonzeroBytes(bytes)
  return (isCreation ? CREATION_GAS : CALL_GAS) + ofData
}

/** Executes a transaction under the rules of its group, and then discards the undo log of the tables. */
export function executeTransaction(
  transaction: ExecutableTransaction,
  world: World,
): UnrootedReceipt {
  const receipt =
    world.extension === undefined
      ? new TransactionRun(transaction, world).receipt()
      : runTransaction(transaction, world, world.extension)
  world.tables.endTransaction()
  return receipt
}

class TransactionRun {
  readonly #transaction: ExecutableTransaction
  readonly #world: World
  readonly #frames: CallFrames
  readonly #successorCall: SuccessorCall | undefined
  readonly #standardBaseGas: number
  /** The gas that the transaction is charged before any code runs. */
  readonly #baseGas: number
  /** The group's gas limit per transaction, as a `number`. Inexact only above {@link FRAME_GAS_MAX}. */
  readonly #gasLimit: number

  constructor(transaction: ExecutableTransaction, world: World) {
    this.#transaction = transaction
    this.#world = world
    const { header } = world
    this.#successorCall = successorCallOf(transaction, world)
    this.#frames = new CallFrames(world, {
      origin: this.#successorCall?.account ?? transaction.origin,
      gasPrice: transaction.gasPrice,
      blockNumber: header.number,
      timestamp: header.timestamp,
      gasLimit: header.gasLimit,
    })
    this.#gasLimit = Number(world.txGasLimit)
    this.#standardBaseGas = intrinsicGas(transaction.data, transaction.to === undefined)
    this.#baseGas = world.isFreeStorage ? FREE_STORAGE_BASE_GAS : this.#standardBaseGas
  }

  receipt(): UnrootedReceipt {
    const { txGasLimit, native } = this.#world
    const { origin, to, data, isSigned } = this.#transaction
    const refusal = isSigned ? native.gate?.refusalOf(origin, to) : undefined
    if (refusal !== undefined) {
      const output = errorOutput(refusal, this.#world)
      return { ...this.#unexecuted(Status.permissionDenied, txGasLimit), output }
    }
    // A transaction that closes the group or enables an extension is handled before the gas checks.
    // Otherwise any account of an open group could block it through the gas settings.
    if (to === GROUP_MEMBERS_ADDRESS && native.gate?.close(data) === true) {
      return this.#unexecuted(Status.none, txGasLimit)
    }
    if (this.#hasUnbackedValue()) {
      const output = errorOutput(NO_COIN, this.#world)
      return { ...this.#unexecuted(Status.notEnoughCash, txGasLimit), output }
    }
    const required = this.#standardBaseGas
    if (required > this.#gasLimit) return this.#unexecuted(Status.outOfGasIntrinsic, 0n)
    if (this.#isCharged() && (this.#remainGas() ?? 0n) < required) {
      return this.#unexecuted(Status.notEnoughRemainGas, txGasLimit)
    }
    return this.#finish(this.#run())
  }

  /** In 2.x a contract sees any value that the sender has signed, although no account has money. */
  #hasUnbackedValue(): boolean {
    const { value } = this.#successorCall ?? this.#transaction
    if (value === 0n) return false
    return committedConfig(this.#world.tables, EXTENSION_KEYS.safe_rules) !== undefined
  }

  #run(): Outcome {
    const { to, value, data } = this.#successorCall ?? this.#transaction
    const available = this.#gasLimit - this.#baseGas
    const message: VmMessage = {
      kind: to === undefined ? 'create' : 'call',
      isStatic: false,
      depth: 0,
      gas: Math.min(available, FRAME_GAS_MAX),
      sender: this.#frames.context.origin,
      recipient: to ?? ZERO_ADDRESS,
      codeAddress: to ?? ZERO_ADDRESS,
      value,
      data,
    }
    if (available <= FRAME_GAS_MAX) return this.#frames.execute(message)
    const spareGas = this.#world.txGasLimit - BigInt(this.#baseGas + FRAME_GAS_MAX)
    return this.#frames.execute({ ...message, spareGas })
  }

  #finish(outcome: Outcome): UnrootedReceipt {
    const { accounts, suite } = this.#world
    const { substate } = this.#frames
    const { destroyed } = substate
    const gasUsed = this.#gasUsed(outcome, substate.refund + DESTROY_REFUND * destroyed.size)
    if (destroyed.size > 0) for (const address of destroyed) accounts.kill(address)
    if (this.#successorCall !== undefined && outcome.status === Status.none)
      substate.logs.push(logOfSuccessor(this.#successorCall, this.#transaction.origin, this.#world))
    const receipt: UnrootedReceipt = {
      stateRoot: ZERO_HASH,
      gasUsed,
      contractAddress: outcome.createdAddress ?? ZERO_ADDRESS,
      logBloom: logBloom(substate.logs, suite),
      status: outcome.status,
      output: outcome.output,
      remainGas: this.#remainGas() ?? 0n,
      logs: substate.logs,
    }
    // A failed transaction keeps no notes for the search index, because all its writes are undone.
    const notes = outcome.status === Status.none ? substate.notes : undefined
    if (notes !== undefined) receipt.notes = notes
    return receipt
  }

  #gasUsed({ gasLeft, spareGas = 0n }: Outcome, refunds: number): bigint {
    const limit = this.#gasLimit
    const isOrdinary = refunds === 0 && !this.#world.charging.isOn && limit <= FRAME_GAS_MAX
    if (isOrdinary && gasLeft <= limit) return BigInt(limit - gasLeft)
    const left = BigInt(gasLeft) + spareGas
    return BigInt.asUintN(256, this.#settle(left, this.#refund(left, BigInt(refunds))))
  }

  /**
   * The gas refund, capped at `(gas - left) / 2`, where `gas` is the transaction's field and `left`
   * is the remaining gas. If that difference is negative, it wraps around to a huge number as in
   * 2.x, and the cap has no effect (protocol/execution §4).
   */
  #refund(left: bigint, refunds: bigint): bigint {
    if (refunds === 0n) return 0n
    const cap = BigInt.asUintN(256, this.#transaction.gas - left) / 2n
    return refunds < cap ? refunds : cap
  }

  /**
   * Returns the gas used after refunds. If the group charges gas to accounts, also deducts it from
   * the sender's prepaid gas balance (protocol/execution §14).
   */
  #settle(left: bigint, refund: bigint): bigint {
    const { txGasLimit, charging, accounts } = this.#world
    if (!charging.isOn) return txGasLimit - left - refund
    if (!this.#isCharged()) return this.#isAdministrative() ? 0n : txGasLimit - left
    const balance = this.#remainGas() ?? 0n
    if (balance === 0n) return txGasLimit - left
    const kept = left === 0n ? this.#gasAfterBase() : left + refund
    const used = kept > txGasLimit ? 0n : txGasLimit - kept
    const paid = balance < used ? balance : used
    accounts.setRemainGas(this.#transaction.origin, balance - paid)
    return paid
  }

  /**
   * The gas limit minus the base gas. A negative result wraps around to a huge number as in 2.x,
   * with the effect that nothing is deducted from the sender's gas balance.
   */
  #gasAfterBase(): bigint {
    return BigInt.asUintN(256, this.#world.txGasLimit - BigInt(this.#baseGas))
  }

  #isCharged(): boolean {
    return this.#world.charging.isOn && this.#transaction.isSigned && !this.#isAdministrative()
  }

  /**
   * Whether nothing is deducted from the sender's prepaid gas balance, because the transaction
   * governs the group or its sender is exempt.
   */
  #isAdministrative(): boolean {
    const { to, origin } = this.#transaction
    const { charging, native } = this.#world
    return (
      to === GOVERNANCE || charging.isExempt(origin) || native.gate?.isAdministrative(to) === true
    )
  }

  #remainGas(): bigint | undefined {
    return this.#world.accounts.remainGas(this.#transaction.origin)
  }

  /**
   * The receipt of a transaction that does not run. The usual gas accounting still happens: the
   * sender pays nothing, but the row with its gas balance is written again.
   */
  #unexecuted(status: number, left: bigint): UnrootedReceipt {
    return {
      stateRoot: ZERO_HASH,
      gasUsed: this.#settle(left, 0n),
      contractAddress: ZERO_ADDRESS,
      logBloom: logBloom([], this.#world.suite),
      status,
      output: EMPTY_BYTES,
      remainGas: this.#remainGas() ?? 0n,
      logs: [],
    }
  }
}

const GOVERNANCE: Address = addressOfNative('chainGovernance')
