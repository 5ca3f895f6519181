/**
 * Compiles Solidity in this browser, or else on its server. Loaded with the first contract.
 * @module
 */
import { fromHex, messageOf, WorkerChannel } from '@bcos-ts/common/internal'
import type { AbiErrorItem, AnyAbi } from '@bcos-ts/sdk/internal'
import {
  collectSources,
  type CompileRequest,
  type CompilerRun,
  compileWith,
} from '@bcos-ts/solidity/browser'
import { askServer, memberOf } from '../net/server.ts'

interface CompilerWorker {
  readonly worker: Worker
  readonly channel: WorkerChannel<{ compile(input: string): string }>
}

const OPENZEPPELIN = '@openzeppelin/contracts/'

/** The running compiler workers, by Solidity version. */
const workers = new Map<string, CompilerWorker>()

/** A contract that can be deployed, unless it needs libraries or has no code. */
export interface Compiled {
  readonly name: string
  /** The contract's ABI, with the errors of the other contracts in the sources added. */
  readonly abi: AnyAbi
  readonly code: Uint8Array
  readonly needsLibraries: boolean
  readonly timeUnit?: string | undefined
  readonly countsMilliseconds?: boolean | undefined
  /** Everything that is needed to compile the contract again. */
  readonly source?: unknown
}

async function compile(request: CompileRequest): Promise<Compiled> {
  // The server compiles for national chains: loading a compiler with SM3 evaluates text, which this page's Content Security Policy forbids.
  if (request.suite === 'guomi') return compileOnServer(request)
  try {
    const { abi, errors = [], libraries = [], ...others } = await compileWith(request, run)
    return { ...others, abi: [...abi, ...errors], needsLibraries: libraries.length > 0 }
  } catch (error) {
    if (error instanceof ThreadError) return compileOnServer(request)
    throw error
  }
}

interface ServerAnswer extends Omit<Compiled, 'code'> {
  readonly errors?: readonly AbiErrorItem[]
  readonly code: string
  readonly reason?: string
}

async function compileOnServer({ sources, ...request }: CompileRequest): Promise<Compiled> {
  const { body } = await askServer('compile', { ...request, sources: Object.fromEntries(sources) })
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the server of this page answers
  const { reason, errors = [], abi, code, ...others } = body as ServerAnswer
  if (reason !== undefined) throw new Error(reason)
  return { ...others, abi: [...abi, ...errors], code: fromHex(code) }
}

/** The browser cannot run a compiler: Solidity 0.4 needs more stack than its threads have. */
class ThreadError extends Error {}

async function run({ compiler: { version }, input }: CompilerRun): Promise<string> {
  const { worker, channel } = workers.get(version) ?? start(version)
  try {
    return await channel.call('compile', input)
  } catch (error) {
    const failure = new ThreadError(messageOf(error))
    if (workers.get(version)?.worker === worker) workers.delete(version)
    worker.terminate()
    channel.close(failure)
    throw failure
  }
}

function start(version: string): CompilerWorker {
  const worker = new Worker(new URL('./compiler-worker.ts', import.meta.url), { name: version })
  const channel: CompilerWorker['channel'] = new WorkerChannel(worker.postMessage.bind(worker))
  worker.addEventListener('message', ({ data }) => channel.receive(data))
  worker.addEventListener('error', ({ message }) => channel.close(new Error(message)))
  workers.set(version, { worker, channel })
  return { worker, channel }
}

/** Compiles a file of the user with its imports. Throws an error with the messages of the compiler. */
export async function compileFile(
  main: string,
  files: ReadonlyMap<string, string>,
  target: Required<Pick<CompileRequest, 'suite' | 'hasEthereum'>>,
): Promise<Compiled> {
  const hasOwnOpenZeppelin = [...files.keys()].some((name) => name.startsWith(OPENZEPPELIN))
  const { sources, outside } = await collectSources(main, async (unit, importer = '') => {
    const base = unit.replace(/^.*\//, '')
    const beside = importer.replace(/[^/]*$/, '') + unit
    // An import is also looked up by its bare file name, because files that were uploaded one by one have lost their folders.
    const own = [unit, beside, ...(unit.startsWith('@') ? [] : [base])].find((one) =>
      files.has(one),
    )
    if (own !== undefined) return { path: own, text: files.get(own) ?? '' }
    // If the user has uploaded OpenZeppelin, the server's copy fills no gaps: files of two releases do not fit together.
    if (hasOwnOpenZeppelin && unit.startsWith(OPENZEPPELIN)) return undefined
    const path = unit.startsWith(OPENZEPPELIN) ? unit : base
    const { body } = await askServer(
      `sources?ethereum=${target.hasEthereum}&unit=${encodeURIComponent(path)}`,
    )
    const text = memberOf(body, path)
    return text === '' ? undefined : { path, text }
  })
  if (outside !== undefined) throw outside.error
  return compile({ main, sources, ...target })
}
