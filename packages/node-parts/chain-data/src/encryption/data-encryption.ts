/**
 * Encryption of a node's data and private keys with the key of a key manager (protocol/key-files).
 * @module
 */
import { isBcosError, utf8 } from '@bcos-ts/common'
import type { VoteStore } from '@bcos-ts/consensus'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { createDiskCipher, type DiskCipher } from '@bcos-ts/crypto/disk-encryption'
import { createEntryCipher, type EntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { nodeBlockEngines, nodeDiskCipherEngines } from '@bcos-ts/crypto/internal/node'
import type { VoteFile } from '../votes/vote-file.ts'

/** The ciphers of a node. */
export interface DataEncryption {
  /** From the key manager. Threads create their own ciphers with it. */
  readonly dataKey: Uint8Array
  /** For rows, votes and reports. */
  readonly entries: EntryCipher
  /** For private key files, as in 2.x. */
  readonly files: DiskCipher
}

/** The ciphers for a data key. */
export function createDataEncryption(suite: CryptoSuite, dataKey: Uint8Array): DataEncryption {
  return {
    dataKey,
    entries: entryCipherOf(suite, dataKey),
    files: createDiskCipher(suite.name, dataKey, nodeDiskCipherEngines()),
  }
}

/** The cipher of rows, votes and reports. */
export function entryCipherOf(suite: CryptoSuite, dataKey: Uint8Array): EntryCipher {
  return createEntryCipher(suite, dataKey, nodeBlockEngines())
}

const VOTES = utf8('votes')

/** Encrypts the votes. Records from before the encryption are still read. */
export function encryptedVotes(votes: VoteFile, cipher: EntryCipher): EncryptedVotes {
  return {
    start: () => votes.start(),
    stop: () => votes.stop(),
    loss: () => votes.loss(),
    unreadable: () => votes.unreadable(),
    persist: (record) => votes.persist(sealVotes(record, cipher)),
    restore: () => votes.restore().map((record) => openVotes(record, cipher)),
  }
}

export interface EncryptedVotes
  extends VoteStore, Pick<VoteFile, 'start' | 'stop' | 'loss' | 'unreadable'> {}

export function sealVotes(record: Uint8Array, cipher: EntryCipher): Uint8Array {
  return cipher.seal({ name: VOTES, value: record })
}

/** A record that cannot be decrypted is returned unchanged: the engine detects whether it is valid. */
export function openVotes(record: Uint8Array, cipher: Pick<EntryCipher, 'open'>): Uint8Array {
  try {
    return cipher.open(record).value
  } catch (error) {
    if (!isBcosError(error, 'CRYPTO_CIPHER')) throw error
    return record
  }
}
