/**
 * The documents of a closed group on one node, for the other packages of bcos-ts.
 * @module
 */
export { backUpDocuments, restoreDocuments } from './files/document-backup.ts'
export { DocumentFiles } from './files/document-file.ts'
export { DocumentFolder, idsIn, RESTORED } from './files/document-folder.ts'
export { assertDocumentKey, openDocumentKey, writeDocumentKey } from './files/document-key.ts'
export { GroupDocuments } from './group-documents.ts'
