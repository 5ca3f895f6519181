/**
 * Encrypts the entries of a database, names and values (protocol/key-files §4).
 *
 * An entry is stored as `tag | encrypted (length of the name | name | value)`. The tag authenticates the plain text and
 * is the first counter of the key stream, so that equal entries give equal bytes and everything else differs. Names are
 * replaced by a tag.
 * @module
 */
export { type BlockEngines, createEntryCipher, type EntryCipher } from '../entry-cipher.ts'
