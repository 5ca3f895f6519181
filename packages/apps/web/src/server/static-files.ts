import { readdir, readFile } from 'node:fs/promises'
import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { brotliCompress, constants } from 'node:zlib'
import type { Exchange } from './exchange.ts'

const compress = promisify(brotliCompress)
/**
 * Options for quick Brotli compression. The default saves a tenth more, but takes fifty times as long, and the first visitor would wait
 * seconds for it.
 */
const QUICK = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } }

/** The built pages. This path is the same from the sources and from the built package. */
const FOLDER = fileURLToPath(new URL('../../dist/app', import.meta.url))

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
}

interface StaticFile {
  readonly type: string
  readonly bytes: Uint8Array
  /** The compressed content, which is made on the first request. */
  compressed?: Promise<Uint8Array>
}

const POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data:",
  "connect-src 'self'",
  "worker-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ')
/**
 * The Content Security Policy of the threads of the compiler and of hidden payments. Only they may run WebAssembly, and they cannot connect
 * to anything.
 */
const COMPILER_POLICY = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'"

/** Headers of all answers. */
export const SECURITY_HEADERS: Readonly<Record<string, string>> = {
  'Content-Security-Policy': POLICY,
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
}

/** The files of the pages, in memory. */
export class StaticFiles {
  readonly #files: ReadonlyMap<string, StaticFile>

  private constructor(files: ReadonlyMap<string, StaticFile>) {
    this.#files = files
  }

  static async read(): Promise<StaticFiles> {
    const names = await readdir(FOLDER, { recursive: true }).catch((): string[] => [])
    const files = new Map<string, StaticFile>()
    const add = async (name: string): Promise<void> => {
      const type = TYPES[extname(name)]
      if (type === undefined) return
      files.set(`/${name.replaceAll('\\', '/')}`, {
        type,
        bytes: await readFile(join(FOLDER, name)),
      })
    }
    await Promise.all(names.map(add))
    return new StaticFiles(files)
  }

  get areBuilt(): boolean {
    return this.#files.has('/index.html')
  }

  /** Answers with a file. Returns `false` when there is none. */
  async serve({ request, response, url }: Exchange): Promise<boolean> {
    const path = url.pathname === '/' ? '/index.html' : url.pathname
    const file = this.#files.get(path)
    if (file === undefined) return false
    const isCompressed = /\bbr\b/.test(String(request.headers['accept-encoding']))
    if (isCompressed) file.compressed ??= compress(file.bytes, QUICK)
    const body = (isCompressed ? await file.compressed : undefined) ?? file.bytes
    response.writeHead(200, {
      'Content-Type': file.type,
      'Content-Length': body.length,
      Vary: 'Accept-Encoding',
      // The names of assets contain a hash of their content.
      'Cache-Control': path.startsWith('/assets/') ? 'max-age=31536000, immutable' : 'no-cache',
      ...(isCompressed && { 'Content-Encoding': 'br' }),
      ...(/compiler|hidden-worker/.test(path) && { 'Content-Security-Policy': COMPILER_POLICY }),
    })
    response.end(request.method === 'HEAD' ? undefined : body)
    return true
  }
}
