/** The servers whose reads are measured: a node of bcos-ts, a C++ node, and anvil. */
import { ownChain } from '@bcos-ts/bench'
import { HttpConnection, threadsOf, type ThreadUse } from '@bcos-ts/bench/internal'
import { to0x } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { standardSuite } from '@bcos-ts/crypto'
import { generateAccount } from '@bcos-ts/sdk'
import { BUILT_COMMAND } from '../../test/support/chain-kit.ts'
import { ask, until } from '../others/load.ts'
import { portOf, Programs, URLS } from '../others/programs.ts'

export interface Sent {
  readonly to?: string
  readonly data: Uint8Array
}

export interface Receipt {
  readonly contractAddress: string
  readonly blockNumber: string
  readonly logs: readonly unknown[]
}

export interface Server {
  readonly url: string
  readonly suite: CryptoSuite
  /** Of all its threads. */
  cpuUs(): number
  /** Resolves with the receipt of the last transaction. */
  commit(transactions: readonly Sent[]): Promise<Receipt>
  hashesOf(block: number): Promise<readonly string[]>
  stop(): Promise<unknown>
}

export type Request = readonly [method: string, ...params: unknown[]]

const BLOCK_SIZE = 1000
const US_A_MS = 1000
const EMPTY = /"error" ?:|"(?:result|output)" ?: ?(?:null|\[\]|"0x")/

const usOf = (threads: ReadonlyMap<string, ThreadUse> = new Map()): number =>
  US_A_MS * threads.values().reduce((sum, { cpuMs }) => sum + cpuMs, 0)

function* batchesOf<T>(all: readonly T[]): Generator<readonly T[]> {
  for (let at = 0; at < all.length; at += BLOCK_SIZE) yield all.slice(at, at + BLOCK_SIZE)
}

/** One node of bcos-ts, or of the C++ node `program`. */
export async function startNode(isGuomi: boolean, program?: string): Promise<Server> {
  const plain = { isProfiled: false, keptProfiles: undefined, isOneProcess: false }
  const chain = await ownChain({ ...plain, nodeCount: 1, command: BUILT_COMMAND, isGuomi, program })
  const { client, suite, urls } = chain
  const [url = ''] = urls
  const account = generateAccount(suite)
  return {
    url,
    suite,
    cpuUs: () => usOf(chain.use()[0]?.threads),
    commit: async (transactions) => {
      // All are signed first, so that the node gets enough of them to fill its blocks.
      const signed = await Promise.all(transactions.map((one) => client.sign(account, one)))
      for (const batch of batchesOf(signed))
        await ask(url, 'sendRawTransaction', ...batch.map(({ raw }) => [1, to0x(raw)]))
      const last = [1, to0x(signed.at(-1)!.hash)]
      return until('a receipt', () => ask<Receipt | null>(url, 'getTransactionReceipt', last))
    },
    hashesOf: async (block) => (await client.getBlockByNumber(block)).transactions,
    stop: () => chain.finish(undefined),
  }
}

export async function startAnvil(program: string): Promise<Server> {
  const [programs, url] = [new Programs(program), URLS[0]!]
  const pid = programs.start(
    `--silent --host 127.0.0.1 --port ${portOf('rpc', 0)} --no-mining --gas-limit 30000000000`,
    '--base-fee 0 --gas-price 0',
  )
  const [from] = await until('anvil', () => ask<string[]>(url, 'eth_accounts', []))
  return {
    url,
    suite: standardSuite,
    cpuUs: () => usOf(threadsOf(pid)),
    commit: async (transactions) => {
      let last = ''
      for (const batch of batchesOf(transactions)) {
        for (const { to, data } of batch)
          last = await ask(url, 'eth_sendTransaction', [
            { from, to, data: to0x(data), gas: '0xf00000' },
          ])
        await ask(url, 'evm_mine', [])
      }
      return ask<Receipt>(url, 'eth_getTransactionReceipt', [last])
    },
    hashesOf: async (block) => {
      const params = [`0x${block.toString(16)}`, false]
      return (await ask<{ transactions: string[] }>(url, 'eth_getBlockByNumber', params))
        .transactions
    },
    stop: () => programs.remove(),
  }
}

/** Sends requests one at a time over one connection, until `next` has no more. Throws for an empty or failed answer. */
export async function sendEach(url: string, next: () => Request | undefined): Promise<void> {
  let connection = new HttpConnection(new URL(url))
  for (let request = next(); request !== undefined; request = next()) {
    if (!connection.isOpen) connection = new HttpConnection(new URL(url))
    const [method, ...params] = request
    const answer = await connection.post(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }))
    // Parsing a block would take the cores from the server.
    if (EMPTY.test(answer.slice(0, 120))) throw new Error(`${method}: ${answer.slice(0, 300)}`)
  }
  connection.close()
}
