/**
 * Shows to which group a block belongs. Headers do not name their group, and sealers use one key in all groups. Only the
 * genesis block and transactions of 2.x name it, and every later block has their hashes.
 * @module
 */
import { equalBytes, fromUtf8, toHex } from '@bcos-ts/common/internal'
import { type BlockHeader, type CryptoSuite, hashHeader, type Transaction } from '@bcos-ts/protocol'
import { headerOf, inclusionOf, requireLinked, WORKING_SEALERS } from './contents.ts'
import { InvalidEvidenceError } from './errors.ts'
import type { EvidenceLineage } from './format.ts'

/** What a genesis block says (protocol/blocks §6). */
export interface Genesis {
  readonly hash: Uint8Array
  readonly group: number
  readonly isRotating: boolean
  readonly txGasLimit: bigint | undefined
  /**
   * The chain id of the extension `ethereum`, if the group has had it from its start. An extension that was switched on later is not in the
   * genesis block.
   */
  readonly ethereumChainId: bigint | undefined
}

export function genesisOf(header: BlockHeader | undefined, suite: CryptoSuite): Genesis {
  if (header?.number !== 0) throw new InvalidEvidenceError('it has no genesis block')
  const mark = fromUtf8(header.extraData[0] ?? new Uint8Array())
  const [, chainId] = /-ethereum-(\d+)-/.exec(mark) ?? []
  // In the genesis mark, `-storage-` is followed by the flags (only on newer chains), the count of transactions, and then the gas limit.
  const [, gasLimit] = /-storage-(?:(?:0|9223372036854775808)-)?\d+-(\d{6,})/.exec(mark) ?? []
  return {
    hash: hashHeader(header, suite),
    group: Number.parseInt(mark, 10),
    isRotating: mark.split('-')[2]?.toLowerCase() === 'rpbft',
    txGasLimit: gasLimit === undefined ? undefined : BigInt(gasLimit),
    ethereumChainId: chainId === undefined ? undefined : BigInt(chainId),
  }
}

/** Whether sealers accept this transaction only in this group. */
export function namesGroup({ ethereum, to, groupId }: Transaction, group: number): boolean {
  return ethereum === undefined && to !== WORKING_SEALERS && Number(groupId) === group
}

/** How the ancestors of a block show its group: they reach the genesis block, or one has a transaction that names it. */
export type Descent = 'genesis' | 'transaction' | undefined

/**
 * Checks the lineages of evidence, each of which must end with one of `ends`. Returns the descent of a header. It holds
 * only for a header that is trusted or signed, because anyone can make a child of a block.
 */
export function descentsOf(
  lineages: readonly EvidenceLineage[],
  ends: readonly BlockHeader[],
  genesis: Genesis,
  suite: CryptoSuite,
): (header: BlockHeader) => Descent {
  const keyOf = (header: BlockHeader): string => toHex(hashHeader(header, suite))
  const isRooted = (header: BlockHeader): boolean =>
    equalBytes(header.number === 0 ? hashHeader(header, suite) : header.parentHash, genesis.hash)
  const wanted = new Set(ends.map(keyOf))
  const found = new Map<string, Descent>()
  for (const { headers: texts, transactions } of lineages) {
    const headers = texts.map(headerOf)
    requireLinked(headers, suite)
    const [first, last] = [headers[0], headers.at(-1)]
    if (first === undefined || last === undefined || !wanted.has(keyOf(last))) {
      throw new InvalidEvidenceError('a lineage leads to none of its blocks')
    }
    const block = { headers: texts.slice(0, 1), signatures: [] }
    const isOfGroup = transactions.every((one) =>
      namesGroup(inclusionOf({ ...one, ...block }, suite).transaction, genesis.group),
    )
    if (!isOfGroup || (transactions.length === 0 && !isRooted(first))) {
      throw new InvalidEvidenceError(`block ${first.number} is not one of group ${genesis.group}`)
    }
    found.set(keyOf(last), isRooted(first) ? 'genesis' : 'transaction')
  }
  return (header) => (isRooted(header) ? 'genesis' : found.get(keyOf(header)))
}
