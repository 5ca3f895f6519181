/**
 * Finds contracts by name or path: Solidity sources or compiled files.
 * @module
 */
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { homedir } from 'node:os'
import { basename, extname, join, relative, resolve } from 'node:path'
import { fromHex, isBcosError, isHex, LruMap } from '@bcos-ts/common/internal'
import { parseAbi } from '@bcos-ts/protocol/abi'
import { artifactCode, readArtifact } from '@bcos-ts/sdk'
import { readText } from '@bcos-ts/shell'
import {
  compileContract,
  type CompiledContract,
  type CompileRequest,
  INCLUDED_FOLDER,
  SourceNotFoundError,
  sourcesOfFile,
} from '@bcos-ts/solidity/internal'
import { ConsoleStateError } from './errors.ts'

const DEPTH_MAX = 6
const FILES_MAX = 10_000
/** Folders of other tools, which are not searched. */
const SKIPPED: ReadonlySet<string> = new Set(['node_modules', '.git'])

/** Caches compiled contracts until their sources change. */
const KEPT_MAX = 32

export type Wanted = Pick<CompileRequest, 'contract' | 'suite' | 'hasEthereum'>

export type Compile = (request: CompileRequest) => Promise<CompiledContract>

/** The user's folder of contracts. It keeps the contracts that it has compiled. */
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
   * Compiles a contract, or reads compiled files (`NAME.abi` and `NAME.bin`, or an artifact `NAME.json`). Throws `CLI_SOLIDITY_NOT_FOUND`,
   * `CLI_SOLIDITY_FAILED`, `CLI_SOLIDITY_VERSION` or `CLI_FILE_UNREADABLE`.
   */
  async find(nameOrPath: string, wanted: Wanted = {}): Promise<CompiledContract> {
    const file = await this.#fileOf(nameOrPath)
    const ending = extname(file).toLowerCase()
    if (ending === '.json') return readArtifactFile(file, wanted)
    if (ending !== '.sol') return readCompiled(file)
    const found = sourcesOfFile(file, this.#folder, this.#included, wanted.hasEthereum)
    const { main, sources } = await found.catch(async (error: unknown) => {
      throw error instanceof SourceNotFoundError ? await this.#withPlace(error) : error
    })
    const key = createHash('sha256')
      .update(JSON.stringify([wanted.suite, wanted.hasEthereum, wanted.contract, main, ...sources]))
      .digest('hex')
    const known = this.#compiled.get(key)
    if (known !== undefined) return known
    const made = await this.#compile({ ...wanted, sources, main })
    this.#compiled.set(key, made)
    return made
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
    const isPath = nameOrPath.includes('/') || /\.(?:sol|abi|bin|json)$/i.test(nameOrPath)
    const path = nameOrPath.replace(/^~(?=\/)/, homedir())
    const file = extname(path) === '' ? `${path}.sol` : path
    for (const place of isPath ? [resolve(file), resolve(this.#folder, file)] : []) {
      if (existsSync(place)) return place
    }
    if (nameOrPath.includes('/')) return resolve(file)
    const name = basename(file, extname(file))
    const endings = /\.json$/i.test(file) ? ['.json'] : ['.sol', '.abi', '.json']
    // The compiled files of the user's Token come before the source of an included one.
    for (const folder of [this.#folder, ...this.#included]) {
      const files = await filesIn(folder)
      const [found] = endings.flatMap((end) => files.filter((one) => isNamed(one, name, end)))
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

/** An artifact of `bcos-ts compile`, Hardhat, Foundry or Remix, or only an ABI, as explorers give it. */
async function readArtifactFile(file: string, { suite }: Wanted): Promise<CompiledContract> {
  const text = await readText(file)
  try {
    if (text.trimStart().startsWith('['))
      return { name: nameOf(file), abi: parseAbi(text.trim()), code: new Uint8Array() }
    const artifact = readArtifact(text)
    const { abi, contractName: name = nameOf(file), timeUnit, countsMilliseconds } = artifact
    return {
      name,
      abi,
      timeUnit,
      countsMilliseconds,
      code: artifactCode(artifact, suite === undefined ? {} : { suite }),
    }
  } catch (error) {
    if (isBcosError(error)) error.message = `${file}: ${error.message}`
    throw error
  }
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
