/**
 * Accounts and slots that a program supplies on demand. Each is asked for once, and its answer is kept.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { StateNotFetchedError, StateSourceError } from '../errors.ts'
import { assertNames, refuse, toBytes, toUnsigned } from './arguments.ts'
import { type Account, BALANCE_BITS, codeOf, NONCE_BITS } from './memory-accounts.ts'

/** A whole number. Text is hexadecimal with `0x`, as in JSON-RPC. */
type Quantity = bigint | number | string

/** An account of a {@link StateSource}. A missing member is 0 or empty. */
export interface SourceAccount {
  readonly nonce?: Quantity | undefined
  readonly balance?: Quantity | undefined
  /** Bytes or hexadecimal text. */
  readonly code?: Uint8Array | string | undefined
}

/** The state from which an EVM starts, such as one block of a chain. If a method returns a promise, run calls in `evm.fetching`. */
export interface StateSource {
  /** `undefined` for an account that does not exist. Its slots are then 0 without a question. */
  account(
    address: `0x${string}`,
  ): SourceAccount | undefined | PromiseLike<SourceAccount | undefined>
  storage(address: `0x${string}`, slot: bigint): Quantity | PromiseLike<Quantity>
}

export class FetchedState {
  /** The answer that an execution has missed. `evm.fetching` resets it. */
  pending: Promise<void> | undefined
  readonly #source: StateSource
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
    this.#hash = hash
    for (const address of local) this.#accounts.set(address, undefined)
  }

  account(address: Address): Account | undefined {
    if (!this.#accounts.has(address)) {
      this.#ask(
        `the account 0x${address}`,
        () => this.#source.account(`0x${address}`),
        (answer) => this.#accounts.set(address, this.#accountOf(answer)),
      )
    }
    return this.#accounts.get(address)
  }

  accountAtHand(address: Address): Account | undefined {
    return this.#accounts.get(address)
  }

  storage(address: Address, slot: bigint): bigint {
    const key = `slot 0x${slot.toString(16)} of 0x${address}`
    if (!this.#slots.has(key) && this.account(address) !== undefined) {
      this.#ask(
        key,
        () => this.#source.storage(`0x${address}`, slot),
        (answer) => this.#slots.set(key, toQuantity('the value', answer, 256)),
      )
    }
    return this.#slots.get(key) ?? 0n
  }

  /** Keeps an answer that is there at once. Otherwise it throws, and keeps the answer when it arrives. A failure is not kept. */
  #ask<T>(subject: string, ask: () => T | PromiseLike<T>, keep: (answer: T) => void): void {
    const fail = (cause: unknown): never => {
      throw new StateSourceError(subject, cause)
    }
    if (!this.#asked.has(subject)) {
      try {
        const answer = ask()
        if (!isPromise(answer)) return keep(answer)
        const kept = Promise.resolve(answer)
          .then(keep)
          .catch(fail)
          .finally(() => this.#asked.delete(subject))
        // Outside of `evm.fetching` nobody waits, and a rejection would end the process.
        kept.catch(() => {})
        this.#asked.set(subject, kept)
      } catch (error) {
        fail(error)
      }
    }
    this.pending ??= this.#asked.get(subject)
    throw new StateNotFetchedError(subject)
  }

  #accountOf(answer: SourceAccount | undefined): Account | undefined {
    if (answer === undefined) return undefined
    assertNames('an account', answer, ['nonce', 'balance', 'code'])
    return {
      nonce: toQuantity('nonce', answer.nonce ?? 0n, NONCE_BITS),
      balance: toQuantity('balance', answer.balance ?? 0n, BALANCE_BITS),
      code: codeOf(toBytes('code', answer.code ?? EMPTY_BYTES), this.#hash),
      slots: new Map(),
    }
  }
}

export const isPromise = <T>(value: T | PromiseLike<T>): value is PromiseLike<T> =>
  typeof Object(value).then === 'function'

function toQuantity(name: string, given: Quantity, bits: number): bigint {
  if (typeof given !== 'string') return toUnsigned(name, given, bits)
  return /^0x[\da-f]+$/i.test(given)
    ? toUnsigned(name, BigInt(given), bits)
    : refuse(name, 'a whole number, or hexadecimal text with 0x', given)
}
