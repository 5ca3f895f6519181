/**
 * Produces blocks while a group with the extension `ethereum` is idle, by submitting heartbeats: transactions without
 * effect. Ethereum's tools wait for confirmations and take the time from the latest block, and 2.x makes no empty
 * blocks (protocol/ethereum §4).
 * @module
 */
import {
  bytesToBigInt,
  type Clock,
  EMPTY_BYTES,
  type Startable,
  systemClock,
  type Timers,
} from '@bcos-ts/common/internal'
import {
  type Block,
  type CryptoSuite,
  type KeyPair,
  type NodeId,
  signTransaction,
} from '@bcos-ts/protocol'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import { ETHEREUM_CHAIN_ID_KEY, HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import {
  type BlockStore,
  P2pModule,
  type P2pNetwork,
  protocolIdOf,
  type TxPool,
} from '@bcos-ts/protocol/ports'

/**
 * After a block with Ethereum transactions, an idle group produces this many further blocks,
 * because Ethereum's tools wait for them as confirmations.
 */
const CONFIRMATIONS = 5
/**
 * Interval between the blocks that an idle group produces as confirmations. Shorter than the second
 * after which a leader without transactions hands over to the next one.
 */
const CONFIRMATION_MS = 900
/**
 * While a client polls the block number, an idle group keeps producing blocks at `intervalMs`,
 * until the last Ethereum transaction has this many confirmations.
 */
const WATCHED = { confirmations: 64, intervalMs: 2000 }
/** If the latest block is older than `ageMs`, a client's request triggers a new block and waits up to `waitMs` for it. */
const FRESH = { ageMs: 15_000, waitMs: 3000 }
/**
 * Maximum number of blocks that clients can make an idle group produce between two user
 * transactions, in total and per client. The limit per client keeps one that polls for ever from
 * using up the total.
 */
const REQUESTS_MAX = { all: 256, ofAsker: 16 }
/**
 * Recipients of the transactions that sealers send themselves, and that do not count as user
 * activity: heartbeats (transactions without effect that make a block), and the rPBFT rotation of
 * sealers that those blocks can trigger.
 */
const SEALER_RECIPIENTS: ReadonlySet<string | undefined> = new Set([
  HEARTBEAT_ADDRESS,
  addressOfNative('workingSealerManager'),
])

/** What {@link createIdleBlocks} needs: the node's identity, the parts of its group, and the heartbeat interval. */
export interface IdleBlocksInit {
  readonly self: NodeId
  readonly keys: KeyPair
  readonly suite: CryptoSuite
  readonly timers: Timers
  readonly clock?: Clock
  /**
   * If given, a node that does not seal forwards its clients' requests for a fresh block to the
   * sealers.
   */
  readonly network?: Pick<P2pNetwork, 'register' | 'multicast'>
  readonly chainId: number
  readonly groupId: number
  readonly chain: Pick<
    BlockStore,
    'height' | 'headHash' | 'membership' | 'systemConfig' | 'onCommit' | 'head'
  >
  readonly pool: Pick<TxPool, 'size' | 'submit'>
  /** Longest time without a block, ms. @default 0, which means no limit */
  readonly heartbeatMs?: number | undefined
}

/**
 * Creates the component that submits a heartbeat transaction when an idle group needs a block. The component does
 * nothing without the extension `ethereum`. For `wantBlock`, see `GroupService`.
 */
export function createIdleBlocks(
  init: IdleBlocksInit,
): Startable & { readonly wantBlock: (asker?: string) => Promise<void> | undefined } {
  return new IdleBlocks(init)
}

class IdleBlocks implements Startable {
  readonly #init: IdleBlocksInit
  readonly #clock: Clock
  readonly #protocolId: number
  readonly #requestsOf = new Map<string, number>()
  #requests = 0
  /** Blocks since the last one with Ethereum transactions. */
  #confirmations = Infinity
  #latestMs = 0
  #isWatched = false
  #isRunning = false
  #awaited: Promise<void> | undefined
  #endWait: (() => void) | undefined
  #cancel: (() => void) | undefined
  #stops: readonly ((() => void) | undefined)[] = []

  constructor(init: IdleBlocksInit) {
    this.#init = init
    this.#clock = init.clock ?? systemClock
    this.#protocolId = protocolIdOf(init.groupId, P2pModule.idle)
  }

  start(): void {
    const { chain, network } = this.#init
    this.#isRunning = true
    this.#latestMs = Number(chain.head().timestamp)
    this.#stops = [
      chain.onCommit(({ block }) => this.#onBlock(block)),
      network?.register(this.#protocolId, (_message, from) => this.#onRequest(from)),
    ]
    this.#schedule()
  }

  stop(): void {
    this.#isRunning = false
    for (const stop of [...this.#stops, this.#cancel, this.#endWait]) stop?.()
  }

  readonly wantBlock = (asker?: string): Promise<void> | undefined => {
    if (!this.#isRunning) return undefined
    if (!this.#isWatched) {
      this.#isWatched = true
      if (this.#isConfirming()) this.#schedule()
    }
    if (asker === undefined || this.#ageMs() < FRESH.ageMs) return undefined
    const used = this.#requestsOf.get(asker) ?? 0
    if (used < REQUESTS_MAX.ofAsker && this.#request()) this.#requestsOf.set(asker, used + 1)
    return this.#awaited
  }

  /** Age of the latest block. The absolute value is needed because a genesis without a time has a timestamp in the far future. */
  #ageMs(): number {
    return Math.abs(this.#clock.nowMs() - this.#latestMs)
  }

  #isConfirming(): boolean {
    return (
      this.#isWatched &&
      this.#confirmations >= CONFIRMATIONS &&
      this.#confirmations < WATCHED.confirmations
    )
  }

  #onBlock({ transactions }: Block): void {
    const hasEthereum = transactions.some(({ ethereum }) => ethereum !== undefined)
    this.#confirmations = hasEthereum ? 0 : this.#confirmations + 1
    if (hasEthereum || transactions.some(({ to }) => !SEALER_RECIPIENTS.has(to))) {
      this.#requests = 0
      this.#requestsOf.clear()
    }
    this.#latestMs = this.#clock.nowMs()
    this.#isWatched = false
    this.#endWait?.()
    this.#schedule()
  }

  #onRequest(from: NodeId): void {
    const { sealers, observers, workingSealers } = this.#init.chain.membership()
    if (!workingSealers.includes(this.#init.self) || this.#ageMs() < CONFIRMATION_MS) return
    if (observers.includes(from) || sealers.includes(from)) this.#request()
  }

  /**
   * Makes the idle group produce a block, unless one is already awaited or the limit
   * `REQUESTS_MAX.all` is reached. Returns whether it has asked for one.
   */
  #request(): boolean {
    const { chain, timers, network, self } = this.#init
    if (this.#awaited !== undefined || this.#requests >= REQUESTS_MAX.all) return false
    if (chain.systemConfig(ETHEREUM_CHAIN_ID_KEY) === undefined) return false
    this.#requests += 1
    this.#awaited = new Promise((resolve) => {
      const cancel = timers.after(FRESH.waitMs, () => this.#endWait?.())
      this.#endWait = () => {
        cancel()
        this.#awaited = this.#endWait = undefined
        resolve()
      }
    })
    const { workingSealers } = chain.membership()
    if (workingSealers.includes(self)) submitHeartbeat(this.#init)
    else
      network?.multicast(workingSealers, {
        protocolId: this.#protocolId,
        packetType: 0,
        payload: EMPTY_BYTES,
      })
    return true
  }

  #schedule(): void {
    const { timers, heartbeatMs = 0 } = this.#init
    this.#cancel?.()
    const usualMs = this.#confirmations < CONFIRMATIONS ? CONFIRMATION_MS : heartbeatMs || Infinity
    const isRequested =
      this.#isConfirming() && this.#requests < REQUESTS_MAX.all && WATCHED.intervalMs < usualMs
    if (!isRequested && usualMs === Infinity) return
    this.#cancel = timers.after(isRequested ? WATCHED.intervalMs : usualMs, () => {
      if (isRequested) this.#request()
      else if (this.#init.pool.size() === 0) submitHeartbeat(this.#init)
      this.#schedule()
    })
  }
}

/**
 * Submits a heartbeat, a transaction without effect that makes the group produce a block, if this
 * node is a voting sealer. The heartbeats of all sealers have the same nonce and expire with the
 * next block, so that block contains only one.
 */
function submitHeartbeat(init: IdleBlocksInit): void {
  const { chain, pool, self, keys, suite } = init
  if (chain.systemConfig(ETHEREUM_CHAIN_ID_KEY) === undefined) return
  if (!chain.membership().workingSealers.includes(self)) return
  const fields = {
    nonce: bytesToBigInt(chain.headHash()),
    gasPrice: 0n,
    gas: 0n,
    blockLimit: BigInt(chain.height() + 1),
    to: HEARTBEAT_ADDRESS,
    value: 0n,
    data: EMPTY_BYTES,
    chainId: BigInt(init.chainId),
    groupId: BigInt(init.groupId),
    extraData: EMPTY_BYTES,
  }
  pool.submit(signTransaction(fields, keys, suite))
}
