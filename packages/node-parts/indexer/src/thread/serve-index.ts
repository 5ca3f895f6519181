import { createLogger, Emitter, type LogRecord, type WorkerChannel } from '@bcos-ts/common/internal'
import type { Served } from '@bcos-ts/common/internal/threads'
import type { Address, HashText } from '@bcos-ts/protocol'
import type { SourceGenesis } from '../block-source.ts'
import type { IndexerInit } from '../follower.ts'
import { type Indexer, indexerOf } from '../indexer.ts'
import { prepareBlock } from '../prepared-block.ts'
import { type BlockColumns, unpackColumns } from './block-columns.ts'
import { type PackedBlock, unpackBlock } from './packed-block.ts'

/** What the thread of an index asks the thread of its chain. */
export interface IndexOwner {
  height(): number | Promise<number>
  has(number: number, hash: HashText): Promise<boolean>
  block(number: number): Promise<PackedBlock>
  log(record: LogRecord): void
}

/** All that a `createThreadedIndexer` offers. */
export interface ChainOwner extends Omit<IndexOwner, 'block'> {
  /** Other owners ignore the form. */
  block(number: number, form?: 'columns'): Promise<PackedBlock | BlockColumns>
  genesis(): SourceGenesis | undefined | Promise<SourceGenesis | undefined>
  codeOf(address: Address): Uint8Array | Promise<Uint8Array>
  storageOf(address: Address, slot: bigint): bigint | Promise<bigint>
}

/** The functions of the thread of an index. */
export interface IndexThread extends Omit<Indexer, 'start' | 'stop'> {
  /** The chain has a new block. */
  wake(): void
}

/** Runs the index of a `createThreadedIndexer`. Return it from `serveThread`. */
export async function serveIndexThread(
  init: Omit<IndexerInit, 'source' | 'logger'>,
  owner: WorkerChannel<IndexOwner>,
): Promise<Served<IndexThread>> {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the other side is a createThreadedIndexer
  const chain = owner as WorkerChannel<ChainOwner>
  const blocks = new Emitter<void>()
  const index = indexerOf({
    ...init,
    readBlock: async (number) => {
      const block = await chain.call('block', number, 'columns')
      return 'texts' in block ? prepareBlock(unpackBlock(block)) : unpackColumns(block)
    },
    source: {
      height: () => owner.call('height'),
      has: (number, hash) => owner.call('has', number, hash),
      genesis: () => chain.call('genesis'),
      codeOf: (address) => chain.call('codeOf', address),
      storageOf: (address, slot) => chain.call('storageOf', address, slot),
      onBlock: (listener) => blocks.on(listener),
    },
    logger: createLogger({ isOn: () => true, write: (record) => owner.send('log', record) }),
  })
  await index.start()
  return { ...index, wake: () => blocks.emit(), close: () => index.stop() }
}
