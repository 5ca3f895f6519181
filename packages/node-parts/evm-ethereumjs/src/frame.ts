/**
 * One frame on the thread of the library, and its conversation with the host.
 * @module
 */
import type { Address } from '@bcos-ts/protocol'
import type { NestedResult, VmMessage, VmResult, VmTurn } from '@bcos-ts/protocol/internal/ports'
import type { FrameRequest, Host, HostCall, Step } from './messages.ts'

type Results<TCalls extends readonly HostCall[]> = {
  readonly [K in keyof TCalls]: ReturnType<Host[TCalls[K][0]]>
}

/** What the host has said for the current instruction. Parts of the library ask for it synchronously. */
export interface Facts {
  /** Addresses, and the key {@link SLOT}. */
  readonly cold: Set<string>
  readonly empty?: Address | undefined
  readonly delegate?: Address | undefined
  readonly current?: bigint
  readonly original?: bigint
}

export const SLOT = 'slot'

export class Frame {
  readonly request: FrameRequest
  facts: Facts = { cold: new Set() }
  /** The instruction that is calling, and its gas before that. */
  calling: { readonly kind: VmMessage['kind']; readonly gas: () => bigint } | undefined
  /** Whether it has ended at a write without permission. */
  isRefused = false
  #calls: HostCall[] = []
  /** Gas at the last report. */
  #reportedAt: number
  #onStep: (step: Step) => void = () => {}
  #onFailure: (error: unknown) => void = () => {}
  #onAnswer: (answer: never) => void = () => {}

  constructor(request: FrameRequest) {
    this.request = request
    this.#reportedAt = request.message.gas
  }

  get address(): Address {
    return this.request.message.recipient
  }

  /** Resolves when the frame next needs the host. */
  nextStep(): Promise<Step> {
    return new Promise((resolve, reject) => {
      this.#onStep = resolve
      this.#onFailure = reject
    })
  }

  answer(value: unknown): void {
    Reflect.apply(this.#onAnswer, undefined, [value])
  }

  /** For functions without a result. The host gets them with the next step. */
  tell(call: HostCall): void {
    this.#calls.push(call)
  }

  async ask<const TCalls extends readonly HostCall[]>(...calls: TCalls): Promise<Results<TCalls>> {
    const told = this.#calls.length
    this.#calls.push(...calls)
    const results = await this.#suspend<readonly unknown[]>()
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the host returns one result for each call
    return results.slice(told) as Results<TCalls>
  }

  /** Lets the host count the work of a loop, and stop it. */
  async pause(gasLeft: number): Promise<void> {
    if (this.#reportedAt - gasLeft < this.request.reportedGas) return
    this.#report(gasLeft)
    await this.ask()
  }

  /** The library adds the stipend to the gas of the caller, and takes the gas of the callee afterwards. */
  async call(message: VmMessage, gasLeft: number, stipend: number): Promise<NestedResult> {
    this.#report(gasLeft - stipend)
    const result = await this.#suspend<NestedResult>({ type: 'call', message })
    this.#reportedAt = gasLeft - message.gas + result.gasLeft
    return result
  }

  /** `unused` is the gas that no instruction has paid, also when the result burns it. */
  end(result: VmResult, unused: number): void {
    this.#report(unused)
    void this.#suspend({ type: 'end', result })
  }

  fail(error: unknown): void {
    this.#onFailure(error)
  }

  #report(gasLeft: number): void {
    this.tell(['report', this.#reportedAt - gasLeft])
    this.#reportedAt = gasLeft
  }

  #suspend<TAnswer>(turn?: VmTurn): Promise<TAnswer> {
    this.#onStep({ calls: this.#calls, turn })
    this.#calls = []
    return new Promise((resolve) => (this.#onAnswer = resolve))
  }
}
