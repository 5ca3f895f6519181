import type { SuiteName } from '@bcos-ts/crypto'
import type { VersionRules } from '@bcos-ts/protocol'
import type { CompiledContract } from '@bcos-ts/sdk'
import { errorsOf } from './abi-errors.ts'
import { ADVISES_IR, withOwnAdvice } from './advice.ts'
import { type CompilerChoice, COMPILERS } from './compilers.ts'
import { CompilationError, NoCompilerError, SourceNotFoundError } from './errors.ts'
import { withSm3Selectors } from './keccak-fallback.ts'
import { linkedLibraries, unlinkedCode } from './libraries.ts'
import type { ContractOutput } from './output.ts'
import type { PublishedSource } from './published-source.ts'
import { outlineOf } from './scan.ts'
import { OTHER_HASH, sm3Source } from './sm3-source.ts'
import { layoutFinder, type StoredVariable } from './storage-layout.ts'
import type { SyntaxNode } from './syntax-tree.ts'
import { mayCountTime, type ParsedSource, timeFinder, type TimeOfContract } from './time-units.ts'
import { satisfiesPragma } from './versions.ts'

interface CompilerOutput {
  readonly errors?: readonly { readonly severity: string; readonly formattedMessage: string }[]
  readonly contracts?: CompiledUnits
  readonly sources?: Readonly<Record<string, { readonly ast?: SyntaxNode }>>
}

interface Compilation {
  readonly units: CompiledUnits
  readonly compiler: CompilerChoice
  readonly viaIR: boolean
  /** Empty if no source names the time or a time unit, and no layouts are wanted. */
  readonly parsed: ReadonlyMap<string, ParsedSource>
}

type CompiledUnits = Readonly<Record<string, Readonly<Record<string, ContractOutput>>>>

/** One optimiser run: the code compares selectors one by one instead of a binary search. */
const PLAIN = { enabled: false, runs: 1 }
/** Message of a compiler that does not match a pragma. */
const OTHER_VERSION = 'requires different compiler version'
/** The contracts of this file have empty functions, and only stand for native ones. */
const STUBS = /(?:^|\/)Table\.sol$/
const IR_NEEDS_SM3 =
  'the hashes in code of the IR pipeline cannot be replaced; load the compiler with loadSm3Compiler'

/** A contract to compile, and the chain that it is for. */
export interface CompileRequest {
  /** Source text by unit name, including imports. */
  readonly sources: ReadonlyMap<string, string>
  /** Unit that contains the contract. */
  readonly main: string
  /**
   * Name of the contract.
   * @default the one with the name of the unit, or the only deployable one
   */
  readonly contract?: string | undefined
  /**
   * Suite of the chain.
   * @default 'standard'
   */
  readonly suite?: SuiteName | undefined
  /**
   * EVM revision of the chain. Chains before 2.6 do not support Istanbul.
   * @default 'istanbul'
   */
  readonly evm?: VersionRules['evm'] | undefined
  /**
   * Whether the group has the extension `ethereum`, and so the instructions of Osaka.
   * @default false
   */
  readonly hasEthereum?: boolean | undefined
  /**
   * Whether Solidity 0.8 compiles through its IR pipeline, which is slower. `true` refuses sources for older compilers.
   * @default only if the sources need it, such as after "Stack too deep"
   */
  readonly viaIR?: boolean | undefined
}

/** A contract with what an artifact says about it. */
export interface BuiltContract extends CompiledContract {
  readonly unit: string
  readonly viaIR: boolean
  /** Absent before Solidity 0.6. */
  readonly storage?: readonly StoredVariable[] | undefined
}

interface Job extends CompileRequest {
  readonly wantsLayouts?: boolean
}

/** One run of a compiler, with standard JSON as input and output. */
export interface CompilerRun {
  readonly compiler: CompilerChoice
  readonly input: string
  /**
   * `guomi` wants a compiler that hashes with SM3, such as one of `loadSm3Compiler`.
   * @default 'standard'
   */
  readonly suite?: SuiteName | undefined
  /** The message of a newer compiler that has refused the sources. */
  readonly refusal?: string | undefined
}

/** Compiles with a function that runs the compilers, such as in a worker. Throws the errors of `compileContract`. */
export function compileWith(
  request: CompileRequest,
  run: (run: CompilerRun) => Promise<string>,
): Promise<CompiledContract> {
  return runSteps(compileSteps(request), run)
}

export async function runSteps<T>(
  steps: Generator<CompilerRun, T, string>,
  run: (run: CompilerRun) => Promise<string>,
): Promise<T> {
  let step = steps.next()
  while (step.done !== true) step = steps.next(await run(step.value))
  return step.value
}

/** A compilation for callers that run the compilers: yields each run and receives its output. */
export function* compileSteps(
  request: CompileRequest,
): Generator<CompilerRun, CompiledContract, string> {
  const { sources, main, contract } = request
  const { units, contractOf } = yield* allUnits(request)
  const text = sources.get(main) ?? ''
  return contractOf(main, chooseContract(units[main] ?? {}, { unit: main, wanted: contract, text }))
}

/** The same for all contracts, interfaces and libraries of the main unit, and for the imported ones that can be deployed. */
export function* compileAllSteps(
  request: CompileRequest,
): Generator<CompilerRun, readonly BuiltContract[], string> {
  const { units, contractOf, parsed, viaIR } = yield* allUnits({ ...request, wantsLayouts: true })
  const layoutOf = layoutFinder(parsed)
  const all = Object.entries(units).flatMap(([unit, made]) =>
    Object.entries(made).map(([name, output]) => ({ unit, name, output })),
  )
  // Every library has code, but only a linked one is ever deployed.
  const isDeployable = ({ unit, name, output }: (typeof all)[number]): boolean =>
    outlineOf(request.sources.get(unit) ?? '').libraries.includes(name)
      ? all.some((one) => one.output.evm.bytecode.linkReferences?.[unit]?.[name] !== undefined)
      : output.evm.bytecode.object !== ''
  return all
    .filter((one) => one.unit === request.main || (!STUBS.test(one.unit) && isDeployable(one)))
    .map(({ unit, name, output: { storageLayout } }) =>
      Object.assign(contractOf(unit, name), {
        unit,
        viaIR,
        storage: storageLayout && layoutOf(unit, name, storageLayout.storage),
      }),
    )
}

interface AllUnits extends Omit<Compilation, 'compiler'> {
  readonly contractOf: (unit: string, name: string) => CompiledContract
}

function* allUnits(request: Job): Generator<CompilerRun, AllUnits, string> {
  const { sources } = request
  const own = yield* compileUnits(request, false)
  const {
    units = {},
    parsed = new Map(),
    viaIR = false,
  } = own ?? (yield* compileUnits(request, true)) ?? {}
  const timeOf = timeFinder(parsed)
  const toCode = (unit: string, output: ContractOutput): Uint8Array => {
    const code = unlinkedCode(output)
    if (own !== undefined || code.length === 0) return code
    const contracts = Object.values(units).flatMap((one) => Object.values(one))
    return withSm3Selectors({ unit, code, contracts, sources })
  }
  // Code whose hashes were replaced cannot be compiled again.
  const sourceOf: Maker['sourceOf'] = (unit, contract) =>
    own && {
      format: 1,
      compiler: own.compiler.version,
      unit,
      contract,
      sources: Object.fromEntries(sources),
      settings: settingsFor(own.compiler, { ...request, viaIR }, false),
    }
  return {
    units,
    parsed,
    viaIR,
    contractOf: (unit, name) =>
      toContract({ unit, name }, units, { toCode, sourceOf, timeOf, sources }),
  }
}

interface Maker {
  readonly toCode: (unit: string, output: ContractOutput) => Uint8Array
  readonly sourceOf: (unit: string, contract: string) => PublishedSource | undefined
  readonly timeOf: (unit: string, contract: string) => TimeOfContract
  readonly sources: CompileRequest['sources']
}

function toContract(
  { unit, name }: { readonly unit: string; readonly name: string },
  units: CompiledUnits,
  maker: Maker,
): CompiledContract {
  const output = units[unit]?.[name]
  if (output === undefined) throw new SourceNotFoundError(name, `${unit} has no such contract`)
  const libraries = linkedLibraries(output, (library) => toContract(library, units, maker))
  const others = Object.values(units)
    .flatMap((one) => Object.values(one))
    .filter((one) => one !== output)
  const errors = others.flatMap(({ abi }) => errorsOf(abi))
  const source = maker.sourceOf(unit, name)
  const code = maker.toCode(unit, output)
  return {
    name,
    abi: output.abi,
    code,
    ...(source && { source }),
    ...maker.timeOf(unit, name),
    ...(libraries.length > 0 && { libraries }),
    ...(errors.length > 0 && { errors }),
  }
}

/** `undefined` when the compiler lacks SM3. `isFallback` then asks for code whose hashes can be replaced. */
function* compileUnits(
  request: Job,
  isFallback: boolean,
): Generator<CompilerRun, Compilation | undefined, string> {
  const { main } = request
  const suite = isFallback ? 'standard' : request.suite
  const failures: string[] = []
  if (isFallback && request.viaIR === true) throw new CompilationError(main, IR_NEEDS_SM3)
  const candidates = candidatesFor(request)
  for (const compiler of candidates) {
    const runOf = (viaIR: boolean): CompilerRun => {
      const input = inputFor(compiler, { ...request, suite, viaIR }, isFallback)
      return { compiler, input, suite, refusal: failures[0] }
    }
    let viaIR = request.viaIR === true
    let output: CompilerOutput = JSON.parse(yield runOf(viaIR))
    if (request.viaIR === undefined && !isFallback && ADVISES_IR.test(refusalIn(output))) {
      viaIR = true
      output = JSON.parse(yield runOf(viaIR))
    }
    const refusal = refusalIn(output)
    if (refusal === '') {
      const parsed = parsedSources(output, { ...request, suite })
      return { units: output.contracts ?? {}, compiler, viaIR, parsed }
    }
    if (refusal.startsWith(OTHER_HASH)) return undefined
    failures.push(refusal)
  }
  // The newest compiler has the best error messages, except for a version mismatch.
  const newest = failures.findIndex((words) => !words.includes(OTHER_VERSION))
  const [first = ''] = failures
  const tried = candidates.map(({ version }) => version)
  const reason = failures[newest] ?? first
  throw new CompilationError(
    main,
    withOwnAdvice(reason, request),
    tried.length > 1 ? { version: tried[Math.max(0, newest)] ?? '', tried } : undefined,
  )
}

/** The errors of a run; empty if it has succeeded. */
function refusalIn({ errors = [] }: CompilerOutput): string {
  const refusals = errors.filter(({ severity }) => severity === 'error')
  return refusals.map(({ formattedMessage }) => formattedMessage.trim()).join('\n')
}

const sourceFor = (text: string, suite: SuiteName | undefined): { readonly content: string } =>
  suite === 'guomi' ? sm3Source(text) : { content: text }

function parsedSources(
  output: CompilerOutput,
  { sources, suite }: CompileRequest,
): Compilation['parsed'] {
  const parsed = new Map<string, ParsedSource>()
  for (const [unit, text] of sources) {
    const ast = output.sources?.[unit]?.ast
    if (ast !== undefined) parsed.set(unit, { text: sourceFor(text, suite).content, ast })
  }
  return parsed
}

function inputFor(compiler: CompilerChoice, request: Job, isFallback: boolean): string {
  const { sources, suite, wantsLayouts = false } = request
  const selected = ['abi', 'evm.bytecode.object', 'evm.bytecode.linkReferences']
  if (isFallback) selected.push('evm.methodIdentifiers')
  if (wantsLayouts) selected.push('storageLayout')
  const trees = (wantsLayouts || sources.values().some(mayCountTime)) && { '': ['ast'] }
  return JSON.stringify({
    language: 'Solidity',
    sources: Object.fromEntries([...sources].map(([unit, text]) => [unit, sourceFor(text, suite)])),
    settings: {
      ...settingsFor(compiler, request, isFallback),
      outputSelection: { '*': { '*': selected, ...trees } },
    },
  })
}

function settingsFor(
  compiler: CompilerChoice,
  { evm, hasEthereum, viaIR }: CompileRequest,
  isFallback: boolean,
): PublishedSource['settings'] {
  const of2x = compiler.evmVersion === 'istanbul' ? (evm ?? 'istanbul') : compiler.evmVersion
  return {
    evmVersion: (hasEthereum === true ? compiler.ethereumVersion : undefined) ?? of2x,
    optimizer: isFallback ? PLAIN : { enabled: true, runs: 200 },
    ...(viaIR === true && { viaIR }),
  }
}

/** The compilers to try, newest first. */
function candidatesFor({ sources, main, viaIR }: CompileRequest): readonly CompilerChoice[] {
  const fitting = fittingCompilers(sources)
  const candidates = fitting.filter(({ hasIr = false }) => hasIr || viaIR !== true)
  if (candidates.length > 0) return candidates
  const reason = `its pragma asks for Solidity ${fitting[0]?.version}, and only 0.8 has the IR pipeline; change the pragma, or leave out --via-ir (viaIR), which the sources that need it get anyway`
  throw new CompilationError(main, reason)
}

/** Compilers that the pragmas of all sources allow, newest first. Throws `CLI_SOLIDITY_VERSION` for none. */
function fittingCompilers(sources: ReadonlyMap<string, string>): readonly CompilerChoice[] {
  const wanted = [...sources].flatMap(([unit, text]) =>
    outlineOf(text).pragmas.map((pragma) => ({ unit, pragma })),
  )
  const found = COMPILERS.filter(({ version }) =>
    wanted.every(({ pragma }) => satisfiesPragma(version, pragma)),
  )
  if (found.length > 0) return found
  const offered = COMPILERS.map(({ version }) => version)
  const alone = wanted.find(
    ({ pragma }) => !offered.some((version) => satisfiesPragma(version, pragma)),
  )
  const named = wanted.map(({ unit, pragma }) =>
    unit.startsWith('@openzeppelin/') ? `${pragma} (OpenZeppelin)` : pragma,
  )
  const pragmas = [...new Set(named)]
  throw alone === undefined
    ? new NoCompilerError(wanted[0]?.unit ?? '', pragmas.join(' and '), offered)
    : new NoCompilerError(alone.unit, alone.pragma, offered)
}

interface ContractChoice {
  readonly unit: string
  readonly wanted: string | undefined
  /** Source name of the unit. */
  readonly text: string
}

function chooseContract(
  made: Readonly<Record<string, ContractOutput>>,
  { unit, wanted, text }: ContractChoice,
): string {
  const names = Object.keys(made)
  const [, base = ''] = /([^/]+)\.sol$/i.exec(unit) ?? []
  const { libraries } = outlineOf(text)
  const deployable = names.filter(
    (name) => made[name]?.evm.bytecode.object !== '' && !libraries.includes(name),
  )
  const only = [names, deployable].find(({ length }) => length === 1)?.[0]
  const choice = wanted ?? (names.includes(base) ? base : only)
  if (choice !== undefined && names.includes(choice)) return choice
  const known = names.length === 0 ? 'none' : names.join(', ')
  throw new SourceNotFoundError(
    wanted ?? base,
    `${unit} has these contracts: ${known}; name the file like the contract that is meant`,
  )
}
