/**
 * The chain of a stopped C++ node, with `storage.type` rocksdb or scalable.
 * @module
 */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { type ByteText, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { DiskCipher } from '@bcos-ts/crypto/disk-encryption'
import { OtherGenesisError } from '@bcos-ts/ledger/internal'
import {
  genesisHash,
  type GenesisParameters,
  SystemTableName as Name,
} from '@bcos-ts/protocol/internal'
import type { StoreCipher } from '@bcos-ts/protocol/ports'
import { FOLDER_TABLE, type FormerDatabase, openFormerDatabase } from './former-database.ts'
import { refuse, stateFolders } from './former-files.ts'

export interface FormerChainInit {
  readonly dataFolder: string
  readonly genesis: GenesisParameters
  readonly suite: CryptoSuite
  readonly encryption?: { readonly entries: StoreCipher; readonly files?: DiskCipher } | undefined
}

/** `undefined` without a database. Throws `STORAGE_UNKNOWN_DATA`, `NODE_IMPORT_FAILED` and `LEDGER_OTHER_GENESIS`. */
export function openFormerChain(init: FormerChainInit): FormerChain | undefined {
  const cipher = init.encryption?.files
  const [chain] = stateFolders(init.dataFolder)
    .flatMap((path) => openFormerDatabase(path, cipher) ?? [])
    .map((state) => new FormerChain(state, cipher))
    .toSorted((a, b) => b.height - a.height)
  if (chain === undefined || chain.height < 0) return chain
  const [stored = 'missing', configured] = [
    chain.hashOf(0),
    toHex(genesisHash(init.genesis, init.suite)),
  ]
  if (stored !== configured) throw new OtherGenesisError(stored, configured)
  return chain
}

/** One of the databases of a chain. */
export interface ChainPart {
  readonly path: string
  readonly bytes: number
}

export class FormerChain {
  /** -1 when a node with a binary log was killed before its first table was written. */
  readonly height: number
  readonly isScalable: boolean
  readonly #state: FormerDatabase
  readonly #cipher: DiskCipher | undefined
  readonly #blockFolders: string
  #lastOpened: FormerDatabase | undefined

  constructor(state: FormerDatabase, cipher: DiskCipher | undefined) {
    this.#state = state
    this.#cipher = cipher
    this.isScalable = basename(state.path) === 'state'
    this.#blockFolders = join(dirname(state.path), 'blocksDB')
    const number = state.value(Name.currentState, 'current_number')
    this.height = Number(number ?? -1)
    if (!Number.isSafeInteger(this.height) || (number === undefined && !state.isEmpty)) {
      refuse(state.path, new RangeError('it has no valid current_number'))
    }
  }

  hashOf(number: number): string | undefined {
    return this.#state.value(Name.numberToHash, String(number))
  }

  /** Encoded. `undefined` when its folder has been removed. */
  block(number: number): ByteText | undefined {
    const hash = this.hashOf(number)
    if (hash === undefined) return undefined
    if (!this.isScalable) return this.#state.value(Name.hashToBlock, hash)
    const name = Number(this.#state.value(FOLDER_TABLE, String(number), 'dbName'))
    return this.open(join(this.#blockFolders, String(name)))?.value(Name.hashToBlock, hash)
  }

  /** The state, and then the folders of blocks. */
  parts(): readonly ChainPart[] {
    const hasFolders = this.isScalable && existsSync(this.#blockFolders)
    const folders = (hasFolders ? readdirSync(this.#blockFolders) : [])
      .filter((name) => /^\d+$/.test(name))
      .toSorted((a, b) => Number(a) - Number(b))
      .map((name) => join(this.#blockFolders, name))
    return [this.#state.path, ...folders].map((path) => ({ path, bytes: bytesIn(path, DATA_FILE) }))
  }

  /** Keeps one folder of blocks open. */
  open(path: string): FormerDatabase | undefined {
    if (path === this.#state.path) return this.#state
    if (this.#lastOpened?.path !== path) {
      this.#lastOpened = existsSync(path) ? openFormerDatabase(path, this.#cipher) : undefined
    }
    return this.#lastOpened
  }
}

const DATA_FILE = /^\d+\.(?:sst|ldb|log)$/

/** Size of the files in a folder, which may not exist. */
export function bytesIn(folder: string, pattern: RegExp = /./): number {
  return (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => pattern.test(name))
    .reduce((sum, name) => sum + statSync(join(folder, name)).size, 0)
}
