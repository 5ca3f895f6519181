/**
 * Compiles a published source again, and compares it with the chain. Nothing that its publisher says is trusted.
 * @module
 */
import { bareHex, copyOfArgument, recordOf, toHex } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import type { AnyAbi } from '@bcos-ts/sdk'
import { compareAbi } from './compare-abi.ts'
import {
  type CodeOutput,
  filledIn,
  type FilledCode,
  metadataHashOf,
  withOwnAddress,
} from './compare-code.ts'
import { type CompilerRun, runSteps } from './compile-steps.ts'
import { COMPILERS } from './compilers.ts'
import { type PublishedSource, readPublishedSource } from './published-source.ts'
import { sm3Source } from './sm3-source.ts'

/** A claim, and the facts of the chain. */
export interface VerifyRequest {
  /** A {@link PublishedSource}, unless its publisher cheats. */
  readonly source: unknown
  /** The published ABI. */
  readonly abi: AnyAbi
  readonly suite: SuiteName
  readonly address: string
  /** The code at the address. */
  readonly code: Uint8Array
  /** The input of the transaction that created the contract. A contract that a contract created has none. */
  readonly creationInput?: Uint8Array | undefined
}

/** The source compiles to the code at the address. */
export interface MatchingSource {
  /** `exact`: the hash of the sources in the code is equal too. `code`: comments and names may have been others. */
  readonly match: 'exact' | 'code'
  readonly compiler: string
  readonly unit: string
  readonly contract: string
  /** The published files that the contract consists of. Others prove nothing. */
  readonly units: readonly string[]
  /** The ABI of the source. */
  readonly abi: AnyAbi
  /** Entries of the published ABI that the source does not have. */
  readonly addedToAbi: readonly string[]
  /** Entries of the source that the published ABI leaves out. */
  readonly missingInAbi: readonly string[]
  /** Whether the deployment ran the constructor of this source. Another one may have stored anything. */
  readonly creation: 'same' | 'different' | 'unknown'
  /** Encoded, as `0x` text. Only with `same`. */
  readonly constructorArguments?: string
  /** Their code is not verified by this. */
  readonly libraries: readonly { readonly name: string; readonly address: string }[]
  /** The values of immutable variables, as words. */
  readonly immutables: readonly string[]
}

/** `different`: the source is not that of the code. `unchecked`: nothing is known, such as without its compiler. */
export interface UnprovenSource {
  readonly match: 'different' | 'unchecked'
  readonly reason: string
}

/** What a comparison proves. It is JSON. */
export type Verification = MatchingSource | UnprovenSource

interface Compiled {
  readonly abi: AnyAbi
  readonly metadata: string
  readonly evm: { readonly bytecode: CodeOutput; readonly deployedBytecode: CodeOutput }
}

interface Output {
  readonly errors?: readonly { readonly severity: string; readonly formattedMessage: string }[]
  readonly contracts?: Readonly<Record<string, Readonly<Record<string, Partial<Compiled>>>>>
}

const REASON_MAX = 2000

/** Verifies with a function that runs the compilers, and throws only its errors. */
export async function verifyWith(
  request: VerifyRequest,
  run: (run: CompilerRun) => Promise<string>,
): Promise<Verification> {
  const code = copyOfArgument(request.code, 'code')
  const creationInput =
    request.creationInput && copyOfArgument(request.creationInput, 'creationInput')
  return runSteps(verifySteps({ ...request, code, creationInput }), run)
}

function* verifySteps(request: VerifyRequest): Generator<CompilerRun, Verification, string> {
  const source = readPublishedSource(request.source)
  if (source === undefined) {
    return { match: 'unchecked', reason: 'the published source has an unknown form' }
  }
  const { unit, contract } = source
  const compiler = COMPILERS.find(({ version }) => version === source.compiler)
  if (compiler === undefined) {
    const offered = COMPILERS.map(({ version }) => version).join(', ')
    return {
      match: 'unchecked',
      reason: `it needs Solidity ${source.compiler}, and there are ${offered}`,
    }
  }
  const { suite } = request
  const { errors = [], contracts = {} }: Output = JSON.parse(
    yield { compiler, suite, input: inputOf(source, suite) },
  )
  const error = errors.find(({ severity }) => severity === 'error')?.formattedMessage
  if (error !== undefined) {
    return {
      match: 'different',
      reason: `it does not compile: ${error.trim().slice(0, REASON_MAX)}`,
    }
  }
  const { abi, metadata, evm } = contracts[unit]?.[contract] ?? {}
  if (abi === undefined || metadata === undefined || evm === undefined) {
    return { match: 'different', reason: `${unit} has no contract ${contract}` }
  }
  const others = Object.values(contracts).flatMap((one) => Object.values(one))
  return compare(
    request,
    source,
    { abi, metadata, evm },
    others.flatMap((one) => one.abi ?? []),
  )
}

function inputOf({ sources, settings, unit, contract }: PublishedSource, suite: SuiteName): string {
  const toSource = suite === 'guomi' ? sm3Source : (content: string) => ({ content })
  const wanted = ['abi', 'metadata', 'evm.deployedBytecode.immutableReferences'].concat(
    ['bytecode', 'deployedBytecode'].flatMap((one) => [
      `evm.${one}.object`,
      `evm.${one}.linkReferences`,
    ]),
  )
  return JSON.stringify({
    language: 'Solidity',
    sources: Object.fromEntries(
      Object.entries(sources).map(([name, text]) => [name, toSource(text)]),
    ),
    settings: {
      ...settings,
      outputSelection: { '*': { '*': ['abi'] }, [unit]: { [contract]: wanted } },
    },
  })
}

function compare(
  request: VerifyRequest,
  source: PublishedSource,
  compiled: Compiled,
  others: AnyAbi,
): Verification {
  const { abi, metadata, evm } = compiled
  const code = toHex(request.code)
  // Without the appendix, the end of the code is data that the source chooses.
  const hasAppendix = recordOf(source.settings['metadata'])['appendCBOR'] !== false
  const own = hasAppendix ? metadataHashOf(evm.deployedBytecode.object) : undefined
  const found = metadataHashOf(code)
  const withHash = (digits: string): string => {
    const at = own === undefined || found === undefined ? -1 : digits.lastIndexOf(own)
    return at < 0
      ? digits
      : digits.slice(0, at) + String(found) + digits.slice(at + String(own).length)
  }
  const object = withHash(withOwnAddress(evm.deployedBytecode.object, bareHex(request.address)))
  const filled = filledIn({ ...evm.deployedBytecode, object }, code)
  if (filled === undefined) {
    const sizes = `${Math.floor(object.length / 2)} bytes, and the chain has ${request.code.length}`
    return { match: 'different', reason: `it compiles to other code (${sizes})` }
  }
  const { added, missing } = compareAbi(request.abi, abi, others)
  const creation = { ...evm.bytecode, object: withHash(evm.bytecode.object) }
  const { libraries, ...deployment } = creationOf(creation, request.creationInput, filled)
  const { sources, settings } = recordOf(JSON.parse(metadata))
  // Those of the settings are part of the compiled code.
  const preset = Object.entries(recordOf(recordOf(settings)['libraries']))
  return {
    match: own !== undefined && own === found ? 'exact' : 'code',
    compiler: source.compiler,
    unit: source.unit,
    contract: source.contract,
    units: Object.keys(recordOf(sources)),
    abi,
    addedToAbi: added,
    missingInAbi: missing,
    ...deployment,
    libraries: [...libraries, ...preset].map(([name, address]) => ({
      name,
      address: String(address),
    })),
    immutables: filled.immutables,
  }
}

function creationOf(
  compiled: CodeOutput,
  input: Uint8Array | undefined,
  { libraries }: FilledCode,
): Pick<MatchingSource, 'creation' | 'constructorArguments'> & Pick<FilledCode, 'libraries'> {
  if (input === undefined) return { creation: 'unknown', libraries }
  const digits = toHex(input)
  const filled = filledIn(compiled, digits.slice(0, compiled.object.length))
  if (filled === undefined) return { creation: 'different', libraries }
  return {
    creation: 'same',
    constructorArguments: `0x${digits.slice(compiled.object.length)}`,
    // A constructor can use libraries of its own.
    libraries: new Map([...filled.libraries, ...libraries]),
  }
}
