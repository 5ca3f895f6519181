/**
 * The records, manifests and ports of documents. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { DocumentError } from '../errors.ts'
export {
  decodeManifest,
  DOCUMENT_NAME_BYTES_MAX,
  encodeManifest,
  isPieceOf,
  lastPieceOf,
  type Manifest,
  PIECE_BYTES,
  pieceBytesOf,
} from '../documents/manifest.ts'
export type {
  DocumentCheck,
  DocumentCopy,
  DocumentDraft,
  DocumentService,
  DocumentStore,
} from '../documents/ports.ts'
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
} from '../documents/records.ts'
export {
  awaitedRegulators,
  currentRecord,
  decodeDocumentRetention,
  type DocumentRetention,
  presentRegulators,
  reachableErasure,
} from '../documents/retention.ts'
