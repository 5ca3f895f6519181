/**
 * Takes over what a C++ node has done beyond the imported rows: blocks that only its binary log has after a crash, blocks
 * that it committed after the operator went back to it, and its lock.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import {
  type ByteText,
  equalBytes,
  isBcosError,
  type Logger,
  type Startable,
  textToBytes,
  toHex,
} from '@bcos-ts/common'
import { createThrottle } from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'
import type { VoteStore } from '@bcos-ts/consensus'
import type { CryptoSuite } from '@bcos-ts/crypto'
import {
  decodeBlock,
  type DecodedBlock,
  type GenesisParameters,
  type NodeId,
  recoverSenders,
  type SignatureBatches,
  SystemTableName as Name,
} from '@bcos-ts/protocol/internal'
import type { BlockExecutor, BlockStore } from '@bcos-ts/protocol/ports'
import { LogFolder } from '../binary-log/log-folder.ts'
import type { DataEncryption } from '../encryption/data-encryption.ts'
import { ImportFailedError } from '../errors.ts'
import { binaryLogOf, importNoteOf, takeoverNoteOf } from '../former-node.ts'
import { canGoOnWithout, waitFor } from '../votes/lost-votes.ts'
import { votesFolder } from '../votes/vote-file.ts'
import { type FormerChain, type FormerChainInit, openFormerChain } from './former-chain.ts'
import { withBytes } from './former-database.ts'
import { fingerprintOf, lockFolders, stateFolders } from './former-files.ts'
import { keepLock, readFormerLock } from './former-lock.ts'

/** A group whose chain is open, and whose votes and consensus are not started yet. */
export interface ContinueInit {
  readonly dataFolder: string
  readonly genesis: GenesisParameters
  readonly suite: CryptoSuite
  readonly encryption?: DataEncryption | undefined
  readonly self: NodeId
  readonly store: BlockStore
  readonly executor: Pick<BlockExecutor, 'execute'>
  readonly votes: VoteStore & Startable & { loss?(): string | undefined }
  /** Recovers senders on other cores. */
  readonly signatures?: SignatureBatches | undefined
  readonly logger: Logger
}

const PROGRESS_MS = 3000

/**
 * Executes the blocks that only the C++ node of this folder has, and keeps its PBFT lock. Does nothing when that node has
 * not run since the last call. Throws `NODE_IMPORT_FAILED` when it has another chain, and `STORAGE_UNKNOWN_DATA`.
 */
export async function continueCppNode(init: ContinueInit): Promise<void> {
  const { dataFolder, store } = init
  const isImported = existsSync(importNoteOf(dataFolder))
  const states = isImported ? stateFolders(dataFolder) : []
  const folders = [...states, ...lockFolders(dataFolder)]
  if (folders.length === 0) return
  const file = takeoverNoteOf(dataFolder)
  const seen = existsSync(file) ? readFileSync(file, 'utf8').trim() : undefined
  const fingerprint = fingerprintOf(dataFolder, folders)
  if (seen === fingerprint && store.height() > 0) return
  const chain = states.length > 0 ? openFormerChain(init) : undefined
  if (chain !== undefined) await catchUp(init, chain)
  if (seen === fingerprint) return
  await takeVotes(init, { isFirst: seen === undefined, isImported })
  replaceFile(file, `${fingerprint}\n`)
}

type ChainTerms = FormerChainInit & Pick<ContinueInit, 'store'>

/** Throws `NODE_IMPORT_FAILED` when the next start would find that the C++ node has other blocks. */
export function assertFormerAgrees(init: ChainTerms): void {
  const { dataFolder } = init
  const file = takeoverNoteOf(dataFolder)
  if (!existsSync(importNoteOf(dataFolder)) || !existsSync(file)) return
  const folders = [...stateFolders(dataFolder), ...lockFolders(dataFolder)]
  if (readFileSync(file, 'utf8').trim() === fingerprintOf(dataFolder, folders)) return
  const chain = openFormerChain(init)
  if (chain !== undefined) assertSameChain(init, chain)
}

const otherChain = ({ dataFolder, genesis }: ChainTerms, number: number) =>
  new ImportFailedError(
    dataFolder,
    `the C++ node has another block ${number} than this node. To continue its chain, move "database" and ` +
      `"${votesFolder('', genesis.consensusType)}" out of that folder; to continue this one, move "block", ` +
      '"pbftMsgBackup" and "BinaryLogs"',
  )

function assertSameChain(init: ChainTerms, chain: FormerChain): void {
  const { store } = init
  const shared = Math.min(chain.height, store.height())
  const isKnown = shared > 0 && shared >= store.firstBlock()
  if (isKnown && chain.hashOf(shared) !== toHex(store.hashOf(shared)!))
    throw otherChain(init, shared)
}

async function catchUp(init: ContinueInit, chain: FormerChain): Promise<void> {
  const { dataFolder, store, executor, signatures, logger } = init
  assertSameChain(init, chain)
  const log = new LogFolder(binaryLogOf(dataFolder))
  const last = Math.max(chain.height, log.lastBlock())
  const isReportDue = createThrottle(PROGRESS_MS)
  for (let number = store.height() + 1; number <= last; number++) {
    if (isReportDue()) {
      logger.info('Blocks that only the C++ node has are executed', { block: number, last })
    }
    const { block, hash } = decoded(init, number, chain.block(number) ?? loggedBlock(log, number))
    if (!equalBytes(block.header.parentHash, store.headHash())) throw otherChain(init, number - 1)
    if (signatures?.isSharing === true) await recoverSenders(block.transactions, signatures)
    const executed = executor.execute(block)
    if (!equalBytes(executed.hash, hash)) {
      const remedy = 'compare supported_version and group.N.ini with those of the C++ node'
      throw new ImportFailedError(dataFolder, `block ${number} has another result here; ${remedy}`)
    }
    await store.commit(executed, block.signatures)
  }
}

function loggedBlock(log: LogFolder, number: number): ByteText | undefined {
  const [row] = log.read(number)?.find(({ table }) => table === Name.hashToBlock)?.added ?? []
  return row && withBytes(Name.hashToBlock, row).fields.get('value')
}

function decoded(init: ContinueInit, number: number, text: ByteText | undefined): DecodedBlock {
  const failure = (reason: string) =>
    new ImportFailedError(init.dataFolder, `block ${number} ${reason}`)
  if (text === undefined) {
    throw failure(
      'is missing or damaged in its database and in BinaryLogs, which have later ones. Put the file back. If other ' +
        'members have the block, you can move "block" and "BinaryLogs" out of that folder instead',
    )
  }
  try {
    return decodeBlock(textToBytes(text), init.suite)
  } catch (error) {
    throw isBcosError(error) ? failure(`cannot be read (${error.message})`) : error
  }
}

async function takeVotes(
  init: ContinueInit,
  { isFirst, isImported }: { readonly isFirst: boolean; readonly isImported: boolean },
): Promise<void> {
  const { dataFolder, store, votes, self, suite, logger } = init
  const type = init.genesis.consensusType
  const lock = type === 'raft' ? undefined : readFormerLock(init)
  if (typeof lock === 'string') {
    logger.error('The last vote of the C++ node in pbftMsgBackup is unreadable', { reason: lock })
    // A node of this implementation may have voted here for years.
    const isPast = isFirst && votes.restore().length > 0
    if (!isPast && canGoOnWithout({ chain: store, self, type })) {
      waitFor(votesFolder(dataFolder, type), store.height() + 1)
    }
  }
  const isPending = typeof lock === 'object' && lock.proposal.header.number > store.height()
  if (!isPending && !(isFirst && isImported)) return
  // Sets aside the files of another node. Missing ones are created now, so that they do not count as lost.
  votes.loss?.()
  await votes.start()
  try {
    if (isPending && (await keepLock(lock, votes, suite))) {
      const { header, hash } = lock.proposal
      logger.info('The lock of the C++ node is kept', {
        height: header.number,
        view: lock.view,
        hash,
      })
    }
  } finally {
    await votes.stop()
  }
}
