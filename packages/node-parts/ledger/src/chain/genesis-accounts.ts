/**
 * Nonces, code and storage in block 0 of a group with the extension `ethereum` (protocol/ethereum §1).
 * @module
 */
import { bytesToText, fromHex } from '@bcos-ts/common'
import { accountTable, type CryptoSuite, type VersionRules } from '@bcos-ts/protocol/internal'
import {
  ETHEREUM_ACCOUNTS,
  type EthereumGenesis,
  type GenesisAccount,
} from '@bcos-ts/protocol/internal/ethereum'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { RowWriter } from './row-writer.ts'

/** The well-known CREATE2 deployment proxy, which has this address and code on every Ethereum chain. */
const CREATE2_DEPLOYER: GenesisAccount = {
  address: '4e59b44847b379578588920ca78fbf26c0b4956c',
  nonce: 1n,
  code: fromHex(
    `7f${'ff'.repeat(31)}e03601600081602082378035828234f58015156039578182fd5b8082525050506014600cf3`,
  ),
  storage: [],
}

/**
 * Writes the accounts of the genesis file, with the rows that a contract creation would write, but
 * without a manager (an account that may freeze the contract). The extension `ethereum` must
 * already be enabled in `tables`.
 */
export function writeAccounts(
  tables: StateTables,
  { accounts = [], balances, hasCreate2Deployer }: EthereumGenesis,
  suite: CryptoSuite,
  rules: VersionRules,
): void {
  const rows = new RowWriter(tables)
  const balanceOf = new Map(balances)
  const isAdded =
    hasCreate2Deployer === true &&
    accounts.every(({ address }) => address !== CREATE2_DEPLOYER.address)
  for (const { address, nonce, code, storage } of isAdded
    ? [CREATE2_DEPLOYER, ...accounts]
    : accounts) {
    rows.set(ETHEREUM_ACCOUNTS.name, address, {
      nonce: String(nonce),
      balance: String(balanceOf.get(address) ?? 0n),
    })
    if (code.length === 0 && storage.length === 0) continue
    const name = accountTable(address, rules)
    tables.create({ name, keyField: 'key', valueFields: 'value' }, undefined)
    const fields = {
      balance: '0',
      codeHash: bytesToText(suite.hash(code)),
      code: bytesToText(code),
      nonce: '0',
      alive: 'true',
      ethereum: 'true',
    }
    for (const [key, value] of [...Object.entries(fields), ...storage])
      rows.put(name, String(key), { value: String(value) })
  }
}
