import {
  encodeTransactionList,
  type HashText,
  type NodeId,
  Transaction,
} from '@bcos-ts/protocol/internal'
import type { TxPool } from '@bcos-ts/protocol/ports'
import { encodeSyncPacket, type SyncPacket } from '../packet.ts'
import { ROUND_MAX } from './step.ts'

/** Size of packets that this node creates. */
const PACKET_BYTES = 4_194_304
/** Target size of an answer to a request for transactions. */
const ANSWER_BYTES_MAX = 33_554_432
/**
 * P2P packet type of transactions that are forwarded along the distribution tree, or sent directly
 * by the node that a client gave them to.
 */
export const FIRST_HOP = 1
export const ORDINARY = 0

export type TransactionsPacket = Extract<
  SyncPacket,
  { readonly type: 'transactions' | 'signedTransactions' }
>

export interface OutboxHost {
  readonly pool: Pick<TxPool, 'get'>
  readonly send: (to: readonly NodeId[], payload: Uint8Array, packetType: number) => void
  /** Whether a node is known to run bcos-ts. */
  readonly isBcosTsPeer: (nodeId: NodeId) => boolean
}

/** Sends complete transactions, in the form that each peer reads. */
export class TransactionOutbox {
  readonly #host: OutboxHost

  constructor(host: OutboxHost) {
    this.#host = host
  }

  /** Sends a packet of transactions to peers. Only bcos-ts nodes receive the signers. `payload` is the packet if already encoded. */
  spread(
    to: readonly NodeId[],
    packet: TransactionsPacket,
    {
      packetType,
      payload,
    }: { readonly packetType: number; readonly payload?: Uint8Array | undefined },
  ): void {
    const { isBcosTsPeer, send } = this.#host
    const isFor = (id: NodeId): boolean => packet.type === 'transactions' || isBcosTsPeer(id)
    const readers = to.filter(isFor)
    if (readers.length > 0) send(readers, payload ?? encodeSyncPacket(packet), packetType)
    if (readers.length === to.length) return
    const others = to.filter((id) => !isFor(id))
    send(others, encodeSyncPacket(withoutSigners(packet)), packetType)
  }

  answer(to: NodeId, hashes: readonly HashText[]): void {
    const kind = { startIndex: undefined, packetType: ORDINARY, bytesMax: ANSWER_BYTES_MAX }
    this.sendWhole([to], hashes, kind)
  }

  /**
   * Sends those of the given transactions that are still in the pool, in packets of limited size.
   */
  sendWhole(
    to: readonly NodeId[],
    hashes: readonly HashText[],
    kind: {
      readonly startIndex: number | undefined
      readonly packetType: number
      readonly bytesMax: number
    },
  ): void {
    const { startIndex, packetType, bytesMax } = kind
    let batch: Transaction[] = []
    let bytes = 0
    let total = 0
    const flush = (): void => {
      if (batch.length === 0) return
      const plain = {
        type: 'transactions',
        list: encodeTransactionList(batch),
        startIndex,
      } as const
      const signers = to.some(this.#host.isBcosTsPeer) ? Transaction.takeSigners(batch) : undefined
      const signed = signers && ({ ...plain, type: 'signedTransactions', signers } as const)
      this.spread(to, signed ?? plain, { packetType })
      batch = []
      bytes = 0
    }
    for (const hash of hashes) {
      const transaction = this.#host.pool.get(hash)
      if (transaction === undefined) continue
      const { length } = transaction.raw
      if (total + length > bytesMax) break
      if (bytes + length > PACKET_BYTES || batch.length >= ROUND_MAX) flush()
      batch.push(transaction)
      bytes += length
      total += length
    }
    flush()
  }
}

export function withoutSigners({ list, startIndex }: TransactionsPacket): TransactionsPacket {
  return { type: 'transactions', list, startIndex }
}
