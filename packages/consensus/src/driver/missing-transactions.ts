import type { HashText, NodeId, Transaction } from '@bcos-ts/protocol'
import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import type { CryptoSuite, TxPool } from '@bcos-ts/protocol/ports'
import { decodeTransactionsAnswer, encodeTransactionsRequest } from '../pbft/codec.ts'
import { PbftPacketType, type Proposal } from '../pbft/messages.ts'
import type { CompleteProposal } from '../pbft/proposal.ts'
import type { Spreading } from './extension.ts'
import { isSignedWell, lookInPool } from './transactions.ts'

export interface MissingTransactionsInit {
  readonly pool: Pick<TxPool, 'get' | 'import'>
  readonly suite: CryptoSuite
  readonly outgoing: Pick<Spreading, 'send'>
}

/**
 * Transactions of one height that this node has requested from other sealers (protocol/pbft §6). An answer is used for
 * every proposal that contains its transactions, even when it arrives in a later view.
 */
export class MissingTransactions {
  readonly #init: MissingTransactionsInit
  readonly #requested = new Set<HashText>()
  /** The pool may refuse a transaction that is valid in a block. */
  readonly #received = new Map<HashText, Transaction>()

  constructor(init: MissingTransactionsInit) {
    this.#init = init
  }

  request(proposal: Proposal, to: NodeId): void {
    const { missing } = lookInPool(proposal, this)
    for (const one of missing) this.#requested.add(one.hash)
    const { hash, header } = proposal
    const request = encodeTransactionsRequest({ height: header.number, hash, missing })
    this.#init.outgoing.send(to, PbftPacketType.requestTransactions, request)
  }

  /** Throws a typed error for malformed bytes. Ignores everything after an invalid transaction. */
  receive(payload: Uint8Array, from: NodeId): void {
    const { pool, suite } = this.#init
    for (const raw of decodeTransactionsAnswer(payload).transactions) {
      const transaction = decodeAnyTransaction(raw, suite)
      // Only requested transactions are worth a signature check.
      if (!this.#requested.has(transaction.hashText)) return
      if (!isSignedWell(transaction, suite)) return
      this.#requested.delete(transaction.hashText)
      this.#received.set(transaction.hashText, transaction)
      // Saves gossip a second check.
      pool.import(transaction, from)
    }
  }

  get(hash: HashText): Transaction | undefined {
    return this.#init.pool.get(hash) ?? this.#received.get(hash)
  }

  /** The complete proposal, or `undefined` while transactions are missing. */
  complete(proposal: Proposal): CompleteProposal | undefined {
    return lookInPool(proposal, this).whole
  }

  clear(): void {
    this.#requested.clear()
    this.#received.clear()
  }
}
