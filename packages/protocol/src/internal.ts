/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export {
  type CellMemory,
  cellsOf,
  type CellSource,
  type LentCells,
  withCells,
} from './cell-source.ts'
export { writeBlock } from './codec/block.ts'
export { ReceiptList } from './codec/receipt-list.ts'
export { DocumentError, InvalidOptionError } from './errors.ts'
export { openTransactionList } from './codec/transaction-list.ts'
export { adoptSigners, recoverSendersNow, signatureBatchOf } from './senders.ts'
export {
  hashesOf,
  hasSignerAt,
  type PackedTransactions,
  packTransactions,
  TransactionBatch,
  unpackTransactions,
} from './transaction-batch.ts'
export {
  type BlockNotes,
  type ExecutionNote,
  HIDDEN_ASSET_ADDRESS,
  hiddenNoteOf,
  settlementNoteOf,
} from './execution-notes.ts'
export { type GenesisChoices, genesisText } from './ini/genesis-template.ts'
export { settingsText, type StorageType } from './ini/settings-template.ts'
export { answerByText, localEntrance } from './local-entrance.ts'
export { merkleRootOfDigests } from './merkle.ts'
export {
  CellCursor,
  CellPacker,
  type CellTable,
  type PackedCells,
  writesOfCells,
} from './packed-cells.ts'
export {
  type BlockWrite,
  packedBatch,
  type PackedChanges,
  packedOf,
  type PackedPlaces,
  type PackedWrites,
} from './packed-writes.ts'
export { Packer, Unpacker } from './packing.ts'
export { textAt } from './text-at.ts'
export { hasVersion2, mayWrite } from './closed-group.ts'
export {
  type ExtensionFields,
  extensionListsOf,
  extensionsOf,
  isListedExtension,
  privateExtensionsIn,
  requestFieldsOf,
} from './extensions/fields.ts'
export { genesisKeysOf, plainExtensionsOf } from './extensions/genesis.ts'
export {
  extensionNames,
  EXTENSIONS,
  extensionsIncludedIn,
  extensionsOfNewGroup,
  flagOfExtension,
  optionalExtensions,
} from './extensions/table.ts'
export { proposalFieldsOf } from './extensions/vote.ts'
export {
  decodeManifest,
  DOCUMENT_NAME_BYTES_MAX,
  encodeManifest,
  isPieceOf,
  lastPieceOf,
  type Manifest,
  PIECE_BYTES,
  pieceBytesOf,
} from './documents/manifest.ts'
export type {
  DocumentCheck,
  DocumentCopy,
  DocumentDraft,
  DocumentService,
  DocumentStore,
} from './documents/ports.ts'
export {
  decodeDocumentLimits,
  decodeDocumentRecord,
  DOCUMENT_BYTES_MAX,
  DOCUMENT_PAGE,
  documentId,
  DocumentKey,
  type DocumentLimits,
  type DocumentRecipient,
  type DocumentRecord,
  DOCUMENTS_ADDRESS,
  documentSpace,
  encodeDocumentRecord,
  memberOfNodeAccount,
  partiesOf,
} from './documents/records.ts'
