import { bigIntToBytes } from '@bcos-ts/common'
import { type HashText, type Transaction, TransactionStatus } from '@bcos-ts/protocol'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import type { Prng, SimulatedCluster } from '@bcos-ts/testing/simulator'
import type { Checker } from '../checker.ts'
import type { CompanionKind } from '../model/companion.ts'
import type { ModelNode } from '../model/node.ts'
import { DIFFERING_GAS, modelTransaction } from '../model/transaction.ts'
import type { GroupMessage, Machine } from './machine.ts'

/** Lets the checker drop transactions that all nodes have mined. */
interface Accepted {
  readonly transaction: Transaction
  /** The node and its run that accepted the transaction. */
  readonly node: ModelNode
}

export interface ClientsInit {
  readonly cluster: SimulatedCluster<GroupMessage, Machine>
  readonly suite: CryptoSuite
  readonly prng: Prng
  readonly checkers: readonly Checker[]
  readonly companion: CompanionKind
  readonly perSecond: number
  readonly isHonest: (machine: number) => boolean
}

const MS = 1000

/** Clients of all groups. They send to running nodes and remember what honest ones accepted. */
export class Clients {
  /** While it is set, the groups are idle. */
  isPaused = false
  readonly #init: ClientsInit
  readonly #accepted: Accepted[][]
  /** The status with which each transaction was dropped, if its client has got one. */
  readonly #dropped = new Map<HashText, number | undefined>()
  #nonce = 0

  constructor(init: ClientsInit) {
    this.#init = init
    this.#accepted = init.checkers.map(() => [])
  }

  start(): void {
    for (const group of this.#init.checkers.keys()) this.#sendLater(group)
  }

  #sendLater(group: number): void {
    const { cluster, prng, perSecond } = this.#init
    cluster.world.after(prng.between(0, (2 * MS) / perSecond), () => {
      if (!this.isPaused) this.#send(group)
      this.#sendLater(group)
    })
  }

  #send(group: number): void {
    const { cluster, checkers, suite, prng, companion } = this.#init
    const checker = checkers[group]
    const up = prng.shuffled(cluster.up())
    if (checker === undefined || up.length === 0) return
    this.#nonce++
    const place = { height: checker.height(), groupId: group + 1 }
    const transaction = modelTransaction(this.#nonce, suite, place)
    checker.onSubmitted(transaction.hashText)
    // The simple pools do not distribute transactions, so clients send them to all nodes.
    const targets = companion === 'shipping' ? up.slice(0, 1) : up
    for (const machine of targets) this.#submit(group, machine, transaction)
  }

  /** Sends a transaction with these data to one node of the first group. */
  sendValue(machine: number, data: Uint8Array): Transaction {
    const { checkers, suite } = this.#init
    const height = checkers[0]?.height() ?? 0
    const transaction = modelTransaction(++this.#nonce, suite, { height, change: { data } })
    checkers[0]?.onSubmitted(transaction.hashText)
    this.#submit(0, machine, transaction)
    return transaction
  }

  /** Sends the first transaction of an account to one node of the first group. `isDefective`: its results differ between machines. */
  sendOfNewAccount(machine: number, isDefective: boolean): Transaction {
    const { checkers, suite } = this.#init
    const nonce = ++this.#nonce
    const transaction = modelTransaction(nonce, suite, {
      height: checkers[0]?.height() ?? 0,
      keys: suite.keyPair(suite.hash(bigIntToBytes(BigInt(nonce), 32))),
      change: isDefective ? { gas: DIFFERING_GAS } : {},
    })
    checkers[0]?.onSubmitted(transaction.hashText)
    this.#submit(0, machine, transaction)
    return transaction
  }

  #submit(group: number, machine: number, transaction: Transaction): void {
    const { cluster, checkers, isHonest } = this.#init
    const node = cluster.node(machine)?.groups[group]
    // A clock that was set forward expires pending transactions. The client is then notified.
    const isTaken = node?.submit(transaction, (status) => {
      this.#dropped.set(transaction.hashText, status)
      const isOrdinary = transaction.gas !== DIFFERING_GAS
      if (status === TransactionStatus.gasOverflow && isOrdinary && isHonest(machine))
        checkers[group]?.fail(machine, 'progress: an ordinary transaction was dropped for its work')
    })
    if (isTaken === false && this.#init.companion === 'shipping')
      this.#dropped.set(transaction.hashText, undefined)
    if (node === undefined || isTaken !== true || !isHonest(machine)) return
    this.#accepted[group]?.push({ transaction, node })
  }

  /** Whether its client was notified that it will not be mined. */
  isDropped(transaction: HashText): boolean {
    return this.#dropped.has(transaction)
  }

  statusOfDrop(transaction: HashText): number | undefined {
    return this.#dropped.get(transaction)
  }

  /**
   * Transactions that an honest node accepted and that must still be in its pool or in a chain. A node that crashed
   * since then may have lost its pool.
   */
  owed(group: number): readonly Transaction[] {
    const { cluster, checkers } = this.#init
    const checker = checkers[group]
    const open = (this.#accepted[group] ?? []).filter(({ transaction, node }) => {
      const isInThisLife = cluster.node(node.index)?.groups[group] === node
      if (this.#dropped.has(transaction.hashText)) return false
      return isInThisLife && checker?.isMined(transaction.hashText, Infinity) !== true
    })
    this.#accepted[group] = open
    return open.map(({ transaction }) => transaction)
  }
}
