/**
 * `@bcos-ts/protocol/ethereum`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../ethereum/index.ts'
export {
  BALANCES_ADDRESS,
  delegateIn,
  delegationCode,
  enableEthereum,
  ETHEREUM_ACCOUNTS,
  ETHEREUM_CHAIN_ID_KEY,
  ETHEREUM_CHAIN_ID_MAX,
  type EthereumGenesis,
  formerGasPriceKey,
  GAS_PRICE_KEY,
  type GenesisAccount,
  HEARTBEAT_ADDRESS,
  isHeartbeat,
  isSkipped,
  settledTransactions,
  NATIVE_CODE,
  TOTAL_SUPPLY_KEY,
} from '../ethereum/extension.ts'
export { newerInstructionIn } from '../ethereum/newer-instructions.ts'
export type { AccessListEntry } from '../ethereum/transaction-fields.ts'
export { EthereumTransaction } from '../ethereum/transaction.ts'
