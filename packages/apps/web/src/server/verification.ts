import { createHash } from 'node:crypto'
import {
  type Clock,
  isBcosError,
  LruMap,
  messageOf,
  SerialQueue,
  toHex,
} from '@bcos-ts/common/internal'
import {
  CompilerThread,
  readPublishedContract,
  type Verification,
  type VerifyRequest,
} from '@bcos-ts/solidity'
import { type Exchange, readBody, sendJson } from './exchange.ts'
import { membersOf } from './input.ts'
import type { NodeProxy } from './node-proxy.ts'

const SOURCE_BYTES_MAX = 8_000_000
const COMPILE_MS = 120_000
const WAITING_MAX = 8
const KEPT_MAX = 200
/** The pause before a source that took too long to compile is tried again. */
const RETRY_MS = 600_000

interface Kept {
  readonly result: Promise<Verification>
  untilMs: number
}

/** Compiles sources and compares them with the chain, one at a time, and each only once. */
export class SourceVerifier {
  readonly #kept = new LruMap<string, Kept>(KEPT_MAX)
  readonly #thread = new CompilerThread(() => {})
  readonly #clock: Clock
  readonly #compilations = new SerialQueue()
  #waiting = 0
  #isStopped = false

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Verifies the published source of an address, or the one in the body. Code and deployment come from the node. */
  async serve(exchange: Exchange, node: NodeProxy): Promise<void> {
    const { request, url } = exchange
    const isPost = request.method === 'POST'
    const body = isPost ? await readBody(request, SOURCE_BYTES_MAX) : ''
    if (body === undefined) return sendJson(exchange, 413, { reason: 'a source has at most 8 MB' })
    const groupId = Number(url.searchParams.get('group') ?? 1)
    const address = url.searchParams.get('address') ?? ''
    try {
      const { request: found } = await node.withClient(groupId, (client) =>
        readPublishedContract(client, address),
      )
      const result = this.#verify(isPost ? { ...found, source: membersOf(body) } : found)
      if (result !== undefined) return sendJson(exchange, 200, await result)
      return sendJson(exchange, 503, {
        reason: `${WAITING_MAX} other sources wait for the compiler: try again`,
      })
    } catch (error) {
      if (!isBcosError(error)) throw error
      return sendJson(exchange, 400, { reason: error.message })
    }
  }

  stop(): void {
    this.#isStopped = true
    this.#thread.cancel()
  }

  #verify(request: VerifyRequest): Promise<Verification> | undefined {
    const { code, creationInput, ...others } = request
    const facts = JSON.stringify([others, toHex(code), creationInput && toHex(creationInput)])
    const key = createHash('sha256').update(facts).digest('hex')
    const known = this.#kept.get(key)
    if (known !== undefined && this.#clock.nowMs() < known.untilMs) return known.result
    if (this.#waiting === WAITING_MAX) return undefined
    this.#waiting += 1
    const result = this.#compilations.run(async () => {
      const found = await this.#compile(request)
      if (found.match === 'unchecked') kept.untilMs = this.#clock.nowMs() + RETRY_MS
      return found
    })
    const kept: Kept = { result, untilMs: Infinity }
    this.#kept.set(key, kept)
    return result
  }

  async #compile(request: VerifyRequest): Promise<Verification> {
    const timer = setTimeout(() => this.#thread.cancel(), COMPILE_MS)
    try {
      if (this.#isStopped) return { match: 'unchecked', reason: 'the console stops' }
      return await this.#thread.verify(request)
    } catch (error) {
      return {
        match: 'unchecked',
        reason: `${messageOf(error)} (a compiler gets ${COMPILE_MS / 1000} seconds)`,
      }
    } finally {
      clearTimeout(timer)
      this.#waiting -= 1
      // The thread ends when no source waits, because a loaded compiler takes much memory.
      if (this.#waiting === 0) await this.#thread.close()
    }
  }
}
