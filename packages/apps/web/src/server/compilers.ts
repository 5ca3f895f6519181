import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { isBcosError, to0x } from '@bcos-ts/common'
import {
  type CompileRequest,
  compilerFile,
  COMPILERS,
  CompilerThread,
  includedSources,
  openZeppelinSource,
} from '@bcos-ts/solidity/internal'
import { type Exchange, readBody, sendJson, sendStream } from './exchange.ts'
import { membersOf } from './input.ts'

const PATH = /^\/solidity\/(\d+\.\d+\.\d+)\.js$/

/** Sends the file of a Solidity compiler to the browser, which runs it. */
export async function serveCompiler(exchange: Exchange): Promise<void> {
  const [, version] = PATH.exec(exchange.url.pathname) ?? []
  const compiler = COMPILERS.find((one) => one.version === version)
  if (compiler === undefined) return sendJson(exchange, 404, {})
  const file = compilerFile(compiler)
  const { size } = await stat(file)
  await sendStream(exchange, createReadStream(file) as AsyncIterable<Uint8Array>, {
    'Content-Type': 'text/javascript',
    'Content-Length': String(size),
    'Cache-Control': 'private, max-age=31536000, immutable',
  })
}

/** The contracts that sources can import without having them, by name. `unit` asks for a file of OpenZeppelin. */
export async function readSources(query: URLSearchParams): Promise<object> {
  const unit = query.get('unit') ?? ''
  const file = await openZeppelinSource(unit, query.get('ethereum') === 'true')
  return file === undefined ? Object.fromEntries(await includedSources()) : { [unit]: file.text }
}

const SOURCES_BYTES_MAX = 4_194_304
const COMPILE_MS = 120_000

/** Compiles what a browser cannot: for national chains, and with Solidity 0.4, which needs more stack. One contract at a time. */
export class ServerCompiler {
  #thread: CompilerThread | undefined

  async serve(exchange: Exchange): Promise<void> {
    const request = requestOf(await readBody(exchange.request, SOURCES_BYTES_MAX))
    if (request === undefined) return sendJson(exchange, 400, { reason: 'sources are expected' })
    if (this.#thread !== undefined) {
      return sendJson(exchange, 503, { reason: 'another contract is compiled: try again' })
    }
    const thread = new CompilerThread(() => {})
    this.#thread = thread
    const timer = setTimeout(() => thread.cancel(), COMPILE_MS)
    try {
      const { code, libraries = [], ...others } = await thread.compile(request)
      const needsLibraries = libraries.length > 0
      return sendJson(exchange, 200, { ...others, code: to0x(code), needsLibraries })
    } catch (error) {
      if (!isBcosError(error)) throw error
      return sendJson(exchange, 200, { reason: error.message })
    } finally {
      clearTimeout(timer)
      this.#thread = undefined
      await thread.close()
    }
  }

  stop(): void {
    this.#thread?.cancel()
  }
}

/** The compile request in a body; `undefined` unless the body has sources and the name of the main one. */
function requestOf(body: string | undefined): CompileRequest | undefined {
  const { main, sources, suite, hasEthereum } = membersOf(body)
  if (typeof main !== 'string' || typeof sources !== 'object' || sources === null) return undefined
  const texts = Object.entries(sources).filter(
    (one): one is [string, string] => typeof one[1] === 'string',
  )
  return {
    main,
    sources: new Map(texts),
    suite: suite === 'guomi' ? 'guomi' : 'standard',
    hasEthereum: hasEthereum === true,
  }
}
