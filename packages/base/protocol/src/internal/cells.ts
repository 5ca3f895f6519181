/**
 * Rows as packed bytes, and the row cache behind a storage. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export {
  type CellMemory,
  cellsOf,
  type CellSource,
  type LentCells,
  withCells,
} from '../cell-source.ts'
export {
  CellCursor,
  CellPacker,
  type CellTable,
  type PackedCells,
  writesOfCells,
} from '../packed-cells.ts'
export {
  type BlockWrite,
  packedBatch,
  type PackedChanges,
  packedOf,
  type PackedPlaces,
  type PackedWrites,
} from '../packed-writes.ts'
export { Packer, Unpacker } from '../packing.ts'
export { textAt } from '../text-at.ts'
