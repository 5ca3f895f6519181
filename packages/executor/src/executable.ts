/**
 * What goes into the execution of a transaction, and what comes out, under either set of rules.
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
  /** Only signed transactions are charged to an account. */
  readonly isSigned: boolean
  /**
   * Makes it an Ethereum transaction, whose limit is `gas`. An unsigned one is a simulation: nonce, chain id and the code of
   * its sender are not checked, it pays no fee if it offers none, and the output of a creation is its code.
   */
  readonly ethereum?: EthereumTerms | undefined
  /** With the extension `work_receipts`, sealers have found that it needs too much work. It fails without running. */
  readonly isOverWorkLimit?: true
}

/** The fields that only Ethereum's transactions have. */
export type EthereumTerms = Pick<
  EthereumFields,
  'maxFeePerGas' | 'maxPriorityFeePerGas' | 'accessList' | 'authorizations'
> &
  Partial<Pick<EthereumFields, 'chainId' | 'nonce'>>

/** A receipt without the fields that depend on the complete block. */
export type UnrootedReceipt = Omit<Receipt, 'stateRoot' | 'gasUsed'> & {
  stateRoot: Uint8Array
  gasUsed: bigint
  /** They move into the notes of the block. */
  notes?: readonly ExecutionNote[] | undefined
}
