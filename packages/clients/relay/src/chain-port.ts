import {
  bareHex,
  bytesToBigInt,
  concatBytes,
  fromHex,
  to0x,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import type { SignedHeader } from '@bcos-ts/light-client'
import { type Address, type CryptoSuite, encodeReceipt, versionRules } from '@bcos-ts/protocol'
import { type AbiItem, decodeErrorText, encodeCall } from '@bcos-ts/protocol/internal/abi'
import {
  chainHeaderOf,
  chainReceiptOf,
  type Client,
  Contract,
  decodeInput,
  type ReceiptLog,
  type ReceiptSummary,
  type SigningAccount,
  type TransactOptions,
} from '@bcos-ts/sdk/internal'
import { CONTROL_ABI, COURIER_ABI, MESSENGER_ABI } from './abi.ts'
import { decodeContents, encodeProof, integerBytes } from './encode.ts'
import { AccountHasRightsError, MissingEventError } from './errors.ts'
import { isOldMessenger } from './old-contracts.ts'
import { systemRightsOf } from './rights.ts'
import {
  type ContractCall,
  functionOf,
  type Limits,
  type Reader,
  TargetPort,
} from './target-port.ts'

/** A chain with the contracts that `connectChains` has deployed. */
export interface RelayChain {
  /** The operator's name for the chain. It appears in logs and in the names of channel ends, such as `bank/0`. */
  readonly name: string
  readonly client: Client
  /**
   * Signs the relay's transactions. Contracts that receive messages run with this account's permissions. So use an
   * account that has no permissions and has deployed no contract.
   */
  readonly account: SigningAccount
  readonly messenger: Address
  readonly courier: Address
  /**
   * The numbers of the channels whose health the relay reports in its metrics. The relay also serves all other
   * channels.
   * @default all
   */
  readonly channels?: readonly number[] | undefined
}

/**
 * A `heads` event of the messenger contract, and the transaction that emitted it. For one channel, the event gives how
 * many messages were sent and how many answers were given, each with the head of their hash chain. Proving the event
 * proves all of them.
 */
export interface HeadsPlace {
  readonly sent: number
  readonly answered: number
  /** The head of the hash chain of sent messages, in hexadecimal with `0x`. */
  readonly sentHead: string
  readonly answeredHead: string
  readonly block: number
  readonly transactionHash: string
}

/**
 * A receipt with its Merkle proof, as the arguments of the light client's `isReceipt`: block number, transaction index,
 * encoded receipt and proof.
 */
export type ProvenReceipt = readonly [number, number, Uint8Array, Uint8Array]

/** A message that this chain has received from the other chain, and whether its receiver handled it successfully. */
export interface Arrival {
  readonly message: Uint8Array
  readonly isHandled: boolean
}

export interface ContentRange {
  readonly isAnswers: boolean
  readonly first: number
  readonly count: number
}

const WORD = 32
const BLOCKS_PER_CALL = 1000
/** The byte offset of the payload in an encoded message. The 32 bytes before it hold the payload's length. */
const PAYLOAD_AT = 192
const topicOf = (word: string): string => toHex(utf8(word)).padEnd(2 * WORD, '0')
const HEADS = topicOf('heads')
const MESSAGE = topicOf('message')
export const ANSWER: string = topicOf('answer')

/** Reads the contracts of one chain, and sends transactions to them. */
export class ChainPort extends TargetPort {
  /** The limits of what fits into one transaction. `gas` is half of a chain's default gas limit for a transaction. */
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
  #isOld: boolean | undefined

  constructor({ name, client, account, messenger, courier }: RelayChain) {
    super()
    this.suite = account.suite
    this.name = name
    this.client = client
    this.#account = account
    this.messenger = new Contract(messenger, { client, account, abi: MESSENGER_ABI })
    this.#courier = new Contract(courier, { client, account, abi: COURIER_ABI })
  }

  reader<TAbi extends readonly AbiItem[]>(address: Address, abi: TAbi): Reader<TAbi> {
    return new Contract<TAbi>(address, { client: this.client, account: this.#account, abi })
  }

  async isOld(): Promise<boolean> {
    if (this.#isOld === undefined) {
      // Make a call that throws if the messenger contract is frozen. A frozen contract also refuses the query for its
      // version below, and the resulting guess would be cached for ever.
      await this.messenger.call('channelCount')
      this.#isOld = await isOldMessenger(this.client, this.messenger.address)
    }
    return this.#isOld
  }

  override async checkAccount(): Promise<void> {
    const account = this.#account
    const rights = await systemRightsOf({ client: this.client, account })
    if (rights.length > 0) throw new AccountHasRightsError(this.name, account.address, rights)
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

  /**
   * Reads a range of the messages that this chain has sent, or of the answers that it has given, in order. Throws
   * `RELAY_MISSING_EVENT` if the node lacks one of them.
   */
  async contents(channel: number, range: ContentRange): Promise<readonly Uint8Array[]> {
    if (range.count === 0) return []
    if (!range.isAnswers && !(await this.isOld())) return this.#storedMessages(channel, range)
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
    return this.#inOrder(found, channel, range)
  }

  /**
   * Reads a range of the messages that this chain has received. The messenger contract does not store them, so they are
   * decoded from the transactions that delivered them. Does not work with the oldest messenger contract, version 1.
   */
  async arrivals(
    channel: number,
    range: Omit<ContentRange, 'isAnswers'>,
  ): Promise<readonly Arrival[]> {
    const found = new Map<number, Arrival>()
    for (const block of new Set(await this.blocksOf(channel, { ...range, isAnswers: true }))) {
      const { receipts } = await this.client.getBatchReceiptsByBlockNumberAndRange(block)
      for (const receipt of receipts) {
        for (const [sequence, one] of await this.#arrivalsIn(receipt, channel))
          found.set(sequence, one)
      }
    }
    return this.#inOrder(found, channel, range)
  }

  /**
   * Returns the messages that one transaction delivered, by sequence number. The n-th answer event of the receipt
   * belongs to the n-th message in the transaction's input.
   */
  async #arrivalsIn(
    { logs, status, transactionHash }: ReceiptSummary,
    channel: number,
  ): Promise<readonly (readonly [number, Arrival])[]> {
    const answers = logs.filter((log) => status === 0 && this.#isOurs(log, ANSWER, channel))
    const messages = answers.length > 0 ? await this.#contentsIn(transactionHash) : []
    return answers.flatMap(({ topics: [, , sequence], data }, index) => {
      const message = messages[index]
      if (message === undefined || sequence === undefined) return []
      const isHandled = bytesToBigInt(contentOf(data).subarray(0, WORD)) === 0n
      return [[Number(bytesToBigInt(sequence)), { message, isHandled }] as const]
    })
  }

  async #contentsIn(hash: string): Promise<readonly Uint8Array[]> {
    const transaction = await this.client.getTransactionByHash(hash)
    if (transaction === undefined || bareHex(transaction.to) !== this.messenger.address) return []
    const call = decodeInput([...MESSENGER_ABI, ...CONTROL_ABI], transaction.input, this.suite)
    const contents = call?.args['contents']
    return decodeContents(fromHex(typeof contents === 'string' ? contents : ''))
  }

  #inOrder<T>(
    found: ReadonlyMap<number, T>,
    channel: number,
    { first, count }: Omit<ContentRange, 'isAnswers'>,
  ): readonly T[] {
    return Array.from({ length: count }, (_, index) => {
      const one = found.get(first + index)
      if (one === undefined) throw new MissingEventError(this.name, `${channel}/${first + index}`)
      return one
    })
  }

  /**
   * Finds the channel's last `heads` event, which commits to all its messages and answers so far, in `block`, or only
   * in the transaction `hash` if that is given. Throws `RELAY_MISSING_EVENT` if there is none.
   */
  async headsIn(block: number, channel: number, hash?: string): Promise<HeadsPlace> {
    const { receipts } = await this.client.getBatchReceiptsByBlockNumberAndRange(block)
    for (const { logs, transactionHash } of receipts.toReversed()) {
      const log = logs.findLast((one) => this.#isOurs(one, HEADS, channel))
      if (log === undefined || (hash !== undefined && hash !== transactionHash)) continue
      const wordAt = (word: number): string =>
        to0x(log.data.subarray(WORD * word, WORD * (word + 1)))
      const counts = { sent: Number(wordAt(0)), answered: Number(wordAt(2)) }
      return { ...counts, sentHead: wordAt(1), answeredHead: wordAt(3), block, transactionHash }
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

  /**
   * Sends `calls` in as few transactions as possible, and stops after the first transaction in which a call fails.
   * Returns the reasons for those failures, or an empty list.
   */
  async run(calls: readonly ContractCall[], options?: TransactOptions): Promise<readonly string[]> {
    if (calls.length === 0) return []
    const at = calls.findIndex(({ isDirect }) => isDirect === true)
    const direct = calls[at]
    if (direct === undefined || (await this.isOld())) return this.#runTogether(calls, options)
    const before = await this.run(calls.slice(0, at), options)
    if (before.length > 0) return before
    const { to, data } = direct
    const refusal = this.#reasonOf(await this.client.transact(this.#account, { to, data }, options))
    return refusal === undefined ? this.run(calls.slice(at + 1), options) : [refusal]
  }

  /**
   * Sends an empty transaction so that the group makes a block. A block's receipts can be proven only once the next
   * block exists.
   */
  async makeBlock(): Promise<void> {
    await this.#runTogether([])
  }

  async refusalOf({ to, data }: ContractCall): Promise<string | undefined> {
    return this.#reasonOf(await this.client.call(this.#account.address, to, data))
  }

  #reasonOf(result: { readonly status: number; readonly output: Uint8Array }): string | undefined {
    const { status, output } = result
    return status === 0 ? undefined : (decodeErrorText(output, this.suite) ?? `status ${status}`)
  }

  /**
   * Reads sent messages from the messenger contract's storage. Since version 2 the contract stores them, because events
   * are unreliable on a 2.x chain: they can be missing or false.
   */
  async #storedMessages(channel: number, { first, count }: ContentRange): Promise<Uint8Array[]> {
    const reader = this.reader(this.messenger.address, CONTROL_ABI)
    const messages: Uint8Array[] = []
    while (messages.length < count) {
      const next = first + messages.length
      const [found] = await reader.call('messagesOf', channel, next, count - messages.length)
      let rest = fromHex(String(found))
      if (rest.length === 0) throw new MissingEventError(this.name, `${channel}/${next}`)
      while (rest.length > 0) {
        const size = Number(bytesToBigInt(rest.subarray(PAYLOAD_AT - WORD, PAYLOAD_AT)))
        const end = PAYLOAD_AT + WORD * Math.ceil(size / WORD)
        messages.push(rest.subarray(0, end))
        rest = rest.subarray(end)
      }
    }
    return messages
  }

  async #runTogether(
    calls: readonly ContractCall[],
    options?: TransactOptions,
  ): Promise<readonly string[]> {
    const { suite } = this.#account
    const packed = concatBytes(
      ...calls.flatMap(({ to, data }) => [fromHex(to), integerBytes(data.length, 4), data]),
    )
    const data = encodeCall(functionOf(COURIER_ABI, 'run'), [packed], suite)
    const receipt = await this.client.transact(
      this.#account,
      { to: this.#courier.address, data },
      options,
    )
    const { logs } = await this.client.requireSuccess(receipt, COURIER_ABI)
    return this.#courier
      .decodeEvents(logs)
      .map(({ args }) => decodeErrorText(fromHex(args.reason), suite) ?? `failed: ${args.reason}`)
  }

  #isOurs({ address, topics }: ReceiptLog, kind: string, channel: number): boolean {
    const [first = new Uint8Array(), second = new Uint8Array()] = topics
    const isMessenger = address.toLowerCase() === `0x${this.messenger.address}`
    return isMessenger && toHex(first) === kind && bytesToBigInt(second) === BigInt(channel)
  }
}

/** Extracts the encoded message or answer from the data of a `Content` event. */
export function contentOf(data: Uint8Array): Uint8Array {
  const length = Number(bytesToBigInt(data.subarray(WORD, 2 * WORD)))
  return data.subarray(2 * WORD, 2 * WORD + length)
}
