/**
 * Finds the owner of a table (protocol/table-owners).
 * @module
 */
import { concatBytes, toHex } from '@bcos-ts/common/internal'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import type { Client } from '../client/client.ts'
import { reasonOf } from '../client/failure.ts'
import { NativeAddress } from './native-contract.ts'

const INSERT = 'insert(string,string,string,string)'
const TEXTS = ['string', 'string', 'string', 'string']
/** These words are part of receipts, so no release can change them. */
const OWNER = / belongs to (0x[0-9a-f]{40})\. /

/**
 * The account or contract that owns a table; `undefined` for a table without one. The chain names it when it refuses a
 * read-only call in which a stranger writes. That works with every storage, while `getTables` needs ordered keys.
 */
export async function ownerOfTable(client: Client, table: string): Promise<string | undefined> {
  const suite = await client.suite()
  const data = concatBytes(selectorOf(INSERT, suite), encodeAbi(TEXTS, [table, 'key', '{}', '']))
  const to = NativeAddress.crud
  const { status, output } = await client.call(toHex(client.random.bytes(20)), to, data)
  if (status === 0) return undefined
  return OWNER.exec(reasonOf({ to, status, output }, suite).reason)?.[1]
}
