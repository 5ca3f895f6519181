/**
 * The owner of an open group: the account that is its whole committee in block 0 (protocol/safe-rules).
 * @module
 */
import type { TableDefinition } from '../ports/state-tables.ts'
import type { Address } from '../primitives.ts'
import { SystemTableName } from '../system-tables.ts'

/** The table with the votes, the weights and the threshold of a committee. */
export const COMMITTEE_VOTES: TableDefinition = {
  name: '_sys_committee_votes_',
  keyField: 'key',
  valueFields: 'value,origin,block_limit',
}

type Row = readonly [table: string, key: string, values: Readonly<Record<string, string>>]

/** The rows that `grantCommitteeMember` writes when it founds a committee. They need the table {@link COMMITTEE_VOTES}. */
export function rowsOfOwner(owner: Address): readonly Row[] {
  const { tableAccess, config, consensus } = SystemTableName
  const address = `0x${owner}`
  return [
    ...[tableAccess, config, consensus].map((table): Row => [
      tableAccess,
      table,
      { table_name: table, address, enable_num: '0' },
    ]),
    [COMMITTEE_VOTES.name, 'auth_threshold', { value: '0.500000' }],
    [COMMITTEE_VOTES.name, `${address}_weight`, { value: '1', origin: address }],
  ]
}
