import {
  bareHex,
  bytesToBigInt,
  type Clock,
  copyOfArgument,
  fromHex,
  type RandomSource,
  systemClock,
  systemRandom,
  systemTimers,
  type Timers,
  to0x,
  toHex,
} from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { type Address, Transaction, TransactionStatus } from '@bcos-ts/protocol'
import type { AnyAbi } from '@bcos-ts/protocol/internal/abi'
import type { SigningAccount } from '../account.ts'
import { AmopClient } from '../amop/amop-client.ts'
import {
  CallFailedError,
  InvalidReplacementError,
  NoPushError,
  OtherSuiteError,
  TransactionFailedError,
  UnverifiedAnswerError,
} from '../errors.ts'
import type { FullyProvenReceipt } from '../json/proof.ts'
import { JsonReader } from '../json/read.ts'
import type { TransactionReceipt } from '../receipt.ts'
import {
  BlockWatch,
  type BlockWatchOptions,
  type WatchParts,
} from '../subscriptions/block-watch.ts'
import {
  EventWatch,
  type EventWatchOptions,
  type LogsListener,
} from '../subscriptions/event-watch.ts'
import { type WatchedLogs, withFullTopics } from '../subscriptions/log-filter.ts'
import { SharedReads } from '../subscriptions/shared-reads.ts'
import type { Subscription } from '../subscriptions/subscription.ts'
import type { Transport } from '../transport.ts'
import { verifiedTransport } from '../verify/verified-transport.ts'
import type { VerifyInit } from '../verify/verify-init.ts'
import { ChainInfo } from './chain-info.ts'
import { reasonOf } from './failure.ts'
import { GroupQueries } from './group-queries.ts'
import { HeightTracker } from './height.ts'
import { address0x } from './hex.ts'
import { HiddenOrder } from './hidden-order.ts'
import { isNeverCommitted } from './never-committed.ts'
import { newerCodeAdvice, unknownInstruction } from './newer-code.ts'
import { NodeApi } from './node-api.ts'
import { type Pace, pacedTransport, paceOf } from './paced-transport.ts'
import { isPermanent } from './refusal.ts'
import { type SubmitOptions, Submitter, type TransactOptions } from './submitter.ts'

/** The options of a {@link Client}. */
export interface ClientInit {
  readonly transport: Transport
  /**
   * @default 1
   */
  readonly groupId?: number
  /** The id of the chain. Default: requested from the node once. */
  readonly chainId?: number | bigint
  /** The hash and signature scheme of the chain. Default: requested from the node once. */
  readonly suite?: CryptoSuite
  /**
   * Time limit for a receipt. Outages within it cause no error. It starts when the rate has let the transaction pass.
   * @default 30_000
   */
  readonly receiptTimeoutMs?: number
  /**
   * Time limit for requests that wait in the queue because a node refuses them for its rate. They fail when the node has accepted none for
   * this time, or for two minutes if it does not say how long to wait. With 0 they fail at once.
   * @default 1_200_000
   */
  readonly rateTimeoutMs?: number
  /**
   * Interval of requests for new blocks where nodes cannot push. All subscriptions of a client share them.
   * @default 1000
   */
  readonly pollMs?: number
  /**
   * Verifies receipts, transactions and headers with the signatures of the sealers, so that a node cannot forge them.
   * Results of `call` and `read`, events and lists have no proof in 2.x: they are what the node says. Default: the node is
   * trusted.
   */
  readonly verify?: VerifyInit
  readonly timers?: Timers
  readonly clock?: Clock
  readonly random?: RandomSource
}

/** Content of a transaction. The client adds nonce, limits, chain and group. */
export interface OutgoingTransaction {
  /** The recipient. Without one, the transaction creates a contract. */
  readonly to?: Address
  readonly data: Uint8Array
  /** Bytes that the chain stores and ignores. */
  readonly extraData?: Uint8Array
}

/** The undecoded result of a read-only call, and the height at which the node executed it. */
export interface CallAnswer {
  /** The status of the call; 0 is success. */
  readonly status: number
  readonly output: Uint8Array
  readonly blockNumber: number
}

const RECEIPT_TIMEOUT_MS_DEFAULT = 30_000
const POLL_MS_DEFAULT = 1000
/** How far the block limit of a new transaction is ahead of the height. The maximum is 1000 blocks; half of it allows for nodes that are behind. */
const BLOCK_LIMIT_AHEAD = 500
const GAS = 300_000_000n
const NONCE_BYTES = 31
/** The most times that `transact` signs a transaction, when leaders keep using its nonce for other transactions. */
const SIGNATURES_MAX = 10
const NO_BYTES: Uint8Array = new Uint8Array(0)

/** One group of a chain: requests, transactions, subscriptions. */
export class Client extends GroupQueries {
  /** Requests about the node itself. */
  readonly node: NodeApi
  readonly timers: Timers
  readonly random: RandomSource
  /** Interval of requests where nodes cannot push, ms. */
  readonly pollMs: number
  readonly #clock: Clock
  readonly #init: ClientInit
  readonly #pace: Pace
  readonly #chain: ChainInfo
  readonly #heights: HeightTracker
  readonly #reads: SharedReads
  readonly #signing: HiddenOrder
  readonly #submitter: Submitter
  readonly #groups: Map<number, Client>
  readonly #amop: AmopClient | undefined
  readonly #subscriptions = new Set<Subscription>()

  constructor(given: ClientInit, shared?: ClientShared) {
    const init = { ...given, transport: pacedTransport(given.transport, given) }
    super(transportOf(init), init.groupId ?? 1)
    const { clock = systemClock, timers = systemTimers, random = systemRandom } = init
    const { pollMs = POLL_MS_DEFAULT, receiptTimeoutMs = RECEIPT_TIMEOUT_MS_DEFAULT } = init
    this.#init = init
    this.#pace = paceOf(init.transport)
    this.timers = timers
    this.random = random
    this.pollMs = pollMs
    this.#clock = clock
    const { node, chain, amop, groups } = shared ?? sharedOf(init, random)
    this.node = node
    this.#chain = chain
    this.#amop = amop
    this.#groups = groups
    this.#groups.set(this.groupId, this)
    this.#heights = new HeightTracker(this, clock)
    this.#reads = new SharedReads(
      { queries: this, timers, clock, pace: this.#pace },
      init.verify === undefined,
    )
    const suite = (): Promise<CryptoSuite> => this.suite()
    this.#signing = new HiddenOrder(this.timers)
    this.#submitter = new Submitter({
      queries: this,
      timers,
      clock,
      receiptTimeoutMs,
      suite,
      pace: this.#pace,
    })
  }

  /** A client for another group of the same chain. To verify its answers, it needs a trusted block of that group. */
  group(groupId: number, verify?: VerifyInit): Client {
    const known = this.#groups.get(groupId)
    if (known !== undefined) return known
    if (this.#init.verify !== undefined && verify === undefined) {
      throw new UnverifiedAnswerError('group', `no trusted block of group ${groupId} was passed`)
    }
    const shared: ClientShared = {
      node: this.node,
      chain: this.#chain,
      groups: this.#groups,
      amop: this.#amop,
    }
    return new Client({ ...this.#init, groupId, ...(verify && { verify }) }, shared)
  }

  /** Closes the transport, which ends all subscriptions and pending requests of all groups. */
  async close(): Promise<void> {
    for (const client of this.#groups.values()) {
      client.#heights.stop()
      client.#submitter.stop()
      for (const subscription of client.#subscriptions) subscription.stop()
    }
    await this.transport.close()
  }

  chainId(): Promise<bigint> {
    return this.#chain.chainId()
  }

  suite(): Promise<CryptoSuite> {
    return this.#chain.suite()
  }

  /** Messages between applications. Throws `SDK_NO_PUSH` where nodes cannot push. */
  get amop(): AmopClient {
    if (this.#amop === undefined) throw new NoPushError('AMOP')
    return this.#amop
  }

  /** Adds nonce, limits, chain and group, and signs. Throws `SDK_OTHER_SUITE`. */
  async sign(account: SigningAccount, transaction: OutgoingTransaction): Promise<Transaction> {
    const { to, data, extraData } = contentOf(transaction)
    const [suite, chainId, height] = await Promise.all([
      this.suite(),
      this.chainId(),
      this.#heights.height(),
    ])
    if (account.suite.name !== suite.name) throw new OtherSuiteError(account.suite.name, suite.name)
    return account.sign({
      nonce: bytesToBigInt(this.random.bytes(NONCE_BYTES)),
      gasPrice: GAS,
      gas: GAS,
      blockLimit: BigInt(height + BLOCK_LIMIT_AHEAD),
      value: 0n,
      chainId,
      groupId: BigInt(this.groupId),
      to,
      data,
      extraData,
    })
  }

  /**
   * Signs and submits a transaction. Returns its hash without waiting for the result. Throws `SDK_TRANSACTION_REFUSED`.
   */
  async submit(
    account: SigningAccount,
    transaction: OutgoingTransaction,
    options?: SubmitOptions,
  ): Promise<string> {
    return this.#submitSigned(await this.sign(account, transaction), options)
  }

  /**
   * Signs and submits a transaction, and waits for the receipt of a success. Throws `SDK_TRANSACTION_FAILED` when it
   * failed in its block, `SDK_TRANSACTION_REFUSED` when a node refused or dropped it, and `SDK_RECEIPT_TIMEOUT` when it
   * is not in a block yet. Test any error with `isOutcomeUnknown` before you send the payload again. It signs again by
   * itself when a block has used the nonce for another account, or when it has expired while it waited for the rate. `abi` contains the errors of the contract.
   */
  async send(
    account: SigningAccount,
    transaction: OutgoingTransaction,
    abi?: AnyAbi,
  ): Promise<TransactionReceipt> {
    return this.requireSuccess(await this.transact(account, transaction), abi)
  }

  /** The same as {@link send}, but returns the receipt of a failure too. */
  async transact(
    account: SigningAccount,
    transaction: OutgoingTransaction,
    { beforeResend }: TransactOptions = {},
  ): Promise<TransactionReceipt> {
    const content = contentOf(transaction)
    for (let count = 1; ; count++) {
      const signed = await this.#signing.run(content, () => this.sign(account, content))
      const { queuedCount } = this.#pace
      const signedAt = Number(signed.blockLimit) - BLOCK_LIMIT_AHEAD
      try {
        return await this.#submitter.transact(signed, { signedAt, beforeResend })
      } catch (error) {
        // A permanent refusal is not signed again, because sealers would refuse the same call again.
        if (!isNeverCommitted(error) || isPermanent(Number(error.details.status))) throw error
        const { never } = error.details
        const hasWaited = this.#pace.queuedCount > queuedCount
        const isCancelled = never === 'nonceUsed' || (never === 'expired' && hasWaited)
        if (!isCancelled || count === SIGNATURES_MAX) throw error
      }
    }
  }

  /** Submits a signed transaction. Returns its hash. Throws `SDK_TRANSACTION_REFUSED`. */
  async sendRawTransaction(raw: Uint8Array | string, options?: SubmitOptions): Promise<string> {
    return this.#submitSigned(await this.#decode(raw), options)
  }

  /** Submits a signed transaction and waits for its receipt, whatever its status. */
  async transactRaw(
    raw: Uint8Array | string,
    { beforeResend }: TransactOptions = {},
  ): Promise<TransactionReceipt> {
    return this.#submitter.transact(await this.#decode(raw), { beforeResend })
  }

  /**
   * The same as {@link transactRaw} for a transaction whose outcome is unknown. It is executed at most once. The error
   * passes `isNeverCommitted` when the chain proves that it never will be.
   */
  async resend(
    raw: Uint8Array | string,
    { beforeResend }: TransactOptions = {},
  ): Promise<TransactionReceipt> {
    return this.#submitter.transact(await this.#decode(raw), { wasSent: true, beforeResend })
  }

  /**
   * Sends a transaction with the nonce and the block limit of `raw`, so that at most one of them is executed. Without
   * `transaction` it has the same content. Returns the receipt of the one that is committed, whatever its status. Throws
   * `SDK_INVALID_REPLACEMENT`, and the errors of {@link resend}.
   */
  async replace(
    account: SigningAccount,
    raw: Uint8Array | string,
    transaction?: OutgoingTransaction,
  ): Promise<TransactionReceipt> {
    const content = transaction && contentOf(transaction)
    const [old, suite] = [await this.#decode(raw), await this.suite()]
    const { nonce, blockLimit, gas, value, chainId, groupId } = old
    if (groupId !== BigInt(this.groupId) || chainId !== (await this.chainId())) {
      throw new InvalidReplacementError(
        to0x(old.hash),
        `it is for chain ${chainId}, group ${groupId}`,
      )
    }
    const { to, data, extraData } = content ?? old
    const signed = await account.sign({
      nonce,
      // A random gas price makes the bytes differ, because pools refuse the hash of a dropped transaction. No group charges this field.
      gasPrice: GAS + bytesToBigInt(this.random.bytes(4)),
      gas,
      // The replacement keeps the block limit. With a later one, nodes could forget the nonce of the first transaction while the second is
      // still valid.
      blockLimit,
      to,
      value: transaction === undefined ? value : 0n,
      data,
      chainId,
      groupId,
      extraData,
    })
    // The senders of both signatures are compared, because the account of a successor has another address than its key.
    if (old.sender(suite) !== signed.sender(suite)) {
      throw new InvalidReplacementError(to0x(old.hash), 'another account has signed it')
    }
    return this.#submitter.transact(signed, { wasSent: true, isReplacement: true })
  }

  /** The same as {@link transactRaw}, with proofs that transaction and receipt are in their block. */
  async sendRawTransactionAndGetProof(raw: Uint8Array | string): Promise<FullyProvenReceipt> {
    return this.#submitter.transactWithProof(await this.#decode(raw))
  }

  /** Waits until the transaction is in a block. Throws `SDK_RECEIPT_TIMEOUT`. */
  waitForReceipt(hash: string): Promise<TransactionReceipt> {
    return this.#submitter.waitForReceipt(hash)
  }

  /** The receipt of a success. Throws `SDK_TRANSACTION_FAILED` with the message of the contract. */
  async requireSuccess(receipt: TransactionReceipt, abi?: AnyAbi): Promise<TransactionReceipt> {
    if (receipt.status === 0) return receipt
    const reason = reasonOf(receipt, await this.suite(), abi)
    const instruction = unknownInstruction(receipt)
    // If the request for the chain id fails, only the advice is left out: the caller must get the error of the transaction.
    const isOlder =
      instruction !== undefined && (await this.getEthereumChainId().catch(() => 0)) === undefined
    const advice = isOlder && { advice: newerCodeAdvice(instruction) }
    throw new TransactionFailedError(receipt, { ...reason, ...advice })
  }

  /**
   * A read-only call. Returns the result of a failure too. The answer has no proof: {@link ClientInit.verify} does not
   * apply.
   */
  async call(from: Address, to: Address, data: Uint8Array): Promise<CallAnswer> {
    data = copyOfArgument(data, 'data')
    const answer = await this.#call(from, to, data)
    // If a call from the zero address gives nothing or is refused as frozen, it is repeated from a random address. C++ nodes do not execute
    // a call from the zero address, and report no error. A committee can also freeze that address.
    const isEmpty = answer.status === 0 && answer.output.length === 0
    const isFrozen = answer.status === TransactionStatus.accountFrozen
    if (!(isEmpty || isFrozen) || !/^(?:0x)?0{40}$/.test(from)) return answer
    const again = await this.#call(toHex(this.random.bytes(20)), to, data)
    return again.status === 0 || isFrozen ? again : answer
  }

  async #call(from: Address, to: Address, data: Uint8Array): Promise<CallAnswer> {
    const request = { from: address0x(from), to: address0x(to), value: '0x0', data: to0x(data) }
    const answer = new JsonReader('call', await this.request('call', request))
    return {
      status: answer.number('status'),
      output: answer.bytes('output'),
      blockNumber: answer.number('currentBlockNumber'),
    }
  }

  /**
   * The output of a successful read-only call. Throws `SDK_CALL_FAILED` with the message of the contract. The answer has
   * no proof, like that of {@link call}.
   */
  async read(from: Address, to: Address, data: Uint8Array, abi?: AnyAbi): Promise<Uint8Array> {
    const { status, output } = await this.call(from, to, data)
    if (status === 0) return output
    const reason = reasonOf({ to, status, output }, await this.suite(), abi)
    throw new CallFailedError(address0x(to), status, reason)
  }

  /**
   * Reports every block number once, in order, also after lost connections: from `from` on, or from the next new block.
   * Waits for the promise of a listener.
   */
  watchBlocks(
    listener: (number: number) => void | Promise<void>,
    options: BlockWatchOptions = {},
  ): Subscription {
    return this.#keep((parts) => new BlockWatch(parts, listener, options))
  }

  /** Reports every log once, in chain order, also after lost connections. Waits for the promise of a listener. */
  watchEvents(
    logs: WatchedLogs,
    onLogs: LogsListener,
    options: EventWatchOptions = {},
  ): Subscription {
    const padded = withFullTopics(logs)
    return this.#keep((parts) => new EventWatch({ ...parts, logs: padded, onLogs }, options))
  }

  /** Starts a subscription and remembers it, so that it ends with the client. */
  #keep(start: (parts: WatchParts) => Subscription): Subscription {
    const reads = this.#reads
    const onOver = (): void => {
      this.#subscriptions.delete(subscription)
      if (this.#subscriptions.size === 0) reads.forgetBlocks()
    }
    const { timers, pollMs } = this
    const subscription = start({ queries: this, reads, timers, clock: this.#clock, pollMs, onOver })
    this.#subscriptions.add(subscription)
    return subscription
  }

  async #submitSigned(transaction: Transaction, options?: SubmitOptions): Promise<string> {
    await this.#submitter.submit(transaction, options)
    return to0x(transaction.hash)
  }

  async #decode(raw: Uint8Array | string): Promise<Transaction> {
    const bytes = typeof raw === 'string' ? fromHex(raw) : copyOfArgument(raw, 'raw')
    return new Transaction(bytes, await this.suite())
  }
}

/** Copies the content, because the caller may use its buffers again while the client waits for the node. */
function contentOf({ to, data, extraData }: OutgoingTransaction) {
  return {
    ...(to !== undefined && { to: bareHex(to) }),
    data: copyOfArgument(data, 'data'),
    extraData: copyOfArgument(extraData ?? NO_BYTES, 'extraData'),
  }
}

function transportOf(init: ClientInit): Transport {
  const { transport, groupId = 1, verify } = init
  if (verify === undefined) return transport
  return verifiedTransport({ transport, groupId, verify, chain: new ChainInfo(transport, init) })
}

/** The state that all clients of one chain share. */
interface ClientShared {
  readonly node: NodeApi
  readonly chain: ChainInfo
  readonly groups: Map<number, Client>
  readonly amop: AmopClient | undefined
}

function sharedOf(init: ClientInit, random: RandomSource): ClientShared {
  const { transport } = init
  return {
    node: new NodeApi({ transport }),
    chain: new ChainInfo(transport, init),
    groups: new Map(),
    amop: transport.push && new AmopClient(transport.push, { random }),
  }
}
