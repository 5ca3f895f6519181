/**
 * What the thief of a disk finds in the folder of a member. It shares no code with the encryption.
 * @module
 */
import { Buffer } from 'node:buffer'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { readLevelFolder } from '@bcos-ts/storage-crud/level'

const PEM = /-----BEGIN [A-Z ]*PRIVATE KEY-----([^-]+)-----END/g
/** The secret of an elliptic key follows these bytes. */
const BEFORE_SECRET = Buffer.from('0201010420', 'hex')

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
    statSync(join(folder, path), { throwIfNoEntry: false })?.isFile(),
  )

/** The keys and the secret of the service in a plain folder, as hexadecimal digits and as bytes. */
export function keysIn(folder: string): readonly Buffer[] {
  return filesIn(folder)
    .filter((path) => /\.(?:key|pem|secret)$/.test(path))
    .flatMap((path) => {
      const text = readFileSync(join(folder, path), 'latin1')
      if (path.endsWith('.secret')) return [Buffer.from(text.trim(), 'hex')]
      return Array.from(text.matchAll(PEM), ([, body = '']) => {
        const der = Buffer.from(body, 'base64')
        const at = der.indexOf(BEFORE_SECRET)
        return at < 0 ? der.subarray(-32) : der.subarray(at + 5, at + 37)
      })
    })
    .flatMap((key) => [key, Buffer.from(key.toString('hex'))])
}

/** LevelDB compresses its files, so a search of their bytes would miss much. */
function entriesOf(database: string): Buffer {
  const copy = mkdtempSync(join(tmpdir(), 'stolen-'))
  try {
    cpSync(database, copy, { recursive: true })
    const entries = [...(readLevelFolder(copy)?.entries() ?? [])]
    return Buffer.concat(
      entries.flatMap(({ key, value }) => [key, '\n', value, '\n'].map((one) => Buffer.from(one))),
    )
  } finally {
    rmSync(copy, { recursive: true })
  }
}

/** A line for each file of a stopped member that has a private key in PEM, or one of these secrets. */
export function findSecrets(
  folder: string,
  secrets: readonly (Buffer | string | RegExp)[],
): readonly string[] {
  return filesIn(folder).flatMap((path) => {
    const file = join(folder, path)
    const bytes = /^service.*CURRENT$/.test(path) ? entriesOf(dirname(file)) : readFileSync(file)
    const text = bytes.toString('latin1')
    return ['PRIVATE KEY-----', ...secrets]
      .filter((one) => (one instanceof RegExp ? one.test(text) : bytes.includes(one)))
      .map((one) => `${path}: ${Buffer.isBuffer(one) ? 'a key' : String(one)}`)
  })
}
