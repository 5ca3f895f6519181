/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export * from './index.ts'
import type { StoreCipher } from '@bcos-ts/protocol/ports'

/** Whether the stopped index in a folder has moved volumes into an archive. */
export async function hasArchivedVolumes(path: string, cipher?: StoreCipher): Promise<boolean> {
  // Commands that load this module at their start need no indexer.
  const { ARCHIVED_FORMAT, readHead } = await import('./index-data.ts')
  const { indexFolder } = await import('./index-place.ts')
  const store = indexFolder(path, cipher).open()
  await store.start()
  try {
    return readHead(store).format === ARCHIVED_FORMAT
  } finally {
    await store.stop()
  }
}
export { indexErrorGuide } from './error-guide.ts'
export type { IndexerInit } from './follower.ts'
export type { Indexer } from './indexer.ts'
export type { ChainSourceInit } from './sources/chain-source.ts'
export { IndexDraft } from './rebuild.ts'
export { type IndexOwner, serveIndexThread } from './thread/serve-index.ts'
export type { BlockSource, SourceBlock } from './block-source.ts'
export { ARCHIVED_FORMAT } from './index-data.ts'
export type { IndexPlace } from './index-place.ts'
export { ROWS, TRANSACTIONS } from './reports/tables.ts'
export { Entries } from './store/entries.ts'
