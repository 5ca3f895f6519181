import { fromHex, toHex } from '@bcos-ts/common'
import {
  type Address,
  type Block,
  type NodeId,
  type Transaction,
  TransactionStatus,
} from '@bcos-ts/protocol'
import { rotationDue } from './due.ts'
import type { RpbftHost } from './host.ts'
import { isRotation, rotationTransaction } from './rotation-transaction.ts'

type RotationHost = Pick<
  RpbftHost,
  'chain' | 'suite' | 'rules' | 'keys' | 'random' | 'lottery' | 'chainId' | 'groupId'
>

/** Rotation of one group: what a leader adds to its block, and what the other sealers check. */
export class Rotation {
  readonly #host: RotationHost

  constructor(host: RotationHost) {
    this.#host = host
  }

  /** Whether the next block must start with a rotation. */
  isDue(): boolean {
    const { chain, rules } = this.#host
    return rotationDue(chain, rules).isDue
  }

  /**
   * Whether the last block changed the committee. Its new members learn this from the block, some later than others,
   * and would ignore a proposal that arrives earlier.
   */
  isCommitteeNew(): boolean {
    const { chain } = this.#host
    const before = chain.head().sealerList
    const { workingSealers } = chain.membership()
    return before.length > 0 && before.join() !== workingSealers.join()
  }

  /** The transaction that this node, as leader, adds at the start of a block with a rotation. */
  transaction(): Transaction {
    const { chain } = this.#host
    return rotationTransaction({
      ...this.#host,
      height: chain.head().number,
      parentHash: toHex(chain.headHash()),
    })
  }

  /** Whether this is a rotation that a sealer has signed. Its chain and group ids are swapped. */
  isOfSealer(transaction: Transaction): boolean {
    if (!isRotation(transaction)) return false
    const { chain, suite } = this.#host
    const sender = transaction.sender(suite)
    return chain.membership().sealers.some((id) => this.#accountOf(id) === sender)
  }

  /**
   * Reason to refuse a vote for an executed block, or `undefined`. When a rotation is due, the block must contain it,
   * sent by its proposer or sealer. A leader could use a false proof to skip the rotation (protocol/pbft §13, W17). Other
   * failures, such as an account without gas, are accepted.
   */
  refuses(block: Block, proposer: NodeId): string | undefined {
    const { chain, rules } = this.#host
    if (!rotationDue(chain, rules).isRequired) return undefined
    const [first] = block.transactions
    if (first === undefined || !isRotation(first))
      return 'the due rotation is not the first transaction'
    const { sealers } = chain.membership()
    const sealer = sealers[Number(block.header.sealer)]
    const allowed = [proposer, ...(sealer === undefined ? [] : [sealer])].map((id) =>
      this.#accountOf(id),
    )
    const sender = first.sender(this.#host.suite)
    if (sender === undefined || !allowed.includes(sender))
      return 'the sender of the rotation is not the leader'
    const isRefused = block.receipts[0]?.status === TransactionStatus.precompiledError
    return isRefused ? 'the contract refuses the rotation' : undefined
  }

  #accountOf(id: NodeId): Address {
    return toHex(this.#host.suite.address(fromHex(id)))
  }
}
