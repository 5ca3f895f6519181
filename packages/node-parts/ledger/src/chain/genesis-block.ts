import { bytesToText, toHex } from '@bcos-ts/common'
import {
  type Block,
  CLOSED_GROUP_KEY,
  type CryptoSuite,
  DEFAULT_RULES,
  encodeBlock,
  genesisHeader,
  genesisMembers,
  type GenesisParameters,
  genesisHash,
  sortNodeIds,
  SystemTableName as Name,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import { enableEthereum } from '@bcos-ts/protocol/internal/ethereum'
import {
  EXTENSIONS,
  OWNER_KEY,
  plainExtensionsOf,
  rowsOfTerms,
} from '@bcos-ts/protocol/internal/groups'
import type { StateTables, TableStorage, WriteBatch } from '@bcos-ts/protocol/ports'
import { writeAccounts } from './genesis-accounts.ts'
import { workingSealersOfGenesis } from './genesis-sealers.ts'
import { RowWriter } from './row-writer.ts'

/** The empty storage that receives block 0. */
export interface GenesisTarget {
  readonly storage: Pick<TableStorage, 'commit'>
  readonly suite: CryptoSuite
  /** Creates tables. The argument is the number of the latest block, -1 here. */
  readonly openTables: (parentNumber: number) => StateTables
}

/** Block 0 and the rows written with it (protocol/blocks §7, protocol/system-tables §1). Throws `PROTOCOL_INVALID_GENESIS`. */
function genesisBatch(
  genesis: GenesisParameters,
  { suite, openTables }: Omit<GenesisTarget, 'storage'>,
): WriteBatch {
  const { rules = DEFAULT_RULES } = genesis
  const header = genesisHeader(genesis, suite)
  const block: Block = { header, transactions: [], receipts: [], signatures: [] }
  const hash = toHex(genesisHash(genesis, suite))
  const tables = openTables(-1)
  const rows = new RowWriter(tables)
  rows.put(Name.numberToHash, '0', { value: hash })
  for (const [key, value] of configOf(genesis, rules)) {
    rows.put(Name.config, key, { value: String(value), enable_num: '0' })
  }
  const working = workingSealersOfGenesis(genesis, suite)
  for (const id of sortNodeIds(genesis.sealers)) {
    const type = working.has(id) ? 'wSealer' : 'sealer'
    rows.add(Name.consensus, 'node', { type, node_id: id, enable_num: '0' })
  }
  if (genesis.ethereum !== undefined) {
    enableEthereum(tables, genesis.ethereum, 0)
    writeAccounts(tables, genesis.ethereum, suite, rules)
  }
  rows.put(Name.hashToBlock, hash, { value: bytesToText(encodeBlock(block, suite, rules)) })
  rows.put(Name.currentState, 'current_number', { value: '0' })
  return tables.finish(0)
}

/** Writes block 0 into an empty storage. */
export async function createGenesis(
  genesis: GenesisParameters,
  target: GenesisTarget,
): Promise<void> {
  await target.storage.commit(genesisBatch(genesis, target))
}

function configOf(
  genesis: GenesisParameters,
  rules: VersionRules,
): readonly (readonly [string, string | number])[] {
  const rotation: readonly (readonly [string, string | number])[] =
    genesis.consensusType === 'rpbft'
      ? [
          ['rpbft_epoch_sealer_num', genesis.epochSealerCount],
          ['rpbft_epoch_block_num', genesis.epochBlockCount],
          ['notify_rotate', 0],
        ]
      : []
  const members = genesisMembers(genesis)
  return [
    ['tx_count_limit', genesis.txCountLimit],
    ['tx_gas_limit', genesis.txGasLimit],
    ...rotation,
    ...(rules.hasConsensusTimeout
      ? [['consensus_timeout', genesis.consensusTimeout] as const]
      : []),
    ...(members === undefined ? [] : [[CLOSED_GROUP_KEY, members] as const]),
    ...plainExtensionsOf(genesis).map((name) => [EXTENSIONS[name].key, 1] as const),
    ...(genesis.owner === undefined ? [] : [[OWNER_KEY, genesis.owner] as const]),
    ...rowsOfTerms(genesis.terms ?? {}, genesis.closed?.members ?? []),
  ]
}
