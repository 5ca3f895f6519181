/**
 * The input and the output of executing a transaction, under the rules of 2.x and of Ethereum.
 * @module
 */
import type { Address, Receipt } from '@bcos-ts/protocol'
import type { EthereumFields } from '@bcos-ts/protocol/ethereum'
import type { ExecutionNote } from '@bcos-ts/protocol/internal/contracts'

/** Transaction fields that affect the result. A read-only call has the same fields. */
export interface ExecutableTransaction {
  readonly origin: Address
  readonly to: Address | undefined
  readonly value: bigint
  readonly data: Uint8Array
  readonly gas: bigint
  readonly gasPrice: bigint
  /**
   * `false` for a read-only call or a simulation. Only signed transactions have their gas deducted
   * from the sender's prepaid gas balance.
   */
  readonly isSigned: boolean
  /**
   * Present for an Ethereum transaction, whose gas limit is `gas`. An unsigned one is a simulation: its nonce, chain id
   * and sender's code are not checked, it pays no fee if it offers none, and the output of a creation is the code.
   */
  readonly ethereum?: EthereumTerms | undefined
  /**
   * Set if sealers have found that the transaction exceeds their limit on execution effort
   * (extension `work_receipts`). It then fails without running.
   */
  readonly isOverWorkLimit?: true
}

/** The fields that only Ethereum's transactions have. */
export type EthereumTerms = Pick<
  EthereumFields,
  'maxFeePerGas' | 'maxPriorityFeePerGas' | 'accessList' | 'authorizations'
> &
  Partial<Pick<EthereumFields, 'chainId' | 'nonce'>>

/** A receipt whose state root and gas can still change, because they depend on the complete block. */
export type UnrootedReceipt = Omit<Receipt, 'stateRoot' | 'gasUsed'> & {
  stateRoot: Uint8Array
  gasUsed: bigint
  /**
   * Facts for the node's search index, such as payments, that no hash covers. After execution they
   * are moved from the receipts to the executed block.
   */
  notes?: readonly ExecutionNote[] | undefined
}
