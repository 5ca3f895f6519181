/**
 * Compiles the contracts of a project into artifacts: JSON in Hardhat's form, and the same as a module with types.
 * @module
 */
import { mkdir, readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { dirname, join, relative, resolve } from 'node:path'
import { isBcosError, to0x } from '@bcos-ts/common'
import type { Artifact, ArtifactCode, CompiledContract } from '@bcos-ts/sdk'
import {
  OutputExistsError,
  systemReasonOf,
  type Terminal,
  UnwritableFileError,
  UsageError,
} from '@bcos-ts/shell/internal'
import { CompilerThread } from './compiler-thread.ts'
import { SourceNotFoundError } from './errors.ts'
import { sourcesOfFile } from './source-reader.ts'

/** Marks the files that a later run may replace. */
const FORMAT = 'bcos-ts-artifact-1'
const ADDRESS_BYTES = 20

/** The sources of a project, and the groups that they are for. */
export interface ArtifactsInit {
  /** Files, and folders that are searched at any depth. @default `contracts`, or else the files of the current folder */
  readonly paths?: readonly string[]
  /** The folder of the artifacts. */
  readonly output: string
  /** Compiles for groups with the extension `ethereum`, which have only the standard suite. @default false */
  readonly hasEthereum?: boolean | undefined
  /** Shows the progress. */
  readonly terminal?: Pick<Terminal, 'status' | 'clearStatus'>
}

/** The two files of a contract, without their endings. */
export interface WrittenArtifact {
  readonly path: string
  /** Why it has no code for national chains, although that was wanted. */
  readonly warning?: string | undefined
}

interface Made extends Pick<WrittenArtifact, 'warning'> {
  readonly artifact: Artifact & { readonly contractName: string; readonly sourceName: string }
}

/**
 * Writes `NAME.json` and `NAME.ts` for each contract, once all sources have compiled. Throws the errors of
 * `compileContract`, `CLI_USAGE` for two contracts with one name, and `CLI_OUTPUT_EXISTS` for a file of another program.
 */
export async function writeArtifacts(init: ArtifactsInit): Promise<readonly WrittenArtifact[]> {
  const thread = new CompilerThread((text) =>
    text === undefined ? init.terminal?.clearStatus() : init.terminal?.status(text),
  )
  const made: Made[] = []
  try {
    for (const file of await sourceFiles(init.paths ?? [])) {
      made.push(...(await compileFile(file, thread, init.hasEthereum === true)))
    }
  } finally {
    await thread.close()
  }
  const files = new Map<string, string>()
  // Some file systems do not tell capital letters from small ones.
  const sourceOf = new Map<string, string>()
  const written = made.map(({ artifact, warning }) => {
    const { contractName: name, sourceName } = artifact
    const other = sourceOf.get(name.toLowerCase())
    if (other !== undefined) {
      const reason = `${other} and ${sourceName} both have this contract; rename one, or compile them with different --output`
      throw new UsageError(name, reason)
    }
    sourceOf.set(name.toLowerCase(), sourceName)
    const path = join(init.output, name)
    const json = JSON.stringify({ _format: FORMAT, ...artifact }, undefined, 2)
    files.set(`${path}.json`, `${json}\n`).set(`${path}.ts`, moduleOf(name, json))
    return { path, warning }
  })
  await writeFiles(files)
  return written
}

/** The name may be a reserved word of JavaScript, so it is only that of the export. */
const moduleOf = (name: string, json: string): string =>
  `// Written by bcos-ts compile. Do not edit.\nconst artifact = ${json} as const\n\nexport { artifact as ${name} }\n`

async function compileFile(
  file: string,
  thread: CompilerThread,
  hasEthereum: boolean,
): Promise<readonly Made[]> {
  const request = {
    ...(await sourcesOfFile(file, resolve('.'), undefined, hasEthereum)),
    hasEthereum,
  }
  const contracts = await thread.compileAll(request)
  let national: readonly CompiledContract[] = []
  let warning: string | undefined
  try {
    if (!hasEthereum) national = await thread.compileAll({ ...request, suite: 'guomi' })
  } catch (error) {
    if (!isBcosError(error, 'CLI_SOLIDITY_FAILED')) throw error
    warning = `no code for national chains: ${error.message}`
  }
  return contracts.map((contract) => {
    const { name, abi, errors = [], timeUnit, countsMilliseconds } = contract
    const guomi = national.find((one) => one.name === name)
    // Errors of other contracts, which this one may pass on.
    const entries = new Map([...abi, ...errors].map((item) => [JSON.stringify(item), item]))
    const artifact = {
      contractName: name,
      sourceName: relative('.', file),
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the ABI of a file may contain errors
      abi: [...entries.values()] as Artifact['abi'],
      ...(timeUnit !== undefined && { timeUnit }),
      ...(countsMilliseconds === true && { countsMilliseconds }),
      ...codeOf(contract),
      ...(guomi && { guomi: codeOf(guomi) }),
    }
    return { artifact, warning }
  })
}

/** The places of libraries are not hexadecimal, so that no tool deploys the code without them. */
function codeOf({ code, libraries = [] }: CompiledContract): ArtifactCode {
  let bytecode: string = to0x(code)
  const linkReferences: Record<string, NonNullable<ArtifactCode['linkReferences']>[string]> = {}
  for (const {
    library: { name },
    sourceName = name,
    positions,
  } of libraries) {
    for (const start of positions) {
      const [before, after] = [2 + 2 * start, 2 + 2 * (start + ADDRESS_BYTES)]
      const placeholder = `__${name}`.slice(0, 38).padEnd(2 * ADDRESS_BYTES, '_')
      bytecode = bytecode.slice(0, before) + placeholder + bytecode.slice(after)
    }
    const places = positions.map((start) => ({ start, length: ADDRESS_BYTES }))
    linkReferences[sourceName] = { ...linkReferences[sourceName], [name]: places }
  }
  return { bytecode, linkReferences }
}

async function sourceFiles(paths: readonly string[]): Promise<ReadonlySet<string>> {
  const isFlat = paths.length === 0 && (await isFolder('contracts')) !== true
  const wanted = paths.length > 0 ? paths : [isFlat ? '.' : 'contracts']
  const files = new Set<string>()
  for (const path of wanted.map((one) => resolve(one))) {
    const kind = await isFolder(path)
    const found = kind === true ? await sourcesIn(path, !isFlat) : kind === false ? [path] : []
    if (found.length === 0 || !isSource(found[0]!)) {
      throw new SourceNotFoundError(
        path,
        'name .sol files or folders with them, or put them into "contracts"',
      )
    }
    for (const file of found) files.add(file)
  }
  return files
}

/** `undefined` for a path that does not exist. */
const isFolder = async (path: string): Promise<boolean | undefined> =>
  (await stat(path).catch(() => undefined))?.isDirectory()

const isSource = (name: string): boolean => /\.sol$/i.test(name)

async function sourcesIn(folder: string, isDeep: boolean): Promise<readonly string[]> {
  const files: string[] = []
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name)
    if (entry.name.startsWith('.') || entry.name === 'node_modules') continue
    if (entry.isDirectory()) files.push(...(isDeep ? await sourcesIn(path, true) : []))
    else if (isSource(path)) files.push(path)
  }
  return files.toSorted()
}

async function writeFiles(files: ReadonlyMap<string, string>): Promise<void> {
  for (const path of files.keys()) {
    const former = await readFile(path, 'utf8').catch(() => FORMAT)
    if (!former.includes(FORMAT)) throw new OutputExistsError(path, '--output')
  }
  for (const [path, text] of files) {
    try {
      await mkdir(dirname(path), { recursive: true })
      await writeFile(path, text)
    } catch (error) {
      throw new UnwritableFileError(path, systemReasonOf(error), error)
    }
  }
}
