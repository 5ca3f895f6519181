/**
 * The documents of a closed group on one node, for the other packages of bcos-ts.
 * @module
 */
export { backUpDocuments, restoreDocuments } from './files/document-backup.ts'
export { DocumentFolder, type DocumentPlace } from './files/document-folder.ts'
export { assertDocumentKey, openDocumentKey } from './files/document-key.ts'
export { GroupDocuments } from './group-documents.ts'
