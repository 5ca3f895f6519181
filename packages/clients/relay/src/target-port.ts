import type { Address, CryptoSuite } from '@bcos-ts/protocol'
import { type AbiItem, type AbiValue, encodeCall } from '@bcos-ts/protocol/abi'
import type { Contract, TransactOptions } from '@bcos-ts/sdk'
import { CONTROL_ABI, LIGHT_CLIENT_ABI, MESSENGER_ABI } from './abi.ts'

/** An encoded contract call that a relay sends to the target chain. */
export interface ContractCall {
  readonly to: Address
  readonly data: Uint8Array
  /**
   * Whether the call needs its own transaction, instead of being batched through the contract `Courier`. Since version
   * 2, the messenger contract accepts deliveries and similar calls only directly from an account.
   */
  readonly isDirect?: boolean
}

const DIRECT = /^(?:deliver|acknowledge|skip|settle|publish)/
const PHASES = ['open', 'paused', 'closed'] as const

/**
 * Whether an end of a channel is open, paused or closed, and its timers. Messenger contracts have this state since
 * version 2. Times are milliseconds since 1970, or 0 if unset.
 */
export interface ChannelState {
  readonly phase: (typeof PHASES)[number]
  /** When the one-day delay ends that begins when this end's light client is replaced, or when the end is closed. */
  readonly waitsUntil: number
  readonly messageStuckSince: number
  readonly answerStuckSince: number
}

/** The message counters of one end of a channel. */
export interface Progress {
  readonly sent: number
  /** How many messages from the other end have been received and answered here. */
  readonly received: number
  /** How many of this end's messages have had their answer delivered back. */
  readonly answered: number
  /** The number of the block with this end's latest `heads` event, which commits to its messages and answers. */
  readonly changedAt: number
}

/** What fits into one transaction of a chain. */
export interface Limits {
  readonly headers: number
  /** The most messages or answers that one proof should cover. A longer backlog is split. */
  readonly backlog: number
  /** The most messages or answers in one delivery. `gas` limits their estimated gas. */
  readonly part: number
  readonly gas: number
  /**
   * The longest receipt that the relay proves. If the `heads` event that commits to the messages is in a longer
   * receipt, the relay has the contract emit it again in a short one.
   */
  readonly receiptBytes: number
}

export type Reader<TAbi extends readonly AbiItem[]> = Pick<Contract<TAbi>, 'address' | 'call'>

/** The relay's access to a chain that it can deliver to: a 2.x chain or an Ethereum chain. */
export abstract class TargetPort {
  abstract readonly name: string
  abstract readonly limits: Limits
  abstract readonly messenger: Reader<typeof MESSENGER_ABI>
  protected abstract readonly suite: CryptoSuite

  abstract reader<TAbi extends readonly AbiItem[]>(address: Address, abi: TAbi): Reader<TAbi>

  /** Whether the chain's messenger contract has the oldest version, 1, which cannot be paused or repaired. */
  abstract isOld(): Promise<boolean>

  /** Sends `calls` in order. Returns the failure reasons of those that failed. */
  abstract run(
    calls: readonly ContractCall[],
    options?: TransactOptions,
  ): Promise<readonly string[]>

  /** Simulates `call`, and returns the reason why it would fail now, or `undefined` if it would succeed. */
  abstract refusalOf(call: ContractCall): Promise<string | undefined>

  /**
   * Reads the answer to a received message, and the number of the block that handled it. Throws `RELAY_MISSING_EVENT`
   * if the node lacks the answer's event.
   */
  abstract answerTo(channel: number, sequence: number): Promise<readonly [number, Uint8Array]>

  /** Throws `RELAY_ACCOUNT_HAS_RIGHTS` if the relay's account has permissions that receiving contracts could misuse. */
  checkAccount(): Promise<void> {
    return Promise.resolve()
  }

  /** Returns a reader for the light client contract at `address` on this chain. */
  lightClient(address: Address): Reader<typeof LIGHT_CLIENT_ABI> {
    return this.reader(address, LIGHT_CLIENT_ABI)
  }

  /** The transaction limits for verifying a source chain that uses the given cryptographic suite. */
  limitsFor(_suite: CryptoSuite): Limits {
    return this.limits
  }

  async progress(channel: number): Promise<Progress> {
    const numbers = await this.messenger.call('progressOf', channel)
    const [sent = 0, received = 0, answered = 0, changedAt = 0] = numbers.map(Number)
    return { sent, received, answered, changedAt }
  }

  /**
   * Reads whether a channel end is open, paused or closed, and its timers. Returns `undefined` for a messenger of
   * version 1.
   */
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

/** The item of an ABI that has this name. Throws a `RangeError` if there is none. */
export function functionOf(abi: readonly AbiItem[], name: string): AbiItem {
  const item = abi.find((one) => one.name === name)
  if (item === undefined) throw new RangeError(`no function ${name}`)
  return item
}
