import type { Address, CryptoSuite } from '@bcos-ts/protocol'
import { type AbiItem, type AbiValue, encodeCall } from '@bcos-ts/protocol/abi'
import type { Contract, TransactOptions } from '@bcos-ts/sdk'
import { CONTROL_ABI, LIGHT_CLIENT_ABI, MESSENGER_ABI } from './abi.ts'

/** One call of a relay. */
export interface ContractCall {
  readonly to: Address
  readonly data: Uint8Array
  /** A messenger of version 2 accepts it only as a transaction of its own. */
  readonly isDirect?: boolean
}

const DIRECT = /^(?:deliver|acknowledge|skip|settle|publish)/
const PHASES = ['open', 'paused', 'closed'] as const

/** What version 2 of the messenger adds to an end of a channel. Times are milliseconds since 1970, or 0. */
export interface ChannelState {
  readonly phase: (typeof PHASES)[number]
  /** The end of the day after its light client was replaced, or after it was closed. */
  readonly waitsUntil: number
  readonly messageStuckSince: number
  readonly answerStuckSince: number
}

/** State of one end of a channel. */
export interface Progress {
  readonly sent: number
  /** Messages of the other end that were handled and answered here. */
  readonly received: number
  /** Own messages whose answers have arrived. */
  readonly answered: number
  /** The block with the latest heads. */
  readonly changedAt: number
}

/** What fits into one transaction of a chain. */
export interface Limits {
  readonly headers: number
  /** Messages or answers that one head should cover. */
  readonly backlog: number
  /** Messages or answers that are delivered together, and their estimated gas. */
  readonly part: number
  readonly gas: number
  /** For a longer receipt, the heads are published again in a short one. */
  readonly receiptBytes: number
}

export type Reader<TAbi extends readonly AbiItem[]> = Pick<Contract<TAbi>, 'address' | 'call'>

/** A chain to which a relay can deliver: one of 2.x or of Ethereum. */
export abstract class TargetPort {
  abstract readonly name: string
  abstract readonly limits: Limits
  abstract readonly messenger: Reader<typeof MESSENGER_ABI>
  protected abstract readonly suite: CryptoSuite

  abstract reader<TAbi extends readonly AbiItem[]>(address: Address, abi: TAbi): Reader<TAbi>

  /** Whether the messenger has version 1. */
  abstract isOld(): Promise<boolean>

  /** Makes calls in order. Returns the reasons of those that failed. */
  abstract run(
    calls: readonly ContractCall[],
    options?: TransactOptions,
  ): Promise<readonly string[]>

  /** The reason for which a call would fail now. */
  abstract refusalOf(call: ContractCall): Promise<string | undefined>

  /** The block in which a message was handled, and its answer. Throws `RELAY_MISSING_EVENT`. */
  abstract answerTo(channel: number, sequence: number): Promise<readonly [number, Uint8Array]>

  /** Throws `RELAY_ACCOUNT_HAS_RIGHTS` if receivers could misuse the permissions of the account. */
  checkAccount(): Promise<void> {
    return Promise.resolve()
  }

  /** A contract that follows another chain. */
  lightClient(address: Address): Reader<typeof LIGHT_CLIENT_ABI> {
    return this.reader(address, LIGHT_CLIENT_ABI)
  }

  /** The limits for a source with this cryptography. */
  limitsFor(_suite: CryptoSuite): Limits {
    return this.limits
  }

  async progress(channel: number): Promise<Progress> {
    const numbers = await this.messenger.call('progressOf', channel)
    const [sent = 0, received = 0, answered = 0, changedAt = 0] = numbers.map(Number)
    return { sent, received, answered, changedAt }
  }

  /** `undefined` for a messenger of version 1. */
  async stateOf(channel: number): Promise<ChannelState | undefined> {
    if (await this.isOld()) return undefined
    const values = await this.reader(this.messenger.address, CONTROL_ABI).call('stateOf', channel)
    const [phase = 0, waitsUntil = 0, messageStuckSince = 0, answerStuckSince = 0] =
      values.map(Number)
    return { phase: PHASES[phase] ?? 'closed', waitsUntil, messageStuckSince, answerStuckSince }
  }

  messengerCall(name: string, ...args: readonly AbiValue[]): ContractCall {
    const data = encodeCall(functionOf([...MESSENGER_ABI, ...CONTROL_ABI], name), args, this.suite)
    return { to: this.messenger.address, data, isDirect: DIRECT.test(name) }
  }

  updateCall(client: Address, ...args: readonly AbiValue[]): ContractCall {
    return {
      to: client,
      data: encodeCall(functionOf(LIGHT_CLIENT_ABI, 'update'), args, this.suite),
    }
  }
}

export function functionOf(abi: readonly AbiItem[], name: string): AbiItem {
  const item = abi.find((one) => one.name === name)
  if (item === undefined) throw new RangeError(`no function ${name}`)
  return item
}
