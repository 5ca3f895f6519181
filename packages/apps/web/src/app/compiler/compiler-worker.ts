/**
 * Thread of one Solidity compiler. Its name is the version.
 * @module
 */
import { type ChannelMessage, WorkerChannel } from '@bcos-ts/common/internal'

type Call = (
  name: string,
  returned: string,
  types: readonly string[],
) => (...values: unknown[]) => string

/** What the file of a compiler defines. */
interface Solidity {
  readonly _solidity_compile?: unknown
  /**
   * Calls a function of the compiler. Only old compilers have `ccall`. Their `cwrap` evaluates text, which this page's Content Security
   * Policy forbids.
   */
  readonly ccall?: (...call: readonly [...Parameters<Call>, values: readonly unknown[]]) => string
  readonly cwrap: Call
}

interface Thread {
  readonly name: string
  readonly Module: Solidity
  importScripts(url: string): void
  postMessage(message: ChannelMessage): void
  addEventListener(
    type: 'message',
    listener: (event: { readonly data: ChannelMessage }) => void,
  ): void
}

// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the types of pages and threads exclude each other
const thread = globalThis as unknown as Thread

thread.importScripts(new URL(`../solidity/${thread.name}.js`, location.href).href)

/** Runs the compiler without callbacks that read files, because the input contains all sources. */
function compile(input: string): string {
  const isNew = thread.Module._solidity_compile !== undefined
  return isNew ? call('solidity_compile', input, 0, 0) : call('compileStandard', input, 0)
}

function call(name: string, input: string, ...pointers: readonly number[]): string {
  const { Module: solidity } = thread
  const types = ['string', ...pointers.map(() => 'number')]
  const values = [input, ...pointers]
  return (
    solidity.ccall?.(name, 'string', types, values) ??
    solidity.cwrap(name, 'string', types)(...values)
  )
}

const channel = new WorkerChannel(thread.postMessage.bind(thread), { compile })
thread.addEventListener('message', ({ data }) => channel.receive(data))
