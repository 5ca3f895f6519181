/**
 * Where a group stores the extension `ethereum` (protocol/ethereum §1). The state says whether it is on, so lanes, calls,
 * snapshots and replays get the rules of their height.
 * @module
 */
import { assert, fromHex, toHex } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { addressOfNative } from '../addresses.ts'
import type { Block } from '../block.ts'
import type { StateTables, TableDefinition } from '../ports/state-tables.ts'
import type { Address, HashText } from '../primitives.ts'
import type { Receipt } from '../receipt.ts'
import { SystemTableName } from '../system-tables.ts'
import type { Transaction } from '../transaction.ts'

/** Key in `_sys_config_`. With it, the extension applies to all blocks after its `enable_num`. */
export const ETHEREUM_CHAIN_ID_KEY = 'ethereum_chain_id'

/** Key in `_sys_config_`. With it, only a transaction itself administers the group (protocol/ethereum-execution §9). */
export const DIRECT_CALLS_KEY = 'direct_calls'

/** Key in `_sys_config_`: the base fee, in wei. Without it, gas is free. */
export const GAS_PRICE_KEY = 'gas_price'

/** Key in `_sys_config_` that keeps the row of {@link GAS_PRICE_KEY} which the block `enableNumber` has replaced. */
export function formerGasPriceKey(enableNumber: number): string {
  return `${GAS_PRICE_KEY}_before_${enableNumber}`
}

/** Largest chain id; the smallest is 1. */
export const ETHEREUM_CHAIN_ID_MAX: number = 2 ** 32 - 1

/** Nonce and balance of accounts, in decimal digits. An account without a row has the nonce of its `c_` table, and no balance. */
export const ETHEREUM_ACCOUNTS: TableDefinition = {
  name: '_ethereum_accounts_',
  keyField: 'address',
  valueFields: 'nonce,balance',
}

/** Key in {@link ETHEREUM_ACCOUNTS} whose balance is the amount that was minted and not burnt. */
export const TOTAL_SUPPLY_KEY = 'total_supply'

/** Receiver of the 2.x transactions with which sealers make blocks while a group is idle. They cost and change nothing. */
export const HEARTBEAT_ADDRESS: Address = /* @__PURE__ */ addressOfNative('heartbeat')

/** An account that exists from block 0 on. */
export interface GenesisAccount {
  readonly address: Address
  readonly nonce: bigint
  readonly code: Uint8Array
  readonly storage: readonly (readonly [slot: bigint, value: bigint])[]
}

/** The settings with which the extension starts. */
export interface EthereumGenesis {
  readonly chainId: number
  /** In wei, each account once. */
  readonly balances: readonly (readonly [account: Address, balance: bigint])[]
  /** Whether it starts with the extension `direct_calls`, as every new group should. @default false */
  readonly hasDirectCalls?: boolean
  /** Whether block 0 has the contract that Foundry and others use for CREATE2. @default false */
  readonly hasCreate2Deployer?: boolean
  /** Nonces, code and storage in block 0, each account once. */
  readonly accounts?: readonly GenesisAccount[]
}

/** Switches the extension on for all blocks after `blockNumber`, to which the tables belong. */
export function enableEthereum(
  tables: StateTables,
  { chainId, balances, hasDirectCalls }: EthereumGenesis,
  blockNumber: number,
): void {
  const insert = (name: string, key: string, values: Record<string, bigint | number>): void => {
    const row = tables.newEntry({ replacesKey: true })
    for (const [field, value] of Object.entries(values)) row.set(field, String(value))
    const table = tables.open(name)
    assert(table !== undefined, 'the table is a system table, or has just been created')
    table.insert(key, row, undefined)
  }
  insert(SystemTableName.config, ETHEREUM_CHAIN_ID_KEY, { value: chainId, enable_num: blockNumber })
  if (hasDirectCalls === true) {
    insert(SystemTableName.config, DIRECT_CALLS_KEY, { value: 1, enable_num: blockNumber })
  }
  tables.create(ETHEREUM_ACCOUNTS, undefined)
  const supply = balances.reduce((sum, [, balance]) => sum + balance, 0n)
  for (const [key, balance] of [...balances, [TOTAL_SUPPLY_KEY, supply] as const]) {
    insert(ETHEREUM_ACCOUNTS.name, key, { nonce: 0, balance })
  }
}

/**
 * Whether an Ethereum transaction was invalid at its turn. It has used no gas and changed nothing, and the same bytes can
 * succeed in a later block.
 */
export function isSkipped(
  transaction: Transaction,
  { gasUsed }: Pick<Receipt, 'gasUsed'>,
): boolean {
  return transaction.ethereum !== undefined && gasUsed === 0n
}

/** Hashes and positions of the transactions of a block that were not skipped. The index by hash lists them. */
export function settledTransactions({
  transactions,
  receipts,
}: Block): (readonly [hash: HashText, index: number])[] {
  const settled: (readonly [HashText, number])[] = []
  transactions.forEach((transaction, index) => {
    const receipt = receipts[index]
    if (receipt === undefined || !isSkipped(transaction, receipt))
      settled.push([transaction.hashText, index])
  })
  return settled
}

/** Whether a transaction has the form of a heartbeat. Only in a group with the extension is it one. */
export function isHeartbeat(transaction: Transaction): boolean {
  return transaction.to === HEARTBEAT_ADDRESS && transaction.ethereum === undefined
}

/** The native contract that mints and burns, and with which the committee sets the gas price. */
export const BALANCES_ADDRESS: Address = /* @__PURE__ */ addressOfNative('balances')

/** The code that native contracts show: one invalid instruction. */
export const NATIVE_CODE: Uint8Array = Uint8Array.of(0xfe)

const DELEGATION = 'ef0100'
const DELEGATION_BYTES = 23

/** The code of an account that runs the code of `delegate` (EIP-7702). */
export function delegationCode(delegate: Address): Uint8Array {
  return fromHex(DELEGATION + delegate)
}

/** The account to which this code delegates, if it does. */
export function delegateIn(code: Uint8Array): Address | undefined {
  code = bytesArgument(code, 'code')
  const text = code.length === DELEGATION_BYTES ? toHex(code) : ''
  return text.startsWith(DELEGATION) ? text.slice(DELEGATION.length) : undefined
}
