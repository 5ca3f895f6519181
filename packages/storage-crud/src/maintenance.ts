/**
 * What the other packages of bcos-ts need for work on a whole database. It can change in any release.
 * @module
 */
export { archivePieces } from './archive/archive-file.ts'
export { blockHashOf } from './archive/archived-storage.ts'
export { withBlockingReads } from './archive/block-archive.ts'
export {
  clearRepaired,
  type Damage,
  DAMAGE_FOLDER,
  damageIn,
  noteDamage,
  readsToEnd,
  ROWS,
} from './damage/damage-notes.ts'
export { copyDatabase } from './drivers/copy-database.ts'
export { DamagedDatabaseError } from './errors.ts'
export { encryptHistory } from './history/encrypt-history.ts'
export { isRocksFolder } from './level-files/rocks-folder.ts'
export { tableBytesOf } from './level-files/settings.ts'
export { piecesOfEntries } from './snapshot/entry-pieces.ts'
