/**
 * Indexes for a node that has none, such as a C++ node.
 * @module
 */
import { join } from 'node:path'
import {
  isBcosError,
  type Logger,
  messageOf,
  recordOf,
  type Startable,
  stopAll,
} from '@bcos-ts/common/internal'
import { keepPrivate } from '@bcos-ts/common/internal/files'
import type { CryptoSuite } from '@bcos-ts/protocol'
import {
  type ChainIndex,
  INDEX_METHODS,
  type ReportDatabase,
} from '@bcos-ts/protocol/internal/ports'
import { indexFolder } from './index-place.ts'
import { createIndexer, type Indexer } from './indexer.ts'
import { type BlockClient, rpcSource } from './sources/rpc-source.ts'

const READING = /^(?:call|get[A-Z]\w*)$/
const Code = { noMethod: -32_601, internal: -32_603, noGroup: -40_001, invalidFilter: -100_011 }

/** What is needed of a `Client` of the SDK. */
export interface NodeClient {
  readonly node: { getGroupList(): Promise<readonly number[]> }
  readonly transport: { request(method: string, params: readonly unknown[]): Promise<unknown> }
  suite(): Promise<CryptoSuite>
  group(groupId: number): BlockClient
  close(): Promise<void>
}

/** A node, and the folder for the indexes of its groups. */
export interface FollowedNodeInit {
  /** It is closed by `stop`. */
  readonly client: NodeClient
  readonly folder: string
  /** The database for the tables of a group, if it has one. */
  readonly reportsOf?: (groupId: number) => ReportDatabase | undefined
  readonly logger?: Logger | undefined
}

/** Follows all groups of a node, and answers JSON-RPC as a node with an index would. */
export class FollowedNode implements Startable {
  readonly #init: FollowedNodeInit
  readonly #client: NodeClient
  readonly #indexes = new Map<number, Indexer>()
  #isStopped = false

  constructor(init: FollowedNodeInit) {
    this.#init = init
    this.#client = init.client
  }

  /** Throws the errors of the SDK when the node does not answer. A later group is indexed from its first query on. */
  async start(): Promise<void> {
    const { folder, logger } = this.#init
    const [groups, suite] = await Promise.all([
      this.#client.node.getGroupList(),
      this.#client.suite(),
    ])
    for (const groupId of groups) {
      if (this.#indexes.has(groupId) || this.#isStopped) continue
      const own = join(folder, `group${groupId}`)
      // The user's folder may hold other files, so only that of the group is closed.
      keepPrivate(own)
      const index = createIndexer({
        source: rpcSource(this.#client.group(groupId)),
        place: indexFolder(own),
        suite,
        reports: this.#init.reportsOf?.(groupId),
        logger: logger?.child(`g:${groupId}`),
      })
      this.#indexes.set(groupId, index)
      await index.start()
    }
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    // Ends the requests that the indexes wait for.
    await Promise.all([stopAll([...this.#indexes.values()]), this.#client.close()])
    this.#indexes.clear()
  }

  /** The answer to one request. Other reading methods are passed to the node; all else is refused. */
  async answer(request: unknown): Promise<object> {
    const { id = null, method, params } = recordOf(request)
    try {
      const result = await this.#run(String(method), Array.isArray(params) ? params : [])
      return { id, jsonrpc: '2.0', result }
    } catch (error) {
      return { id, jsonrpc: '2.0', error: failureOf(error) }
    }
  }

  /** The answer to a request or a batch that has only queries of the index; otherwise `undefined`. */
  async answerOfIndex(request: unknown): Promise<object | undefined> {
    const all: readonly unknown[] = Array.isArray(request) ? request : [request]
    if (!all.every((one) => nameOf(recordOf(one)['method']) !== undefined)) return undefined
    const answers = await Promise.all(all.map((one) => this.answer(one)))
    return Array.isArray(request) ? answers : answers[0]
  }

  async #run(method: string, params: readonly unknown[]): Promise<unknown> {
    const [groupId, filter] = params
    const name = nameOf(method)
    if (name === undefined) {
      if (READING.test(method)) return this.#client.transport.request(method, params)
      throw new Refusal(Code.noMethod, 'this server only reads; send it to the node')
    }
    if (!this.#indexes.has(Number(groupId))) await this.start()
    const index = this.#indexes.get(Number(groupId))
    if (index === undefined) throw new Refusal(Code.noGroup, 'GroupID does not exist')
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- queries check their filter
    return index[name as keyof ChainIndex](filter as never)
  }
}

const nameOf = (method: unknown): string | undefined =>
  Object.entries(INDEX_METHODS).find(([, one]) => one === method)?.[0]

/** An error of JSON-RPC. */
class Refusal extends Error {
  readonly details: { readonly rpcCode: number }

  constructor(rpcCode: number, message: string) {
    super(message)
    this.details = { rpcCode }
  }
}

/** Errors of the node keep their code. */
function failureOf(error: unknown): { readonly code: unknown; readonly message: string } {
  const code = isBcosError(error, 'INDEX_INVALID_FILTER') ? Code.invalidFilter : Code.internal
  return {
    code: recordOf(recordOf(error)['details'])['rpcCode'] ?? code,
    message: messageOf(error),
  }
}
