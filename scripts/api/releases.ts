/**
 * The record of a release: its declarations without comments, and its commands, methods and keys. A record is written
 * once. `releases/SHA256SUMS` shows that none has changed.
 * @module
 */
import { createHash } from 'node:crypto'
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import ts from 'typescript'
import { publicModules } from './modules.ts'
import { readDeclarations, sourceProgram } from './source-program.ts'
import type { Entries } from './type-losses.ts'

type Texts = Readonly<Record<string, string>>

export interface Release {
  /** The file of each entry. */
  readonly entries: Texts
  /** The declarations of each file. */
  readonly files: Texts
  /** The outlines of `surface.ts`. */
  readonly pages: Texts
}

const RELEASES_FOLDER = join(import.meta.dirname, '..', 'releases')
const SUMS = join(RELEASES_FOLDER, 'SHA256SUMS')
const SUFFIX = '.json.br'

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')
const sums = (): readonly string[] => readFileSync(SUMS, 'utf8').trimEnd().split('\n')

/** Oldest first. */
export const releaseNames = (): readonly string[] =>
  sums().map((line) => line.split('  ')[1]!.slice(0, -SUFFIX.length))

/** Throws when the record differs from its checksum. */
export function readRelease(name: string): Release {
  const bytes = readFileSync(join(RELEASES_FOLDER, name + SUFFIX))
  if (!sums().includes(`${sha256(bytes)}  ${name}${SUFFIX}`))
    throw new Error(`the record of ${name} has changed: restore it from git`)
  return JSON.parse(brotliDecompressSync(bytes).toString())
}

/** Throws when the release has a record. */
export function writeRelease(name: string, release: Release): void {
  const bytes = brotliCompressSync(JSON.stringify(release))
  writeFileSync(join(RELEASES_FOLDER, name + SUFFIX), bytes, { flag: 'wx' })
  appendFileSync(SUMS, `${sha256(bytes)}  ${name}${SUFFIX}\n`)
}

/** The declarations that the entries of a checkout lead to. */
export function declarationsIn(root: string): Omit<Release, 'pages'> {
  const printer = ts.createPrinter({ removeComments: true })
  const modules = publicModules(root)
  const program = sourceProgram(modules, readDeclarations)
  const own = program.getSourceFiles().filter((file) => !program.isSourceFileDefaultLibrary(file))
  const pathOf = (file: string): string => `/${relative(root, file)}`
  return {
    entries: Object.fromEntries(modules.map(({ name, source }) => [name, pathOf(source)])),
    files: Object.fromEntries(own.map((file) => [pathOf(file.fileName), printer.printFile(file)])),
  }
}

/** Such an entry is for sibling packages. */
export const isInternal = (entry: string): boolean => entry.split('/')[2] === 'internal'

/** The entries that programs of a release may rely on. A record named after a commit also promises the internal ones. */
export function entriesOf(release: string): Entries {
  if (latest?.release !== release) latest = { release, entries: readEntries(release) }
  return latest.entries
}

let latest: { readonly release: string; readonly entries: Entries } | undefined

function readEntries(release: string): Entries {
  const { entries, files } = readRelease(release)
  const isVersion = release.includes('.')
  const promised = Object.entries(entries).filter(([name]) => !(isVersion && isInternal(name)))
  const modules = Object.entries(entries).map(([name, source]) => ({ name, source }))
  const program = sourceProgram(modules, (path) => files[path] ?? readFileSync(path, 'utf8'))
  return { program, files: new Map(promised) }
}
