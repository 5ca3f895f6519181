/**
 * Finds the owner of a table (protocol/table-owners).
 * @module
 */
import { concatBytes, isBcosError, toHex } from '@bcos-ts/common/internal'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import type { Client } from '../client/client.ts'
import { reasonOf } from '../client/failure.ts'
import { NativeAddress, type NativeUser } from './native-contract.ts'
import { Tables } from './tables.ts'

const INSERT = 'insert(string,string,string,string)'
const TEXTS = ['string', 'string', 'string', 'string']
/** Finds the owner in the refusal of a stranger's write. These words are part of receipts, so no release can change them. */
const OWNER = / belongs to (0x[0-9a-f]{40})\. /

/**
 * The account or contract that owns a table; `undefined` for a table without one. The chain names it when it refuses a
 * read-only call in which a stranger writes. That works with every storage, while `getTables` needs ordered keys.
 */
export async function ownerOfTable(client: Client, table: string): Promise<string | undefined> {
  return OWNER.exec(await refusalOfStranger(client, table))?.[1]
}

/** Whether the access list of a table is checked against the signer of a transaction, as in 2.x, and never against a contract. */
export async function checksOnlySigners(
  { client, account }: NativeUser,
  table: string,
): Promise<boolean> {
  if ((await refusalOfStranger(client, table)).includes(' belongs to ')) return false
  if ((await new Tables(client, account).desc(table)) !== undefined) return true
  return !(await hasTableOwners(client))
}

/** Whether a new table gets an owner. */
export async function hasTableOwners(client: Client): Promise<boolean> {
  const extensions = await client.getExtensions().catch((error: unknown) => {
    // C++ nodes lack the method, and their tables have no owner.
    if (!isBcosError(error, 'SDK_RPC_ERROR')) throw error
    return undefined
  })
  return ['safe_rules', 'table_owners'].some((name) => extensions?.[name]?.isOn === true)
}

/** Why the chain refuses a read-only call in which a random account writes the table; empty if the call does not fail. */
async function refusalOfStranger(client: Client, table: string): Promise<string> {
  const suite = await client.suite()
  const data = concatBytes(selectorOf(INSERT, suite), encodeAbi(TEXTS, [table, 'key', '{}', '']))
  const to = NativeAddress.crud
  const { status, output } = await client.call(toHex(client.random.bytes(20)), to, data)
  return status === 0 ? '' : reasonOf({ to, status, output }, suite).reason
}
