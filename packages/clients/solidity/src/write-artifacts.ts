/**
 * Compiles the contracts of a project into artifacts: JSON in Hardhat's form, and the same as a module with types.
 * @module
 */
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { isBcosError, to0x } from '@bcos-ts/common'
import type { Artifact, ArtifactCode, CompiledContract } from '@bcos-ts/sdk'
import {
  isTty,
  OutputExistsError,
  systemReasonOf,
  type Terminal,
  UnwritableFileError,
  UsageError,
} from '@bcos-ts/shell/internal'
import { checkUpgrade, type Upgrade } from './check-upgrade.ts'
import type { BuiltContract, CompileRequest } from './compile-steps.ts'
import { type CompileProgress, CompilerThread } from './compiler-thread.ts'
import { type ProjectSource, projectSources } from './project-sources.ts'

/** Marks the files that a later run may replace. */
const FORMAT = 'bcos-ts-artifact-1'
const ADDRESS_BYTES = 20
/** The interval of progress lines in a log. */
const LOG_SECONDS = 60

/** The sources of a project, and the groups that they are for. */
export interface ArtifactsInit {
  /** Files, folders that are searched at any depth, and files of packages. @default `contracts`, or else the files of the current folder */
  readonly paths?: readonly string[]
  /** The folder of the artifacts. */
  readonly output: string
  /** Compiles for groups with the extension `ethereum`, which have only the standard suite. @default false */
  readonly hasEthereum?: boolean | undefined
  /** Compiles all sources through the IR pipeline. @default only those that need it */
  readonly viaIR?: boolean | undefined
  /** Deployed versions whose storage the new contracts must fit. */
  readonly upgrades?: readonly Upgrade[] | undefined
  /** Whether unchanged sources are taken from the user's cache folder. @default true */
  readonly usesCache?: boolean | undefined
  /** Shows the progress. Unless `errors` is interactive, it gets one line for each source, and another each minute. */
  readonly terminal?: Pick<Terminal, 'status' | 'clearStatus'> & Partial<Pick<Terminal, 'errors'>>
}

/** The two files of a contract, without their endings. */
export interface WrittenArtifact {
  readonly path: string
  /** Why it has no code for national chains, although that was wanted. */
  readonly warning?: string | undefined
  /** Set if it was compiled through the IR pipeline. */
  readonly viaIR?: boolean | undefined
  /** The artifacts of `upgrades` that its storage fits. */
  readonly upgradeOf?: readonly string[]
}

interface Made extends Pick<WrittenArtifact, 'warning'> {
  readonly artifact: Artifact & {
    readonly contractName: string
    readonly sourceName: string
    readonly viaIR?: true
  }
  readonly storage: BuiltContract['storage']
  readonly isImported: boolean
}

/**
 * Writes `NAME.json` and `NAME.ts` for each contract, once all sources have compiled. Throws the errors of
 * `compileContract`, `CLI_USAGE` for two contracts with one name, `CLI_SOLIDITY_STORAGE_CONFLICT` for an upgrade that does
 * not fit, and `CLI_OUTPUT_EXISTS` for a file of another program.
 */
export async function writeArtifacts(init: ArtifactsInit): Promise<readonly WrittenArtifact[]> {
  const { hasEthereum = false, viaIR, usesCache = true } = init
  const thread = new CompilerThread(progressOn(init.terminal), { usesCache })
  const all: Made[] = []
  try {
    for (const source of await projectSources(init.paths ?? [], hasEthereum))
      all.push(...(await compileSource({ ...source, hasEthereum, viaIR }, thread)))
  } finally {
    await thread.close()
  }
  const made = withUniqueNames(all)
  const layouts = made.map(({ artifact: { contractName }, storage }) => ({ contractName, storage }))
  const fitting: { readonly name: string; readonly from: string }[] = []
  for (const upgrade of init.upgrades ?? [])
    fitting.push({ name: await checkUpgrade(upgrade, layouts), from: upgrade.from })
  const files = new Map<string, string>()
  const written = made.map(({ artifact, storage, warning }) => {
    const name = artifact.contractName
    const path = join(init.output, name)
    const jsonOf = (more: object): string =>
      JSON.stringify({ _format: FORMAT, ...artifact, ...more }, undefined, 2)
    files
      .set(`${path}.json`, `${jsonOf({ storage })}\n`)
      .set(`${path}.ts`, moduleOf(name, jsonOf({})))
    const upgradeOf = fitting.filter((one) => one.name === name).map(({ from }) => from)
    return { path, warning, viaIR: artifact.viaIR, upgradeOf }
  })
  await writeFiles(files)
  return written
}

function progressOn(terminal: ArtifactsInit['terminal']): CompileProgress {
  const isInteractive = isTty(terminal?.errors ?? {})
  let logged: string | undefined
  return (text, seconds = 0) => {
    if (text === undefined) return terminal?.clearStatus()
    if (!isInteractive && (seconds % LOG_SECONDS !== 0 || text === logged)) return
    logged = text
    terminal?.status(text)
  }
}

/** A name belongs to the contract of a named source, or else to an imported one that alone has it. */
function withUniqueNames(all: readonly Made[]): readonly Made[] {
  // Some file systems do not tell capital letters from small ones.
  const byName = Map.groupBy(all, ({ artifact }) => artifact.contractName.toLowerCase())
  return [...byName.values()].flatMap((same) => {
    const [first, second] = same.filter(({ isImported }) => !isImported)
    if (first !== undefined && second !== undefined) {
      const reason = `${first.artifact.sourceName} and ${second.artifact.sourceName} both have this contract; rename one, or compile them with different --output`
      throw new UsageError(second.artifact.contractName, reason)
    }
    const isAlone = new Set(same.map(({ artifact }) => artifact.sourceName)).size === 1
    return first ?? (isAlone ? same.slice(0, 1) : [])
  })
}

/** The name may be a reserved word of JavaScript, so it is only that of the export. */
const moduleOf = (name: string, json: string): string =>
  `// Written by bcos-ts compile. Do not edit.\nconst artifact = ${json} as const\n\nexport { artifact as ${name} }\n`

async function compileSource(
  request: ProjectSource & CompileRequest,
  thread: CompilerThread,
): Promise<readonly Made[]> {
  const contracts = await thread.compileAll(request)
  let national: readonly BuiltContract[] = []
  let warning: string | undefined
  try {
    // The two pipelines differ in rare cases, so both suites get the same one.
    const viaIR = contracts.some((one) => one.viaIR)
    if (request.hasEthereum !== true)
      national = await thread.compileAll({ ...request, viaIR, suite: 'guomi' })
  } catch (error) {
    if (!isBcosError(error, 'CLI_SOLIDITY_FAILED')) throw error
    warning = `no code for national chains: ${error.message}`
  }
  return contracts.map((contract) => {
    const { name, unit, abi, errors = [], timeUnit, countsMilliseconds, storage } = contract
    const isImported = unit !== request.main
    const guomi = national.find((one) => one.name === name && one.unit === unit)
    // Errors of other contracts, which this one may pass on.
    const entries = new Map([...abi, ...errors].map((item) => [JSON.stringify(item), item]))
    const artifact = {
      contractName: name,
      sourceName: isImported ? unit : request.sourceName,
      ...(contract.viaIR && { viaIR: true as const }),
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the ABI of a file may contain errors
      abi: [...entries.values()] as Artifact['abi'],
      ...(timeUnit !== undefined && { timeUnit }),
      ...(countsMilliseconds === true && { countsMilliseconds }),
      ...codeOf(contract),
      ...(guomi && { guomi: codeOf(guomi) }),
    }
    return { artifact, storage, isImported, warning }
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
