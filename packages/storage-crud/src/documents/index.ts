/**
 * The files of documents, for the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { backUpDocuments, restoreDocuments } from './document-backup.ts'
export { DocumentFolder, type DocumentPlace } from './document-folder.ts'
export { assertDocumentKey, openDocumentKey } from './document-key.ts'
