/**
 * Finds out whether code has failed because it was written for other rules, and names the remedy.
 * @module
 */
import type { CallTracer } from '@bcos-ts/executor/internal'
import type { Address } from '@bcos-ts/protocol'
import { newerInstructionIn } from '@bcos-ts/protocol/ethereum'
import type { VmMessage, VmStatus } from '@bcos-ts/protocol/ports'
import type { Hardfork } from './arguments.ts'

/** Addresses from 0x1000 to 0xffff. */
const NATIVE = /^0{36}[^0]/
const ONLY_IN_OSAKA = /^0{37}(?:00[a-f]|01[01]|100)$/
const LOW_ADDRESS = '0'.repeat(36)

/** The stack is checked before a run of instructions, so an unknown one can appear as a missing value. */
export function adviceOnCode(status: string, code: Uint8Array): string | undefined {
  const isSuspect = status === 'badInstruction' || status === 'stackUnderflow'
  const name = isSuspect ? newerInstructionIn(code) : undefined
  return name === undefined
    ? undefined
    : `the code has the instruction ${name}, which the rules of 2.x lack. Use the hardfork "osaka", or compile with evmVersion "istanbul"`
}

/** Watches the frames of one call after another. */
export class FrameWatcher implements CallTracer {
  /** The first sign of wrong rules in any frame. */
  advice: string | undefined
  /** How the code of the outermost frame has ended. */
  status: VmStatus | undefined
  /** If it is set, it gets the messages of all inner frames. */
  messages: VmMessage[] | undefined
  readonly #hardfork: Hardfork
  readonly #codeAt: (address: Address) => Uint8Array
  #open: VmMessage[] = []

  constructor(hardfork: Hardfork, codeAt: (address: Address) => Uint8Array) {
    this.#hardfork = hardfork
    this.#codeAt = codeAt
  }

  reset(): void {
    this.advice = undefined
    this.status = undefined
    if (this.#open.length > 0) this.#open = []
  }

  enter(message: VmMessage): void {
    this.#open.push(message)
    if (message.depth > 0) this.messages?.push(message)
    const { codeAddress } = message
    if (codeAddress.startsWith(LOW_ADDRESS)) this.advice ??= this.#adviceOnCallee(codeAddress)
  }

  stopped(reason: VmStatus | 'invalidInput'): void {
    const message = this.#open.at(-1)
    if (message === undefined || reason === 'invalidInput') return
    if (message.depth === 0) this.status = reason
    if (reason === 'success' || this.#hardfork === 'osaka') return
    const isCreation = message.kind === 'create' || message.kind === 'create2'
    const code = isCreation ? message.data : this.#codeAt(message.codeAddress)
    this.advice ??= adviceOnCode(reason, code)
  }

  exit(): void {
    this.#open.pop()
  }

  log(): void {}

  #adviceOnCallee(address: Address): string | undefined {
    if (this.#codeAt(address).length > 0) return undefined
    const shown = `0x${address.replace(/^0+/, '')}`
    if (NATIVE.test(address))
      return `${shown} has no code. Native contracts of a BCOS chain, such as its tables, need @bcos-ts/dev-chain`
    return this.#hardfork === '2.x' && ONLY_IN_OSAKA.test(address)
      ? `the rules of 2.x lack the precompiled contract ${shown}. Use the hardfork "osaka"`
      : undefined
  }
}
