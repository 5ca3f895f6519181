/** A chain of one C++ node, which makes blocks of the transactions that it is given. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  type ChainOptions,
  type NodeProcess,
  prepareChain,
  startNodes,
} from '@bcos-ts/chain-builder/internal'
import { systemClock, to0x } from '@bcos-ts/common'
import type { Transaction } from '@bcos-ts/protocol'
import { COMMAND, testPorts } from '../../test/support/chain-kit.ts'

/** Every block has so many transactions: the node makes it as soon as they are there, and not before. */
export const BLOCK_SIZE = 48
/** As long as a node may wait for more of them. */
const BLOCK_INTERVAL_MS = 2900
const POLL_MS = 3
const PATIENCE_MS = 60_000

export type ChainKind = Partial<
  Pick<ChainOptions, 'supportedVersion' | 'isGuomi' | 'isFreeStorage' | 'consensus'>
>

/** A C++ node applies some rules of its own release to chains of older formats too. */
export function releaseOf(program: string): string {
  const output = execFileSync(program, ['--version'], { encoding: 'utf8' })
  const release = /\b2\.\d+\.\d+/.exec(output)?.[0]
  if (release === undefined) throw new Error(`${program} names no release; add --version`)
  return release
}

/** A block as JSON-RPC tells it, with the hashes of its transactions. */
export interface ToldBlock {
  readonly number: string
  readonly hash: string
  readonly parentHash: string
  readonly transactionsRoot: string
  readonly receiptsRoot: string
  readonly stateRoot: string
  readonly dbHash: string
  readonly timestamp: string
  readonly gasLimit: string
  readonly gasUsed: string
  readonly sealer: string
  readonly sealerList: readonly string[]
  readonly transactions: readonly string[]
}

export interface ToldReceipt {
  readonly status: string
  readonly gasUsed: string
  readonly output: string
  readonly contractAddress: string
  readonly remainGas?: string
  readonly logs: readonly {
    readonly address: string
    readonly topics: readonly string[]
    readonly data: string
  }[]
}

/** The node has ended, or refused something: the last blocks say why. */
export class ReferenceFailure extends Error {}

export class ReferenceNode {
  readonly folder: string
  readonly #process: NodeProcess
  readonly #url: string
  readonly #parent: string
  #height = 0

  private constructor(parent: string, process: NodeProcess, rpcPort: number) {
    this.#parent = parent
    this.#process = process
    this.folder = process.folder
    this.#url = `http://127.0.0.1:${rpcPort}`
  }

  static async start(program: string, kind: ChainKind = {}): Promise<ReferenceNode> {
    const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-compare-'))
    const chain = await prepareChain({
      folder: join(parent, 'nodes'),
      command: COMMAND,
      print: () => {},
      nodeCount: 1,
      programOf: () => program,
      options: { ports: await testPorts(), ...kind },
    })
    const [node] = chain.nodes
    const [endpoint] = chain.endpoints
    if (node === undefined || endpoint === undefined) throw new Error('the chain has one node')
    const conf = join(node.folder, 'conf')
    set(join(conf, 'group.1.ini'), 'min_block_generation_time', BLOCK_INTERVAL_MS)
    set(join(conf, 'group.1.genesis'), 'max_trans_num', BLOCK_SIZE)
    await startNodes([node])
    return new ReferenceNode(parent, node, endpoint.rpc)
  }

  /** The blocks that hold these transactions: one, unless the machine was busy. */
  async mine(transactions: readonly Transaction[]): Promise<readonly ToldBlock[]> {
    await this.#send(transactions)
    const blocks: ToldBlock[] = []
    const deadline = performance.now() + PATIENCE_MS
    for (let left = transactions.length; left > 0;) {
      const block = await this.#blockAt(this.#height + 1)
      if (block === undefined) {
        if (performance.now() > deadline) throw new ReferenceFailure('no block comes any more')
        await sleep(POLL_MS)
        continue
      }
      this.#height += 1
      left -= block.transactions.length
      blocks.push(block)
    }
    return blocks
  }

  async receipts(hashes: readonly string[]): Promise<readonly ToldReceipt[]> {
    return this.#askAll(hashes.map((hash) => ['getTransactionReceipt', 1, hash]))
  }

  /** The signatures of a block: who signed, and the bytes. */
  async signatures(
    number: number,
  ): Promise<readonly { readonly index: string; readonly signature: string }[]> {
    const name = `0x${number.toString(16)}`
    const [header] = await this.#askAll<{
      readonly signatureList: readonly { readonly index: string; readonly signature: string }[]
    }>([['getBlockHeaderByNumber', 1, name, true]])
    return header?.signatureList ?? []
  }

  /** The last lines that the node wrote before it ended. */
  lastWords(): string {
    return readFileSync(join(this.folder, 'nohup.out'), 'utf8')
      .trim()
      .split('\n')
      .slice(-5)
      .join('\n')
  }

  get isRunning(): boolean {
    return this.#process.isRunning
  }

  async dispose(): Promise<void> {
    await this.#process.kill()
    rmSync(this.#parent, { recursive: true })
  }

  /** The node orders them by the millisecond in which they came: no two may share one. */
  async #send(transactions: readonly Transaction[]): Promise<void> {
    for (const { raw } of transactions) {
      await this.#askAll([['sendRawTransaction', 1, to0x(raw)]])
      const now = systemClock.nowMs()
      while (systemClock.nowMs() === now);
    }
  }

  async #blockAt(number: number): Promise<ToldBlock | undefined> {
    const [block] = await this.#askAll<ToldBlock | undefined>(
      [['getBlockByNumber', 1, `0x${number.toString(16)}`, false]],
      () => undefined,
    )
    return block
  }

  /** Many questions in one request: the node takes them in order. */
  async #askAll<T>(
    questions: readonly (readonly [method: string, ...params: readonly unknown[]])[],
    onError?: (message: string) => T,
  ): Promise<readonly T[]> {
    const body = questions.map(([method, ...params], id) => ({
      jsonrpc: '2.0',
      id,
      method,
      params,
    }))
    const response = await fetch(this.#url, { method: 'POST', body: JSON.stringify(body) }).catch(
      (error: unknown) => {
        throw new ReferenceFailure(`the node does not answer: ${this.lastWords()}`, {
          cause: error,
        })
      },
    )
    const answers: readonly {
      readonly id: number
      readonly result?: T
      readonly error?: { readonly message: string }
    }[] = JSON.parse(await response.text())
    return answers
      .toSorted((a, b) => a.id - b.id)
      .map(({ result, error }, index) => {
        if (result !== undefined && result !== null) return result
        const message = `${questions[index]?.[0]}: ${error?.message ?? 'no result'}`
        if (onError !== undefined) return onError(message)
        throw new ReferenceFailure(message)
      })
  }
}

function set(file: string, key: string, value: number): void {
  const text = readFileSync(file, 'utf8')
  const changed = text.replace(new RegExp(`${key}=\\d*`), `${key}=${value}`)
  if (changed === text) throw new Error(`${file} has no ${key}`)
  writeFileSync(file, changed)
}
