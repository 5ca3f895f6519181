/**
 * Decides whether a node currently accepts transactions from clients (protocol/transactions §3). Transactions from
 * peers skip this check.
 * @module
 */
import { type Transaction, TX_GAS_LIMIT_DEFAULT } from '@bcos-ts/protocol/internal'
import type {
  BlockStore,
  ImportResult,
  NodeRole,
  Synchronizer,
} from '@bcos-ts/protocol/internal/ports'
import { PoolResult } from './results.ts'

/**
 * Up to this data size, the base gas is not checked. Such a transaction costs the group little, and gets a failed
 * receipt as on C++ nodes.
 */
const SMALL_BYTES = 100_000

/** The gas that a transaction costs before its code runs. */
export type IntrinsicGas = (data: Uint8Array, isCreation: boolean) => number

export interface AdmissionTerms {
  readonly role: NodeRole
  readonly sync: Pick<Synchronizer, 'isFarBehind' | 'difference'>
  readonly chain: Pick<BlockStore, 'systemConfig'>
  readonly intrinsicGas: IntrinsicGas | undefined
}

/**
 * Returns the reason to refuse a client's transaction, or `undefined` to accept it. The reasons:
 * this node is no member of the group, it has halted or is far behind, or the transaction's data
 * alone cost more than the gas limit.
 */
export function refusalOfClient(
  transaction: Pick<Transaction, 'dataStart' | 'dataEnd' | 'data' | 'to' | 'ethereum'> | undefined,
  { role, sync, chain, intrinsicGas }: AdmissionTerms,
): ImportResult | undefined {
  if (role === 'free') return PoolResult.notInGroup
  if (sync.difference() !== undefined) return PoolResult.halted
  if (sync.isFarBehind()) return PoolResult.syncing
  if (transaction === undefined || transaction.dataEnd - transaction.dataStart <= SMALL_BYTES)
    return undefined
  // An Ethereum transaction has its own gas limit, which the pool checks.
  if (transaction.ethereum !== undefined) return undefined
  const limit = Number(chain.systemConfig('tx_gas_limit')?.value ?? TX_GAS_LIMIT_DEFAULT)
  const gas = intrinsicGas?.(transaction.data, transaction.to === undefined) ?? 0
  return gas > limit ? PoolResult.tooExpensive : undefined
}
