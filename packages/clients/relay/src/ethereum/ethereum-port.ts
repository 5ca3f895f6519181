import { bareHex, recordOf, type Timers, to0x } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import type { Address, CryptoSuite } from '@bcos-ts/protocol'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import { RpcError } from '@bcos-ts/sdk/internal'
import { MESSENGER_ABI } from '../abi.ts'
import { ANSWER, contentOf } from '../chain-port.ts'
import { integerBytes } from '../encode.ts'
import { MissingEventError } from '../errors.ts'
import { type ContractCall, type Limits, type Reader, TargetPort } from '../target-port.ts'
import { bytesOf, type EthereumAccess, EthereumNode } from './ethereum-node.ts'

/** An Ethereum chain with the contracts that `connectToEthereum` has deployed. */
export interface EthereumChain extends EthereumAccess {
  readonly messenger: Address
}

/**
 * Finds the revert reason of one of our contracts in an error message. Each Ethereum node wraps it in different text.
 */
const REASON = /\b(?:CALL|LIGHT|MESSENGER|RLP)_[A-Z_]+/

/**
 * Tighter limits for a source chain with national cryptography. Ethereum must compute SM2 and SM3 in Solidity, which is
 * expensive, and one transaction must verify all headers that it adds to the light client, and all signatures of the
 * last one.
 */
export const NATIONAL_LIMITS = { sealers: 13, headers: 4, receiptBytes: 4000 } as const

/** An Ethereum chain as the target of a channel. It receives messages, and sends none. */
export class EthereumPort extends TargetPort {
  readonly name: string
  /** Limits that keep a transaction within 16 million gas and 128 kB. */
  readonly limits: Limits = {
    headers: 50,
    backlog: 300,
    part: 30,
    gas: 12_000_000,
    receiptBytes: 64_000,
  }
  readonly messenger: Reader<typeof MESSENGER_ABI>
  protected readonly suite: CryptoSuite = standardSuite
  readonly #node: EthereumNode
  #isCurrent = false

  constructor(chain: EthereumChain, timers?: Timers) {
    super()
    this.name = chain.name
    this.#node = new EthereumNode(chain, timers)
    this.messenger = this.#node.reader(bareHex(chain.messenger), MESSENGER_ABI)
  }

  override limitsFor({ name }: CryptoSuite): Limits {
    return name === 'guomi' ? { ...this.limits, ...NATIONAL_LIMITS } : this.limits
  }

  reader<TAbi extends readonly AbiItem[]>(address: Address, abi: TAbi): Reader<TAbi> {
    return this.#node.reader(address, abi)
  }

  /**
   * Whether the messenger contract has version 1, which lacks the function `contractVersion`. Ethereum nodes have no
   * standard error for a missing function, so an RPC error might also be temporary. Therefore only the result `false`
   * is cached.
   */
  async isOld(): Promise<boolean> {
    if (this.#isCurrent) return false
    try {
      await this.#node.call(this.messengerCall('contractVersion'))
      this.#isCurrent = true
      return false
    } catch (error) {
      if (error instanceof RpcError) return true
      throw error
    }
  }

  /**
   * Sends one transaction for each call, and stops at the first refusal. The calls are not batched through `Courier`,
   * because that contract would hide their failures from the gas estimate.
   */
  async run(calls: readonly ContractCall[]): Promise<readonly string[]> {
    for (const call of calls) {
      const refusal = await this.#node.send(call).then(() => undefined, reasonOf)
      if (refusal !== undefined) return [refusal]
    }
    return []
  }

  refusalOf(call: ContractCall): Promise<string | undefined> {
    return this.#node.call(call).then(() => undefined, reasonOf)
  }

  async answerTo(channel: number, sequence: number): Promise<readonly [number, Uint8Array]> {
    const [[block = 0n]] = await this.messenger.call('blocksOf', channel, true, sequence, 1)
    const at = `0x${block.toString(16)}`
    const logs = await this.#node.request('eth_getLogs', {
      address: `0x${this.messenger.address}`,
      fromBlock: at,
      toBlock: at,
      topics: [`0x${ANSWER}`, ...[channel, sequence].map((one) => to0x(integerBytes(one, 32)))],
    })
    const log = recordOf(logs)[0]
    if (log === undefined) throw new MissingEventError(this.name, `${channel}/${sequence}`)
    return [Number(block), contentOf(bytesOf('eth_getLogs', recordOf(log)['data']))]
  }
}

/** Extracts our contracts' revert reason from an RPC error. Rethrows any other error, such as insufficient funds. */
function reasonOf(error: unknown): string {
  const reason = error instanceof RpcError ? REASON.exec(error.message)?.[0] : undefined
  if (reason === undefined) throw error
  return reason
}
