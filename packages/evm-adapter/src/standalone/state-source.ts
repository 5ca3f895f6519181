/**
 * Accounts and slots that a program supplies on demand. Each is asked for once, and its answer is kept.
 * @module
 */
import { bytesToText, EMPTY_BYTES } from '@bcos-ts/common/internal'
import type { ExecutableTransaction } from '@bcos-ts/executor/internal'
import type { Address } from '@bcos-ts/protocol'
import type { Deadline } from '@bcos-ts/protocol/internal/ports'
import { StateNotFetchedError, StateSourceError } from '../errors.ts'
import { assertNames, refuse, toBytes, toUnsigned } from './arguments.ts'
import { askAhead, Misses, type Question } from './guesses.ts'
import {
  type Account,
  type Accounts,
  codeOf,
  type MemoryAccounts,
  NONCE_BITS,
} from './memory-accounts.ts'

/** A whole number. Text is hexadecimal with `0x`, as in JSON-RPC. */
type Quantity = bigint | number | string

/** An account of a {@link StateSource}. A missing member is 0 or empty. */
export interface SourceAccount {
  readonly nonce?: Quantity | undefined
  readonly balance?: Quantity | undefined
  /** The code of the account, as bytes or hexadecimal text. */
  readonly code?: Uint8Array | string | undefined
}

/**
 * The state from which an EVM starts, such as one block of a chain. If a method returns a promise, run calls in `evm.fetching`.
 * It may then be asked for 100 values at once, also for some that no call needs.
 */
export interface StateSource {
  /** The account at an address, or `undefined` if it does not exist. Its slots are then 0, and the source is not asked for them. */
  account(
    address: `0x${string}`,
  ): SourceAccount | undefined | PromiseLike<SourceAccount | undefined>
  storage(address: `0x${string}`, slot: bigint): Quantity | PromiseLike<Quantity>
}

export type PredictedCall = Pick<ExecutableTransaction, 'origin' | 'to' | 'value' | 'data'>

/** An account, or one of its slots. */
export interface PredictedAccess {
  readonly address: Address
  readonly slot?: bigint
}

/** A source that can tell what a call will probably read, given the accounts that the EVM has written. It limits its requests itself. */
export interface PredictingSource extends StateSource {
  predictAccesses(call: PredictedCall, written: Accounts): Promise<readonly PredictedAccess[]>
}

/** How often each call of one `evm.fetching` has missed values. */
export type Rounds = Map<string, number>

/**
 * Whether to ask the source to predict a call's reads after this many rounds of missed values: after 2, 4, 8 and so on. Reading a length
 * and then its items takes two rounds, so a prediction is not worth its cost earlier.
 */
const isPredictedAfter = (rounds: number): boolean => rounds >= 2 && (rounds & (rounds - 1)) === 0

/** The most questions that a program's source has open at once for one call. */
const QUESTIONS_AT_ONCE = 100

export class FetchedState {
  /** The answers that the running function of `evm.fetching` has missed. */
  #pending: Promise<void> | undefined
  /** How often each call has missed values. It is set while a function of `evm.fetching` runs. */
  #rounds: Rounds | undefined
  /** The values that the running execution has missed. It is set while that may continue with guesses. */
  #misses: Misses | undefined
  readonly #source: StateSource & Partial<PredictingSource>
  readonly #atOnce: number
  readonly #hash: (message: Uint8Array) => Uint8Array
  readonly #accounts = new Map<string, Account | undefined>()
  readonly #slots = new Map<string, bigint>()
  readonly #asked = new Map<string, Promise<void>>()

  /** The source is not asked for the `local` addresses. */
  constructor(
    source: StateSource,
    hash: (message: Uint8Array) => Uint8Array,
    local: readonly Address[],
  ) {
    if (typeof source?.account !== 'function' || typeof source.storage !== 'function')
      refuse('state', 'an object with the methods account and storage', source)
    this.#source = source
    this.#atOnce = 'predictAccesses' in source ? Infinity : QUESTIONS_AT_ONCE
    this.#hash = hash
    for (const address of local) this.#accounts.set(address, undefined)
  }

  /**
   * Runs a function of `evm.fetching`, which must not throw. If the result has `pending`, the function has missed values, and must run
   * again when that promise has resolved.
   */
  attempt<T>(
    rounds: Rounds,
    run: () => T,
  ): { readonly outcome: T; readonly pending: Promise<void> | undefined } {
    const outer = [this.#rounds, this.#pending] as const
    this.#rounds = rounds
    this.#pending = undefined
    const attempted = { outcome: run(), pending: this.#pending }
    ;[this.#rounds, this.#pending] = outer
    return attempted
  }

  /** Executes a call. If that has missed values, it asks for all of them, and throws `EVM_STATE_NOT_FETCHED`. */
  execute<T>(call: PredictedCall, accounts: MemoryAccounts, run: (deadline?: Deadline) => T): T {
    const rounds = this.#rounds
    // A function that has caught the error of a miss may make calls that it would not make otherwise.
    if (rounds === undefined || this.#pending !== undefined) return run()
    const key = `${call.origin} ${call.to} ${call.value} ${bytesToText(call.data)}`
    const round = rounds.get(key) ?? 0
    const written = isPredictedAfter(round) ? accounts.snapshot() : undefined
    const misses = (this.#misses = new Misses())
    try {
      return run(misses.deadline)
    } finally {
      this.#misses = undefined
      if (misses.hasAny) {
        rounds.set(key, round + 1)
        const answers = [
          this.#pending,
          askAhead(misses.questions, this.#atOnce),
          written && this.#askPredicted(call, written),
        ]
        this.#pending = quiet(allOf(answers))
      }
      // After a miss, this error replaces the result or the error of the execution on guesses.
      misses.assertNone()
    }
  }

  async #askPredicted(call: PredictedCall, written: Accounts): Promise<void> {
    // A failed prediction is ignored, because the call then only needs more rounds of fetching.
    const accesses = await this.#source.predictAccesses?.(call, written).catch(() => [])
    await askAhead(
      (accesses ?? []).map(({ address, slot }) =>
        slot === undefined ? this.#forAccount(address) : this.#forSlot(address, slot),
      ),
      this.#atOnce,
    )
  }

  /** The account from the source. While the answer is missing, the guess is that it does not exist. */
  account(address: Address): Account | undefined {
    if (!this.#accounts.has(address)) this.#miss(accountSubject(address), this.#forAccount(address))
    return this.#accounts.get(address)
  }

  accountAtHand(address: Address): Account | undefined {
    return this.#accounts.get(address)
  }

  /** The value of a slot from the source. While the answer is missing, the guess is 0. */
  storage(address: Address, slot: bigint): bigint {
    const subject = slotSubject(address, slot)
    if (!this.#slots.has(subject) && this.account(address) !== undefined)
      this.#miss(subject, this.#forSlot(address, slot))
    return this.#slots.get(subject) ?? 0n
  }

  #forAccount(address: Address): Question {
    return () =>
      this.#accounts.has(address)
        ? undefined
        : this.#ask(
            accountSubject(address),
            () => this.#source.account(`0x${address}`),
            (answer) => this.#accounts.set(address, this.#accountOf(answer)),
          )
  }

  #forSlot(address: Address, slot: bigint): Question {
    const subject = slotSubject(address, slot)
    return () =>
      this.#slots.has(subject)
        ? undefined
        : this.#ask(
            subject,
            () => this.#source.storage(`0x${address}`, slot),
            (answer) => this.#slots.set(subject, toQuantity('the value', answer, 256)),
          )
  }

  /** Asks for a missing value. Returns if the answer is there at once, or if the execution continues with a guess. */
  #miss(subject: string, question: Question): void {
    if (this.#misses?.hasAny !== true) {
      const answer = question()
      if (answer === undefined) return
      this.#pending ??= answer
    }
    if (this.#misses === undefined) throw new StateNotFetchedError(subject)
    this.#misses.add(subject, question)
  }

  /** Keeps an answer, at once or when it arrives. A failure is not kept. */
  #ask<T>(
    subject: string,
    ask: () => T | PromiseLike<T>,
    keep: (answer: T) => void,
  ): Promise<void> | undefined {
    const fail = (cause: unknown): never => {
      throw new StateSourceError(subject, cause)
    }
    if (this.#asked.has(subject)) return this.#asked.get(subject)
    try {
      const answer = ask()
      if (isPromise(answer)) {
        const kept = Promise.resolve(answer)
          .then(keep)
          .catch(fail)
          .finally(() => this.#asked.delete(subject))
        this.#asked.set(subject, quiet(kept))
      } else keep(answer)
    } catch (error) {
      fail(error)
    }
    return this.#asked.get(subject)
  }

  #accountOf(answer: SourceAccount | undefined): Account | undefined {
    if (answer === undefined) return undefined
    assertNames('an account', answer, ['nonce', 'balance', 'code'])
    return {
      nonce: toQuantity('nonce', answer.nonce ?? 0n, NONCE_BITS),
      balance: toQuantity('balance', answer.balance ?? 0n, 256),
      code: codeOf(toBytes('code', answer.code ?? EMPTY_BYTES), this.#hash),
      slots: new Map(),
    }
  }
}

const accountSubject = (address: Address): string => `the account 0x${address}`
const slotSubject = (address: Address, slot: bigint): string =>
  `slot 0x${slot.toString(16)} of 0x${address}`

async function allOf(answers: readonly (Promise<void> | undefined)[]): Promise<void> {
  await Promise.all(answers.filter((one) => one !== undefined))
}

/** Marks the rejection of an answer as handled. Outside of `evm.fetching` nobody waits for it, and it would end the process. */
function quiet(answer: Promise<void>): Promise<void> {
  answer.catch(() => {})
  return answer
}

export const isPromise = <T>(value: T | PromiseLike<T>): value is PromiseLike<T> =>
  typeof Object(value).then === 'function'

function toQuantity(name: string, given: Quantity, bits: number): bigint {
  if (typeof given !== 'string') return toUnsigned(name, given, bits)
  // Some nodes give no digits for 0.
  if (given === '0x') return 0n
  return /^0x[\da-f]+$/i.test(given)
    ? toUnsigned(name, BigInt(given), bits)
    : refuse(name, 'a whole number, or hexadecimal text with 0x', given)
}
