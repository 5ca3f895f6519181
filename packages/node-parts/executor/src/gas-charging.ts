import { type Address, SystemTableName } from '@bcos-ts/protocol/internal'
import { OWNER_KEY } from '@bcos-ts/protocol/internal/groups'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { committedConfig } from './committed-config.ts'
import type { GasCharging } from './world.ts'

export const NO_CHARGING: GasCharging = { isOn: false, isExempt: () => false }

/**
 * Reads whether the group deducts the gas of each transaction from a prepaid balance of its sender,
 * and who is exempt from that. Exempt are the governing committee and the "chargers", the accounts
 * that may top up those balances. Uses the state before the block (protocol/execution §14,
 * protocol/system-contracts §10).
 */
export function gasCharging(tables: StateTables): GasCharging {
  if (committedConfig(tables, 'enable_charge_mgr') !== 'on') return NO_CHARGING
  const chargers = (committedConfig(tables, 'charger_list') ?? '').split(',')
  const exempt = new Set<Address>([...committee(tables), ...chargers])
  return { isOn: true, isExempt: (account) => exempt.has(account) }
}

/** The members of the committee, or the owner of a group without one. */
export function committee(tables: StateTables): Address[] {
  const members = tables
    .committedRows(SystemTableName.tableAccess, SystemTableName.tableAccess)
    .filter((row) => !row.isRemoved && Number(row.fields.get('enable_num')) <= tables.parentNumber)
    .map((row) => (row.fields.get('address') ?? '').replace(/^0x/, ''))
  const owner = members.length === 0 ? committedConfig(tables, OWNER_KEY) : undefined
  return owner === undefined || owner === '' ? members : [owner]
}
