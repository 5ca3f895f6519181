import type { Address, CryptoSuite } from '@bcos-ts/protocol'
import { type AbiItem, type AbiValue, encodeCall } from '@bcos-ts/protocol/abi'
import type { Contract } from '@bcos-ts/sdk'
import { LIGHT_CLIENT_ABI, MESSENGER_ABI } from './abi.ts'

/** One call of a relay. */
export interface ContractCall {
  readonly to: Address
  readonly data: Uint8Array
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

/** A chain to which a relay can carry: one of 2.x or of Ethereum. */
export abstract class TargetPort {
  abstract readonly name: string
  abstract readonly limits: Limits
  abstract readonly messenger: Reader<typeof MESSENGER_ABI>
  protected abstract readonly suite: CryptoSuite

  /** A contract that follows another chain. */
  abstract lightClient(address: Address): Reader<typeof LIGHT_CLIENT_ABI>

  /** Makes calls in order. Returns the reasons of those that failed. */
  abstract run(calls: readonly ContractCall[]): Promise<readonly string[]>

  /** The reason for which a call would fail now. */
  abstract refusalOf(call: ContractCall): Promise<string | undefined>

  /** The block in which a message was handled, and its answer. Throws `RELAY_MISSING_EVENT`. */
  abstract answerTo(channel: number, sequence: number): Promise<readonly [number, Uint8Array]>

  /** The limits for a source with this cryptography. */
  limitsFor(_suite: CryptoSuite): Limits {
    return this.limits
  }

  async progress(channel: number): Promise<Progress> {
    const numbers = await this.messenger.call('progressOf', channel)
    const [sent = 0, received = 0, answered = 0, changedAt = 0] = numbers.map(Number)
    return { sent, received, answered, changedAt }
  }

  messengerCall(name: string, ...args: readonly AbiValue[]): ContractCall {
    const data = encodeCall(functionOf(MESSENGER_ABI, name), args, this.suite)
    return { to: this.messenger.address, data }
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
