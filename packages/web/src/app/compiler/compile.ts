/**
 * Compiles Solidity in this browser, or else on its server. Loaded with the first contract.
 * @module
 */
import { fromHex, messageOf, WorkerChannel } from '@bcos-ts/common'
import type { AbiErrorItem, AnyAbi } from '@bcos-ts/sdk'
import { type CompileRequest, type CompilerRun, compileWith } from '@bcos-ts/solidity/browser'
import { askServer } from '../net/server.ts'

interface CompilerWorker {
  readonly worker: Worker
  readonly channel: WorkerChannel<{ compile(input: string): string }>
}

/** By the version of their compiler. */
const workers = new Map<string, CompilerWorker>()

/** A contract that can be deployed, unless it needs libraries or has no code. */
export interface Compiled {
  readonly name: string
  /** With the errors of other contracts in the sources. */
  readonly abi: AnyAbi
  readonly code: Uint8Array
  readonly needsLibraries: boolean
}

/** Throws an error with the messages of the compiler. */
export async function compile(request: CompileRequest): Promise<Compiled> {
  // Loading a compiler with SM3 evaluates text, which the policy of this page forbids.
  if (request.suite === 'guomi') return compileOnServer(request)
  try {
    const { name, abi, errors = [], code, libraries = [] } = await compileWith(request, run)
    return { name, abi: [...abi, ...errors], code, needsLibraries: libraries.length > 0 }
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

const IMPORT = /^\s*import\b[^'"]*['"]([^'"]+)['"]/gm

/** A source and everything that it imports, by name. Missing ones are reported by the compiler. */
export function sourcesFor(
  main: string,
  files: ReadonlyMap<string, string>,
): ReadonlyMap<string, string> {
  const sources = new Map<string, string>()
  const wanted = [main]
  for (const name of wanted) {
    const text = files.get(name)
    if (text === undefined || sources.has(name)) continue
    sources.set(name, text)
    for (const [, path = ''] of text.matchAll(IMPORT)) wanted.push(path.replace(/^(?:\.\/)+/, ''))
  }
  return sources
}
