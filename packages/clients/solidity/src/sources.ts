import { OPENZEPPELIN } from './compilers.ts'
import { CompilationError, SourceNotFoundError } from './errors.ts'
import { outlineOf, unreadableTextIn } from './scan.ts'

/** A source that was found. */
export interface SourceFile {
  /** Identifies the file, independent of the import path. */
  readonly path: string
  readonly text: string
}

/** Finds a source unit; `undefined` for none. `importer` is the path of the importing file. */
export type ReadSource = (
  unit: string,
  importer: string | undefined,
) => Promise<SourceFile | undefined>

/** Maximum number of sources, more than any contract imports. */
const UNITS_MAX = 500

export interface CollectedSources {
  /** Source text by unit name. */
  readonly sources: ReadonlyMap<string, string>
  /** An import outside of the root folder: the result is incomplete. */
  readonly outside?: OutsideImport
}

export interface OutsideImport {
  /** Number of additional parent folders that the root needs. */
  readonly levels: number
  /** The error if that is not possible. */
  readonly error: SourceNotFoundError
}

/** A source and all its imports, by unit name. Throws `CLI_SOLIDITY_NOT_FOUND` or `CLI_SOLIDITY_FAILED`. */
export async function collectSources(main: string, read: ReadSource): Promise<CollectedSources> {
  const sources = new Map<string, string>()
  const unitOfPath = new Map<string, string>()
  const wanted: Wanted[] = [{ unit: main, written: main }]
  let outside: OutsideImport | undefined
  for (let next = wanted.shift(); next !== undefined; next = wanted.shift()) {
    const { unit, by } = next
    if (sources.has(unit)) continue
    const levels = unit.split('/').filter((part) => part === '..').length
    if (levels > 0) {
      if (levels > (outside?.levels ?? 0)) outside = { levels, error: notFound(next) }
      continue
    }
    const file = await read(unit, by?.path)
    if (file === undefined || sources.size === UNITS_MAX) throw notFound(next)
    const known = unitOfPath.get(file.path)
    // A file with two names would declare everything twice, so the second name imports the first.
    sources.set(unit, known === undefined ? file.text : `import ${JSON.stringify(known)};`)
    if (known !== undefined) continue
    unitOfPath.set(file.path, unit)
    requireReadable(unit, file.text)
    for (const written of outlineOf(file.text).imports) {
      wanted.push({ unit: unitOf(written, unit), written, by: { unit, path: file.path } })
    }
  }
  return outside === undefined ? { sources } : { sources, outside }
}

interface Wanted {
  readonly unit: string
  /** The path as written in the source. */
  readonly written: string
  readonly by?: { readonly unit: string; readonly path: string }
}

/** The unit name of an import, as the compiler resolves it. */
function unitOf(written: string, importer: string): string {
  if (!written.startsWith('.')) return written
  const parts: string[] = []
  for (const part of [...importer.split('/').slice(0, -1), ...written.split('/')]) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop()
    else if (part !== '.' && part !== '') parts.push(part)
  }
  return (importer.startsWith('/') ? '/' : '') + parts.join('/')
}

function notFound({ unit, written, by }: Wanted): SourceNotFoundError {
  if (by === undefined) return new SourceNotFoundError(unit, 'it cannot be read')
  return new SourceNotFoundError(written, `${by.unit} imports it${adviceFor(written)}`)
}

function adviceFor(written: string): string {
  if (/^[a-z]+:\/\//i.test(written)) {
    return '; nothing is fetched from the network: save the file, and import it by its path'
  }
  if (written.startsWith('@openzeppelin/contracts/')) {
    const { istanbul, ethereum } = OPENZEPPELIN
    return `; OpenZeppelin ${istanbul.version} is included, and ${ethereum.version} for groups with the extension ethereum; npm install @openzeppelin/contracts@VERSION beside the contracts replaces it`
  }
  const [, name] = /^(@[^/]+\/[^/]+)\//.exec(written) ?? []
  return name === undefined ? '' : `; npm install ${name} beside the contracts brings it`
}

function requireReadable(unit: string, text: string): void {
  const unreadable = unreadableTextIn(text)
  if (unreadable === undefined) return
  const line = text.slice(0, text.indexOf(unreadable)).split('\n').length
  throw new CompilationError(
    unit,
    `line ${line} has a quoted text that is not ASCII, and the file is not UTF-8: save it in UTF-8`,
  )
}
