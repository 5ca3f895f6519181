/**
 * Reads the data of a stopped group.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { equalBytes, toHex } from '@bcos-ts/common'
import { decodeRaftRecord, decodeVoteRecord } from '@bcos-ts/consensus/wire'
import { type CryptoSuite, standardSuite } from '@bcos-ts/crypto'
import type { EntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { openBlockStore, OtherGenesisError } from '@bcos-ts/ledger'
import { genesisHash, type GenesisParameters } from '@bcos-ts/protocol'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { openVotes } from './encryption/data-encryption.ts'
import { assertNoFormerNode } from './groups/former-node.ts'
import { VoteFile, votesFolder } from './vote-file.ts'

/** Hash of block 0 for a genesis file, 64 hex digits. */
export function genesisHashOf(
  genesis: GenesisParameters,
  suite: CryptoSuite = standardSuite,
): string {
  return toHex(genesisHash(genesis, suite))
}

/**
 * Height of the chain in a data folder; `undefined` when there is none. Throws `STORAGE_OPEN_FAILED` when a process
 * uses it, `STORAGE_UNKNOWN_DATA`, `LEDGER_OTHER_GENESIS`, and errors of damaged data.
 */
export async function inspectData(
  genesis: GenesisParameters,
  dataFolder: string,
  suite: CryptoSuite = standardSuite,
  cipher?: EntryCipher,
): Promise<number | undefined> {
  const path = join(dataFolder, 'block')
  if (!existsSync(join(path, 'CURRENT'))) assertNoFormerNode(dataFolder)
  if (!existsSync(path)) return undefined
  const storage = createLevelStorage({ path, cipher })
  await storage.start()
  try {
    if (storage.committedBlock() === undefined) {
      assertNoFormerNode(dataFolder)
      return undefined
    }
    const store = openBlockStore({ storage, suite, rules: genesis.rules })
    const configured = genesisHash(genesis, suite)
    if (!equalBytes(store.genesisHash(), configured)) {
      throw new OtherGenesisError(toHex(store.genesisHash()), toHex(configured))
    }
    assertReadable(genesis, dataFolder, cipher)
    return store.height()
  } finally {
    await storage.stop()
  }
}

/** Throws `PROTOCOL_NEWER_DATA`, because a node does not start with votes in an unknown format. */
function assertReadable(
  { consensusType }: GenesisParameters,
  dataFolder: string,
  cipher: EntryCipher | undefined,
): void {
  const decode = consensusType === 'raft' ? decodeRaftRecord : decodeVoteRecord
  const votes = new VoteFile(votesFolder(dataFolder, consensusType))
  for (const record of votes.restore()) {
    decode(cipher === undefined ? record : openVotes(record, cipher), standardSuite)
  }
}
