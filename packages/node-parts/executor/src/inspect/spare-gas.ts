import type { VmMessage } from '@bcos-ts/protocol/ports'
import type { CallTracer, FrameEnd } from '../world.ts'

interface OpenFrame {
  readonly gas: number
  /** The gas of the caller from which this frame's gas was taken. */
  readonly callerGas: number
  /** The extra gas that the callee of a call with value receives. */
  readonly stipend: number
  spare: number
}

/**
 * Finds in one run how much less gas a transaction could have had. The answer is exact unless a contract decides by its
 * remaining gas or goes on after a call has run out of it, so only further runs prove it.
 */
export class SpareGasTracer implements CallTracer {
  /** The spare gas of the transaction, after its run. */
  spare = 0
  /** The statuses of the frames that have failed. */
  failures = ''
  #logs = 0
  readonly #open: OpenFrame[] = []
  /** Stays infinite with a machine that does not report it. */
  #callerGas = Infinity
  #paid = 0

  spares(gas: number): void {
    const frame = this.#open.at(-1)
    if (frame !== undefined) frame.spare = Math.min(frame.spare, gas)
  }

  forwards(paid: number, available: number): void {
    this.#paid = paid
    this.#callerGas = available
    this.spares(available)
  }

  enter({ gas }: VmMessage): void {
    this.#open.push({ gas, callerGas: this.#callerGas, stipend: gas - this.#paid, spare: gas })
  }

  exit({ gasLeft, status }: FrameEnd): void {
    if (status !== 0) this.failures += ` ${status}`
    this.spares(gasLeft)
    const { gas, callerGas, stipend, spare } = this.#open.pop()!
    if (this.#open.length === 0) this.spare = spare
    else this.spares(callerGas - leastToForward(gas - spare - stipend))
  }

  log(): void {
    this.#logs += 1
  }

  /** A contract may catch the failure of an inner call, so success alone does not show that a run had enough gas. */
  endsLike(other: SpareGasTracer): boolean {
    return this.failures === other.failures && this.#logs === other.#logs
  }
}

/** The least gas with which a frame can pass on this much, because it keeps back a 64th (EIP-150). */
function leastToForward(gas: number): number {
  return gas > 0 ? gas + Math.floor((gas - 1) / 63) : 0
}
