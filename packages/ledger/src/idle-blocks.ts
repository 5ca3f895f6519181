/**
 * Blocks while a group with the extension `ethereum` is idle. Ethereum's tools wait for confirmations, and 2.x makes no
 * empty blocks (protocol/ethereum §4).
 * @module
 */
import { bytesToBigInt, EMPTY_BYTES, type Startable, type Timers } from '@bcos-ts/common'
import { type CryptoSuite, type KeyPair, type NodeId, signTransaction } from '@bcos-ts/protocol'
import { ETHEREUM_CHAIN_ID_KEY, HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/ethereum'
import type { BlockStore, TxPool } from '@bcos-ts/protocol/ports'

/** Blocks that follow one with Ethereum transactions. */
const CONFIRMATIONS = 5
/** Less than the second after which an idle leader gives up its turn. */
const CONFIRMATION_MS = 900

/** A node of a group, and how often it asks for a block. */
export interface IdleBlocksInit {
  readonly self: NodeId
  readonly keys: KeyPair
  readonly suite: CryptoSuite
  readonly timers: Timers
  readonly chainId: number
  readonly groupId: number
  readonly chain: Pick<
    BlockStore,
    'height' | 'headHash' | 'membership' | 'systemConfig' | 'onCommit'
  >
  readonly pool: Pick<TxPool, 'size' | 'submit'>
  /** Longest time without a block, ms. @default 0, which means no limit */
  readonly heartbeatMs?: number | undefined
}

/** Submits a heartbeat when a block is due. It does nothing without the extension, and on a node that does not seal. */
export function createIdleBlocks(init: IdleBlocksInit): Startable {
  const { chain, timers, heartbeatMs = 0 } = init
  let confirmations = 0
  let cancel: (() => void) | undefined
  let unsubscribe: (() => void) | undefined
  const schedule = (): void => {
    cancel?.()
    const delayMs = confirmations > 0 ? CONFIRMATION_MS : heartbeatMs
    if (delayMs === 0) return
    cancel = timers.after(delayMs, () => {
      submitHeartbeat(init)
      schedule()
    })
  }
  return {
    start: () => {
      unsubscribe = chain.onCommit(({ block }) => {
        const hasEthereum = block.transactions.some(({ ethereum }) => ethereum !== undefined)
        confirmations = hasEthereum ? CONFIRMATIONS : Math.max(0, confirmations - 1)
        schedule()
      })
      schedule()
    },
    stop: () => {
      unsubscribe?.()
      cancel?.()
    },
  }
}

/** The heartbeats of all sealers have the same nonce and expire with the next block, so it contains only one. */
function submitHeartbeat(init: IdleBlocksInit): void {
  const { chain, pool, self, keys, suite } = init
  if (pool.size() > 0 || chain.systemConfig(ETHEREUM_CHAIN_ID_KEY) === undefined) return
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
