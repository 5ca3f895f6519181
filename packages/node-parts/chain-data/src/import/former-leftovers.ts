/**
 * What a restore and an encryption mean for the files that a C++ node would start on.
 * @module
 */
import { existsSync, readdirSync } from 'node:fs'
import { join, relative } from 'node:path'
import { isBcosError, toHex } from '@bcos-ts/common'
import { setAside, syncFolder } from '@bcos-ts/common/internal/files'
import { SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import { abandonRecords } from '../binary-log/abandon-records.ts'
import { importNoteOf } from '../former-node.ts'
import { type FormerChainInit, openFormerChain } from './former-chain.ts'
import { openFormerDatabase } from './former-database.ts'
import { stateFolders } from './former-files.ts'
import { readFormerLock } from './former-lock.ts'

/** Sets aside whatever would bring back blocks that the chain has abandoned. Returns the new paths. */
export function abandonFormerBlocks(init: FormerChainInit, store: BlockStore): readonly string[] {
  const { dataFolder } = init
  const height = store.height()
  const isAbandoned = (block: number, hash: string | undefined): boolean => {
    if (block > height) return true
    const own = block >= store.firstBlock() ? store.hashOf(block) : undefined
    return own !== undefined && hash !== undefined && hash !== toHex(own)
  }
  const head = existsSync(importNoteOf(dataFolder)) ? formerHead(init) : undefined
  const hasBlocks = head !== undefined && isAbandoned(head.block, head.hash)
  const lock = readFormerLock(init)
  const hasLock = hasBlocks || (typeof lock === 'object' && lock.proposal.header.number > height)
  const paths = [...(hasLock ? ['pbftMsgBackup'] : []), ...(hasBlocks ? ['block'] : [])]
    .map((name) => join(dataFolder, name))
    .filter((path) => existsSync(path))
  for (const path of paths) setAside(path)
  const records = abandonRecords(dataFolder, height, isAbandoned)
  syncFolder(dataFolder)
  return [...paths.map((path) => `${path}.former`), ...(records === undefined ? [] : [records])]
}

function formerHead(init: FormerChainInit) {
  try {
    const chain = openFormerChain(init)
    return chain && { block: chain.height, hash: chain.hashOf(chain.height) }
  } catch (error) {
    // No block comes back from an unreadable database: a start that needs it refuses it.
    if (isBcosError(error)) return undefined
    throw error
  }
}

/** What `encryptGroup` leaves as it is. */
export interface PlainData {
  /** Relative to the folder of the group. */
  readonly names: readonly string[]
  /** A C++ node has a database without encryption here, which it cannot open once `storage_security` is enabled. */
  readonly stopsFormerNode: boolean
}

const COPY = /^BinaryLogs(?!\.own)|^(?:block|database|pbftMsgBackup|pbft|raft)\.former/

/** The plain databases of a C++ node, the binary log, and what restores have set aside. */
export function plainDataOf(dataFolder: string): PlainData {
  const states = stateFolders(dataFolder)
  const plain = states.filter(isPlain).map((path) => relative(dataFolder, path))
  const hasPlainLock = states.length === 0 || plain.length > 0
  const others = (existsSync(dataFolder) ? readdirSync(dataFolder) : []).filter(
    (name) => COPY.test(name) || (hasPlainLock && name === 'pbftMsgBackup'),
  )
  return {
    names: [...plain.map((name) => name.replace(/\/state$/, '')), ...others.toSorted()],
    stopsFormerNode: plain.length > 0,
  }
}

function isPlain(path: string): boolean {
  try {
    openFormerDatabase(path, undefined)?.value(Name.currentState, 'current_number')
    return true
  } catch (error) {
    // It asks for the data key. Damaged files may be readable in part.
    return !isBcosError(error, 'NODE_IMPORT_FAILED')
  }
}
