import { bytesToBigInt, concatBytes, fromHex, toHex, utf8 } from '@bcos-ts/common'
import type { SignedHeader } from '@bcos-ts/light-client'
import { type Address, type CryptoSuite, encodeReceipt, versionRules } from '@bcos-ts/protocol'
import { decodeErrorText } from '@bcos-ts/protocol/abi'
import {
  chainHeaderOf,
  chainReceiptOf,
  type Client,
  Contract,
  type ReceiptLog,
  type SigningAccount,
} from '@bcos-ts/sdk'
import { COURIER_ABI, LIGHT_CLIENT_ABI, MESSENGER_ABI } from './abi.ts'
import { encodeProof, integerBytes } from './encode.ts'
import { MissingEventError } from './errors.ts'
import { type ContractCall, type Limits, TargetPort } from './target-port.ts'

/** A chain with the contracts that `connectChains` has deployed. */
export interface RelayChain {
  /** Chosen by the operator, for messages and addresses. */
  readonly name: string
  readonly client: Client
  /** Pays for nothing and needs no rights, except to send transactions. */
  readonly account: SigningAccount
  readonly messenger: Address
  readonly courier: Address
}

/** The latest heads in a block, and their receipt. */
export interface HeadsPlace {
  readonly sent: number
  readonly answered: number
  readonly block: number
  readonly transactionHash: string
}

/** Arguments of `isReceipt`: block, position, receipt, proof. */
export type ProvenReceipt = readonly [number, number, Uint8Array, Uint8Array]

export interface ContentRange {
  readonly isAnswers: boolean
  readonly first: number
  readonly count: number
}

const WORD = 32
const BLOCKS_PER_CALL = 1000
const topicOf = (word: string): string => toHex(utf8(word)).padEnd(2 * WORD, '0')
const HEADS = topicOf('heads')
const MESSAGE = topicOf('message')
export const ANSWER: string = topicOf('answer')

/** Reads the contracts of one chain, and sends transactions to them. */
export class ChainPort extends TargetPort {
  /** The gas is half of the default limit of a chain. */
  readonly limits: Limits = {
    headers: 300,
    backlog: 10_000,
    part: 200,
    gas: 150_000_000,
    receiptBytes: 500_000,
  }
  readonly name: string
  readonly client: Client
  readonly messenger: Contract<typeof MESSENGER_ABI>
  protected readonly suite: CryptoSuite
  readonly #courier: Contract<typeof COURIER_ABI>
  readonly #account: SigningAccount

  constructor({ name, client, account, messenger, courier }: RelayChain) {
    super()
    this.suite = account.suite
    this.name = name
    this.client = client
    this.#account = account
    this.messenger = new Contract(messenger, { client, account, abi: MESSENGER_ABI })
    this.#courier = new Contract(courier, { client, account, abi: COURIER_ABI })
  }

  lightClient(address: Address): Contract<typeof LIGHT_CLIENT_ABI> {
    const { client } = this
    return new Contract(address, { client, account: this.#account, abi: LIGHT_CLIENT_ABI })
  }

  async answerTo(channel: number, first: number): Promise<readonly [number, Uint8Array]> {
    const range = { isAnswers: true, first, count: 1 }
    const [block = 0] = await this.blocksOf(channel, range)
    const [content = new Uint8Array()] = await this.contents(channel, range)
    return [block, content]
  }

  async blocksOf(channel: number, { isAnswers, first, count }: ContentRange): Promise<number[]> {
    const blocks: number[] = []
    for (let at = 0; at < count; at += BLOCKS_PER_CALL) {
      const size = Math.min(BLOCKS_PER_CALL, count - at)
      const [found] = await this.messenger.call('blocksOf', channel, isAnswers, first + at, size)
      blocks.push(...found.map(Number))
    }
    return blocks
  }

  /** Messages that were sent, or answers that were given, in order. Throws `RELAY_MISSING_EVENT`. */
  async contents(channel: number, range: ContentRange): Promise<readonly Uint8Array[]> {
    const kind = range.isAnswers ? ANSWER : MESSAGE
    const found = new Map<number, Uint8Array>()
    for (const block of new Set(await this.blocksOf(channel, range))) {
      const { receipts } = await this.client.getBatchReceiptsByBlockNumberAndRange(block)
      for (const log of receipts.flatMap(({ logs }) => logs)) {
        if (!this.#isOurs(log, kind, channel)) continue
        const [, , sequence = new Uint8Array()] = log.topics
        found.set(Number(bytesToBigInt(sequence)), contentOf(log.data))
      }
    }
    return Array.from({ length: range.count }, (_, index) => {
      const content = found.get(range.first + index)
      if (content === undefined) {
        throw new MissingEventError(this.name, `${channel}/${range.first + index}`)
      }
      return content
    })
  }

  /** The last heads of a block, or of one of its transactions. Throws `RELAY_MISSING_EVENT`. */
  async headsIn(block: number, channel: number, hash?: string): Promise<HeadsPlace> {
    const { receipts } = await this.client.getBatchReceiptsByBlockNumberAndRange(block)
    for (const { logs, transactionHash } of receipts.toReversed()) {
      const log = logs.findLast((one) => this.#isOurs(one, HEADS, channel))
      if (log === undefined || (hash !== undefined && hash !== transactionHash)) continue
      const numberAt = (word: number): number =>
        Number(bytesToBigInt(log.data.subarray(WORD * word, WORD * (word + 1))))
      return { sent: numberAt(0), answered: numberAt(2), block, transactionHash }
    }
    throw new MissingEventError(this.name, `${channel}, block ${block}`)
  }

  async provenReceipt(hash: string): Promise<ProvenReceipt> {
    const [found, { supportedVersion }] = await Promise.all([
      this.client.getTransactionReceiptByHashWithProof(hash),
      this.client.node.getClientVersion(),
    ])
    if (found === undefined) throw new MissingEventError(this.name, hash)
    const { receipt, proof } = found
    const { blockNumber, transactionIndex } = receipt
    const bytes = encodeReceipt(chainReceiptOf(receipt), versionRules(supportedVersion))
    return [blockNumber, transactionIndex, bytes, encodeProof(transactionIndex, proof)]
  }

  async header(number: number): Promise<SignedHeader> {
    const view = await this.client.getBlockHeaderByNumber(number, true)
    return { header: chainHeaderOf(view), signatures: view.signatures ?? [] }
  }

  /** Makes calls in one transaction. Returns the reasons of those that failed. */
  async run(calls: readonly ContractCall[]): Promise<readonly string[]> {
    const { suite } = this.#account
    const { events } = await this.#courier.send(
      'run',
      concatBytes(
        ...calls.flatMap(({ to, data }) => [fromHex(to), integerBytes(data.length, 4), data]),
      ),
    )
    return events.map(
      ({ args }) => decodeErrorText(fromHex(args.reason), suite) ?? `failed: ${args.reason}`,
    )
  }

  /** Lets the group make a block, which proves the one before. */
  async makeBlock(): Promise<void> {
    await this.run([])
  }

  async refusalOf({ to, data }: ContractCall): Promise<string | undefined> {
    const { address, suite } = this.#account
    const { status, output } = await this.client.call(address, to, data)
    return status === 0 ? undefined : (decodeErrorText(output, suite) ?? `status ${status}`)
  }

  #isOurs({ address, topics }: ReceiptLog, kind: string, channel: number): boolean {
    const [first = new Uint8Array(), second = new Uint8Array()] = topics
    const isMessenger = address.toLowerCase() === `0x${this.messenger.address}`
    return isMessenger && toHex(first) === kind && bytesToBigInt(second) === BigInt(channel)
  }
}

/** The message or answer in the data of an event `Content`. */
export function contentOf(data: Uint8Array): Uint8Array {
  const length = Number(bytesToBigInt(data.subarray(WORD, 2 * WORD)))
  return data.subarray(2 * WORD, 2 * WORD + length)
}
