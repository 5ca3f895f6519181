/**
 * A full block that the next leader proposes while the votes on its parent are under way. The other sealers keep the proposal until they
 * have committed that parent, so a block takes two network delays instead of three.
 * @module
 */
import { type HashText, SEALED_BYTES_MAX, type Transaction } from '@bcos-ts/protocol/internal'
import type { ExecutedBlock } from '@bcos-ts/protocol/ports'
import type { PbftHost } from './host.ts'

/** The system tables through which a block can change the limit of transactions or the sealers of the next block. */
const TABLES_OF_RULES: ReadonlySet<string> = new Set(['_sys_config_', '_sys_consensus_'])

/**
 * The transactions of a full block that is valid after this uncommitted parent, or `undefined` if that is not certain.
 * A refused proposal would cost a view, so no client may be able to cause one.
 */
export function transactionsAfter(
  { block, tables }: ExecutedBlock,
  pool: PbftHost['pool'],
  count: number,
): readonly Transaction[] | undefined {
  const { header, transactions: mined } = block
  if (pool.size() < mined.length + count) return undefined
  if (pool.hasCppMembers() || pool.budget?.needsTrial(count) === true) return undefined
  // The pool has one transaction for each nonce. If it has the parent's transactions, no other one in it has a nonce of the parent.
  const except = new Set<HashText>()
  for (const { hashText } of mined) {
    if (pool.get(hashText) === undefined) return undefined
    except.add(hashText)
  }
  const next = pool.fetch(count, except, SEALED_BYTES_MAX)
  // The validity of an Ethereum transaction depends on balances.
  const isCertain = (one: Transaction): boolean =>
    one.ethereum === undefined && one.blockLimitNumber > header.number && !except.has(one.hashText)
  if (next.length < count || !next.every(isCertain)) return undefined
  return tables.hashedTables().some(({ table }) => TABLES_OF_RULES.has(table)) ? undefined : next
}
