/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { GroupDocuments } from './documents/group-documents.ts'
