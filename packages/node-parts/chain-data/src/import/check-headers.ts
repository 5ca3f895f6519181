/**
 * Checks the copied chain from the last block to block 0: each is present, and has the hash that its successor names.
 * @module
 */
import { setImmediate } from 'node:timers/promises'
import { bytesToText, type ByteText, isBcosError, textToBytes, toHex } from '@bcos-ts/common'
import { firstBlockRow } from '@bcos-ts/ledger/internal'
import {
  BLOCK_LIMIT_WINDOW,
  decodeList,
  encodeBlock,
  genesisHeader,
  SystemTableName as Name,
} from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { DraftBatch, type LevelDraft } from '@bcos-ts/storage-crud/internal/level'
import { LogFolder } from '../binary-log/log-folder.ts'
import { ImportFailedError } from '../errors.ts'
import { binaryLogOf } from '../former-node.ts'
import type { FormerChain, FormerChainInit } from './former-chain.ts'
import { withBytes } from './former-database.ts'

const PORTION_BLOCKS = 200
const PORTION_BYTES = 16 * 1024 * 1024

export interface HeaderCheckInit extends FormerChainInit {
  readonly chain: Pick<FormerChain, 'height' | 'isScalable'>
  readonly draft: LevelDraft
}

/**
 * Starts at block `from`, and yields the block at which a later call can continue. Adds the rows that old releases did not
 * write, and blocks that only the binary log has. Throws `NODE_IMPORT_FAILED`.
 */
export async function* checkHeaders(init: HeaderCheckInit, from: number): AsyncIterable<number> {
  const check = new HeaderCheck(init)
  for (let number = from; number >= 0;) {
    const last = check.portion(number)
    const batch = new DraftBatch()
    for (const one of check.added.splice(0)) batch.add(one)
    await (batch.keys > 0 ? init.draft.write(batch) : setImmediate())
    // Its hash is known to be the parent of the block above.
    yield last
    number = last - 1
  }
}

/** The encoded header and signatures of a block. Throws `NODE_IMPORT_FAILED` unless it has this hash. */
export function headerOf(
  { dataFolder, suite }: FormerChainInit,
  hash: string,
  block: Uint8Array,
): { readonly header: Uint8Array; readonly signatures: Uint8Array } {
  try {
    const items = decodeList(block)
    const [header, signatures] = [items.raw(0), items.raw(3)]
    if (toHex(suite.hash(header)) === hash) return { header, signatures }
  } catch (error) {
    if (!isBcosError(error)) throw error
  }
  throw new ImportFailedError(
    dataFolder,
    `the block that is stored under ${hash} does not have that hash`,
  )
}

class HeaderCheck {
  readonly added: RowsOfKey[] = []
  readonly #init: HeaderCheckInit
  readonly #log: LogFolder
  #parent: string | undefined
  /** Of the blocks that the current portion has read. */
  #bytes = 0

  constructor(init: HeaderCheckInit) {
    this.#init = init
    this.#log = new LogFolder(binaryLogOf(init.dataFolder))
  }

  /** Returns the lowest block that it has checked. */
  portion(from: number): number {
    this.#bytes = 0
    for (let number = from; ; number--) {
      const hash = this.#hashOf(number)
      if (hash !== (this.#parent ?? hash)) {
        throw this.#failure(`block ${number} is not the parent of block ${number + 1}`)
      }
      const header = this.#headerOf(number, hash)
      if (header === undefined) return this.#leaveOut(number)
      const fields = toHex(this.#init.suite.hash(header)) === hash ? decodeList(header) : undefined
      if (fields?.number(6) !== number) throw this.#failure(`block ${number} has another header`)
      this.#parent = toHex(fields.fixed(0, 32))
      if (number === 0 || from - number >= PORTION_BLOCKS || this.#bytes >= PORTION_BYTES)
        return number
    }
  }

  /** `undefined` when the block is missing. */
  #headerOf(number: number, hash: string): Uint8Array | undefined {
    const stored = this.#value(Name.hashToHeader, hash)
    if (stored !== undefined && this.#init.draft.has(Name.hashToBlock, hash))
      return textToBytes(stored)
    const block = this.#blockOf(number, hash)
    if (block === undefined) return undefined
    this.#bytes += block.length
    const { header, signatures } = headerOf(this.#init, hash, textToBytes(block))
    if (stored === undefined && number > 0) {
      const [value, sigs] = [bytesToText(header), bytesToText(signatures)]
      this.#add(Name.hashToHeader, number, { hash, value, sigs })
    }
    return header
  }

  #hashOf(number: number): string {
    const hash = this.#value(Name.numberToHash, String(number))
    if (hash === undefined) throw this.#failure(`the hash of block ${number} is missing`)
    return hash
  }

  #blockOf(number: number, hash: string): ByteText | undefined {
    const stored = this.#value(Name.hashToBlock, hash)
    if (stored !== undefined) return stored
    for (const { table, keyField, added } of this.#log.read(number) ?? []) {
      if (table !== Name.hashToBlock && table !== Name.blockToNonces) continue
      const rows = added.map((row) => withBytes(table, row))
      this.added.push({ table, key: rows[0]?.fields.get(keyField) ?? '', rows })
    }
    const logged = this.added.findLast(
      ({ table, key }) => table === Name.hashToBlock && key === hash,
    )
    if (logged !== undefined || number > 0) return logged?.rows[0]?.fields.get('value')
    const { genesis, suite } = this.#init
    const block = {
      header: genesisHeader(genesis, suite),
      transactions: [],
      receipts: [],
      signatures: [],
    }
    const value = bytesToText(encodeBlock(block, suite, genesis.rules))
    this.#add(Name.hashToBlock, 0, { hash, value })
    return value
  }

  /** The node downloads this block and those below from its peers, as after a snapshot. */
  #leaveOut(number: number): number {
    const { height, isScalable } = this.#init.chain
    if (!isScalable) throw this.#failure(`block ${number} is missing`)
    if (number >= height - BLOCK_LIMIT_WINDOW) {
      throw this.#failure(
        `block ${number} is neither in block/Scalable/blocksDB nor in BinaryLogs. The nonces of the latest ` +
          `${BLOCK_LIMIT_WINDOW} blocks are needed to refuse repeated transactions; put its folder or its log back`,
      )
    }
    this.added.push(firstBlockRow(number + 1, height))
    this.#blockOf(0, this.#hashOf(0))
    return 0
  }

  /** The only row of its key, so its id has no meaning. */
  #add(table: string, blockNumber: number, values: Readonly<Record<string, ByteText>>): void {
    const row = { id: 0, blockNumber, isRemoved: false, fields: new Map(Object.entries(values)) }
    this.added.push({ table, key: values['hash'] ?? '', rows: [row] })
  }

  #value(table: string, key: ByteText): ByteText | undefined {
    const row = this.#init.draft.select(table, key).find(({ isRemoved }) => !isRemoved)
    return row?.fields.get('value')
  }

  #failure(reason: string): ImportFailedError {
    return new ImportFailedError(this.#init.dataFolder, reason)
  }
}
