import { type Timers, toHex } from '@bcos-ts/common'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'

/** The longest time for which a step that hangs delays the next one. Another order of the payments costs new proofs, but no money. */
const TURN_MS = 1000
/** Where the paying account starts in the data of a call, whose second argument it is. */
const PAYER_START = 48
const PAYER_END = 68

/**
 * Keeps the hidden payments of each account in their order, because each proof assumes the payment before it. Requests
 * over HTTP, and those to a remote signer, could overtake each other.
 */
export class HiddenOrder {
  readonly #timers: Timers
  readonly #last = new Map<string, Promise<void>>()

  constructor(timers: Timers) {
    this.#timers = timers
  }

  /**
   * Runs a step of a hidden payment after that of the payer's previous transaction. For a transaction to any other contract, the step runs
   * at once.
   */
  run<T>(
    { to, data }: { readonly to?: string | undefined; readonly data: Uint8Array },
    step: () => Promise<T>,
  ): Promise<T> {
    if (to === undefined || Number.parseInt(to, 16) !== NativeNumber.hiddenAsset) return step()
    const payer = toHex(data.subarray(PAYER_START, PAYER_END))
    const before = this.#last.get(payer) ?? Promise.resolve()
    const result = before.then(step)
    const turn: Promise<void> = before
      .then(() => this.#endOf(result))
      .finally(() => this.#last.get(payer) === turn && this.#last.delete(payer))
    this.#last.set(payer, turn)
    return result
  }

  #endOf(step: Promise<unknown>): Promise<void> {
    return new Promise((resolve) => {
      const cancel = this.#timers.after(TURN_MS, resolve)
      void step.then(cancel, cancel).then(resolve)
    })
  }
}
