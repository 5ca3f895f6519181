/**
 * Reads the data of a stopped group.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { equalBytes, toHex } from '@bcos-ts/common'
import { decodeRaftRecord, decodeVoteRecord } from '@bcos-ts/consensus/internal/wire'
import { type CryptoSuite, standardSuite } from '@bcos-ts/crypto'
import { openBlockStore, OtherGenesisError } from '@bcos-ts/ledger/internal'
import { genesisHash, type GenesisParameters } from '@bcos-ts/protocol'
import type { StoreCipher } from '@bcos-ts/protocol/ports'
import { openVotes } from './encryption/data-encryption.ts'
import { assertVisible } from './file-owners.ts'
import { assertNoCppNode } from './former-node.ts'
import { databaseOf, type GroupData, importedDatabaseOf, withData } from './group-data.ts'
import { assertFormerAgrees } from './import/continue-group.ts'
import { openFormerChain } from './import/former-chain.ts'
import { sharesBlockFolder } from './import/own-database.ts'
import { VoteFile, votesFolder } from './votes/vote-file.ts'

/** Hash of block 0 for a genesis file, 64 hex digits. */
export function genesisHashOf(
  genesis: GenesisParameters,
  suite: CryptoSuite = standardSuite,
): string {
  return toHex(genesisHash(genesis, suite))
}

/**
 * Height of the chain in a data folder, also in the data of a C++ node before their import; `undefined` when there is none.
 * Throws `STORAGE_OPEN_FAILED` when a process uses it, `STORAGE_UNKNOWN_DATA`, `LEDGER_OTHER_GENESIS`, `NODE_OTHER_PARTS`,
 * and errors of damaged data.
 */
export async function inspectGroup(
  data: GroupData,
  genesis: GenesisParameters,
  suite: CryptoSuite,
): Promise<number | undefined> {
  const { dataFolder, encryption } = data
  const path = databaseOf(dataFolder)
  assertVisible(path)
  if (!existsSync(join(path, 'CURRENT')) || sharesBlockFolder(data)) {
    const isPending = !existsSync(importedDatabaseOf(dataFolder))
    const former = isPending ? openFormerChain({ ...data, genesis, suite }) : undefined
    if (former !== undefined) return Math.max(0, former.height)
    assertNoCppNode(dataFolder)
  }
  if (!existsSync(path)) return undefined
  return withData(data, (storage) => {
    if (storage.committedBlock() === undefined) {
      assertNoCppNode(dataFolder)
      return undefined
    }
    const store = openBlockStore({ storage, suite, rules: genesis.rules })
    const configured = genesisHash(genesis, suite)
    if (!equalBytes(store.genesisHash(), configured)) {
      throw new OtherGenesisError(toHex(store.genesisHash()), toHex(configured))
    }
    assertReadable(genesis, dataFolder, encryption?.entries)
    assertFormerAgrees({ ...data, genesis, suite, store })
    return store.height()
  })
}

/** Throws `PROTOCOL_NEWER_DATA`, because a node does not start with votes in an unknown format. */
function assertReadable(
  { consensusType }: GenesisParameters,
  dataFolder: string,
  cipher: StoreCipher | undefined,
): void {
  const decode = consensusType === 'raft' ? decodeRaftRecord : decodeVoteRecord
  const votes = new VoteFile(votesFolder(dataFolder, consensusType))
  for (const record of votes.restore()) {
    decode(cipher === undefined ? record : openVotes(record, cipher), standardSuite)
  }
}
