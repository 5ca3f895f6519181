/**
 * Finds contracts by name or path: Solidity sources or compiled files.
 * @module
 */
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { homedir } from 'node:os'
import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path'
import { fromHex, isBcosError, isHex, LruMap } from '@bcos-ts/common'
import { parseAbi } from '@bcos-ts/protocol/abi'
import { readText } from '@bcos-ts/shell'
import {
  collectSources,
  compileContract,
  type CompiledContract,
  type CompileRequest,
  INCLUDED_FOLDER,
  SourceNotFoundError,
  sourceReader,
} from '@bcos-ts/solidity'
import { ConsoleStateError } from './errors.ts'

const DEPTH_MAX = 6
const FILES_MAX = 10_000
/** Folders of other tools, which are not searched. */
const SKIPPED: ReadonlySet<string> = new Set(['node_modules', '.git'])

/** Caches compiled contracts until their sources change. */
const KEPT_MAX = 32

export type Wanted = Pick<CompileRequest, 'contract' | 'suite'>

export type Compile = (request: CompileRequest) => Promise<CompiledContract>

export class ContractFolder {
  readonly #folder: string
  readonly #compile: Compile
  /** Folders that are searched after the user's. */
  readonly #included: readonly string[]
  readonly #compiled = new LruMap<string, CompiledContract>(KEPT_MAX)

  constructor(
    folder: string,
    compile: Compile = (request) => Promise.resolve(compileContract(request)),
    included: readonly string[] = [],
  ) {
    this.#folder = resolve(folder)
    this.#compile = compile
    this.#included = [INCLUDED_FOLDER, ...included]
  }

  /** Names of all contracts, for completion. */
  async names(): Promise<readonly string[]> {
    const files = (await Promise.all([this.#folder, ...this.#included].map(filesIn))).flat()
    const names = files.filter((file) => /\.(?:sol|abi)$/i.test(file)).map(nameOf)
    return [...new Set(names)].toSorted()
  }

  /**
   * Compiles a contract, or reads compiled files (`NAME.abi` and `NAME.bin`). Throws `CLI_SOLIDITY_NOT_FOUND`,
   * `CLI_SOLIDITY_FAILED`, `CLI_SOLIDITY_VERSION` or `CLI_FILE_UNREADABLE`.
   */
  async find(nameOrPath: string, wanted: Wanted = {}): Promise<CompiledContract> {
    const file = await this.#fileOf(nameOrPath)
    if (extname(file).toLowerCase() !== '.sol') return readCompiled(file)
    const { main, sources } = await this.#sourcesOf(file).catch(async (error: unknown) => {
      throw error instanceof SourceNotFoundError ? await this.#withPlace(error) : error
    })
    const key = createHash('sha256')
      .update(JSON.stringify([wanted.suite, wanted.contract, main, ...sources]))
      .digest('hex')
    const known = this.#compiled.get(key)
    if (known !== undefined) return known
    const made = await this.#compile({ ...wanted, sources, main })
    this.#compiled.set(key, made)
    return made
  }

  /**
   * The sources of a file. Their names are relative to the contracts folder, or to a folder above it if imports require
   * that.
   */
  async #sourcesOf(file: string): Promise<Pick<CompileRequest, 'main' | 'sources'>> {
    let root = isInside(this.#folder, file) ? this.#folder : dirname(file)
    for (;;) {
      const main = relative(root, file).split(sep).join('/')
      const read = sourceReader(root, [this.#folder, dirname(file)], this.#included)
      const { sources, outside } = await collectSources(main, read)
      if (outside === undefined) return { main, sources }
      const above = resolve(root, ...Array.from({ length: outside.levels }, () => '..'))
      if (above === root) throw outside.error
      root = above
    }
  }

  /** A missing import may be elsewhere in the folder. */
  async #withPlace(error: SourceNotFoundError): Promise<SourceNotFoundError> {
    const { name } = error.details
    const files = await filesIn(this.#folder)
    const found = files.filter((file) => basename(file) === basename(name))
    if (found.length === 0) return error
    const places = found.map((file) => relative(this.#folder, file)).join(', ')
    return new SourceNotFoundError(name, `${error.reason}; in ${this.#folder} there is ${places}`)
  }

  async #fileOf(nameOrPath: string): Promise<string> {
    const isPath = nameOrPath.includes('/') || /\.(?:sol|abi|bin)$/i.test(nameOrPath)
    const path = nameOrPath.replace(/^~(?=\/)/, homedir())
    const file = extname(path) === '' ? `${path}.sol` : path
    for (const place of isPath ? [resolve(file), resolve(this.#folder, file)] : []) {
      if (existsSync(place)) return place
    }
    if (nameOrPath.includes('/')) return resolve(file)
    const name = basename(file, extname(file))
    // The compiled files of the user's Token come before the source of an included one.
    for (const folder of [this.#folder, ...this.#included]) {
      const files = await filesIn(folder)
      const found =
        files.find((one) => isNamed(one, name, '.sol')) ??
        files.find((one) => isNamed(one, name, '.abi'))
      if (found !== undefined) return found
    }
    throw new SourceNotFoundError(
      name,
      `put ${name}.sol into ${this.#folder}, give the path of a .sol file, or name another folder with --contracts`,
    )
  }
}

/** Some programs on Windows write the extension in capital letters. */
function isNamed(file: string, name: string, ending: string): boolean {
  return nameOf(file) === name && extname(file).toLowerCase() === ending
}

function nameOf(file: string): string {
  return basename(file, extname(file))
}

/** Files in a folder and its subfolders, upper levels first; none for a missing folder. */
async function filesIn(folder: string): Promise<readonly string[]> {
  const files: string[] = []
  let level: readonly string[] = [folder]
  for (let depth = 0; depth < DEPTH_MAX && files.length < FILES_MAX; depth++) {
    const found = await Promise.all(level.map(entriesOf))
    files.push(...found.flatMap((one) => one.files))
    level = found.flatMap((one) => one.folders)
  }
  return files
}

async function entriesOf(
  folder: string,
): Promise<{ readonly files: readonly string[]; readonly folders: readonly string[] }> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => [])
  const pathsOf = (wanted: (entry: (typeof entries)[number]) => boolean): readonly string[] =>
    entries
      .filter(wanted)
      .map(({ name }) => join(folder, name))
      .toSorted()
  return {
    files: pathsOf((entry) => entry.isFile()),
    folders: pathsOf((entry) => entry.isDirectory() && !SKIPPED.has(entry.name)),
  }
}

function isInside(folder: string, file: string): boolean {
  return file.startsWith(folder.endsWith(sep) ? folder : folder + sep)
}

async function readCompiled(file: string): Promise<CompiledContract> {
  const stem = file.slice(0, -extname(file).length)
  const [abi, binary] = await Promise.all(
    ['.abi', '.bin'].map(async (end) => (await readText(stem + end)).trim()),
  )
  const code = (binary ?? '').replace(/^0x/, '')
  const [, library] = /__(\$[0-9a-f]{34}\$|.{36})__/.exec(code) ?? []
  if (library !== undefined) {
    throw new ConsoleStateError(
      `${stem}.bin`,
      `the address of this library is missing: ${library.replace(/_+$/, '')}; provide the source of the contract, or link it with solc --link`,
    )
  }
  if (!isHex(code)) throw new ConsoleStateError(`${stem}.bin`, 'it holds no hexadecimal byte code')
  try {
    return { name: nameOf(file), abi: parseAbi(abi ?? ''), code: fromHex(code) }
  } catch (error) {
    if (isBcosError(error)) error.message = `${stem}.abi: ${error.message}`
    throw error
  }
}
