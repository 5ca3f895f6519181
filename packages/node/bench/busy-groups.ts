/**
 * One busy group, two on the thread of their node, and two on their own threads, in turn: transactions per second of the
 * node, and the time to a block for single transactions of group 1 while group 2 is busy. Everything runs in one process
 * with one sealer, and with the V8 options of `bcos-ts start`. Two processes with one group each show what the machine can
 * reach: virtual cores often share a physical one.
 *
 *     pnpm --filter @bcos-ts/node bench:groups [transactions per group] [rounds] [contract|native]
 */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { performance } from 'node:perf_hooks'
import { concatBytes, fromHex, to0x, toHex } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { type BcosNode, memoryNodes } from '@bcos-ts/node/internal'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { encodeBytes, encodeInteger, encodeList, signTransaction } from '@bcos-ts/protocol/internal'
import type { JsonRpc } from '@bcos-ts/rpc'

const [count = 10_000, rounds = 7] = process.argv.slice(2).map(Number)
const isNative = process.argv[4] === 'native'
const isChild = process.send !== undefined
const WARM_UP = 20_000
const BATCH = 250
const PROBES = 15
const DAG_TRANSFER = '5002'.padStart(40, '0')

const write = (line: string): void => void process.stdout.write(`${line}\n`)
const suites = await createNodeSuites()
const suite = suites.standard
const signer = suite.keyPair(new Uint8Array(32).fill(7))

/** Hashes its storage slot 0 a hundred times. Each call depends on the one before, so lanes cannot help. */
const HASH_CHAIN = '60005460005260645b6020600020600052600190038060085760005160005500'
/** Returns the 32 bytes of that code. */
const CREATION = fromHex(`7f${HASH_CHAIN}60005260206000f3`)
const creator = encodeList([encodeBytes(suite.address(signer.publicKey)), encodeInteger(0)])
const contract = toHex(suite.hash(creator).subarray(12))

/** The first transaction creates the contract. The others call it, or add an account of the native DagTransfer. */
function callOf(number: number) {
  if (number === 0) return { to: undefined, data: CREATION }
  if (!isNative) return { to: contract, data: new Uint8Array(4) }
  const user = encodeAbi(['string', 'uint256'], [`user ${number}`, 1n])
  return { to: DAG_TRANSFER, data: concatBytes(selectorOf('userAdd(string,uint256)', suite), user) }
}

function signed(groupId: number, number: number): string {
  const fields = { gasPrice: 1n, gas: 1n, value: 0n, chainId: 1n, extraData: new Uint8Array(0) }
  const blockLimit = 900n + BigInt(number) / 1000n
  const place = { nonce: BigInt(number), blockLimit, groupId: BigInt(groupId) }
  return to0x(signTransaction({ ...fields, ...place, ...callOf(number) }, signer, suite).raw)
}

const supply = new Map(
  (isChild ? [1] : [1, 2]).map((groupId) => [
    groupId,
    Array.from({ length: WARM_UP + (rounds + 1) * count + PROBES }, (_, i) => signed(groupId, i)),
  ]),
)

class BusyNode {
  readonly #folder = mkdtempSync(join(tmpdir(), 'bcos-ts-bench-'))
  readonly #used = new Map<number, number>()
  readonly #node: BcosNode
  #rpc: JsonRpc | undefined

  constructor(hasOwnThreads: boolean) {
    const [member] = memoryNodes({
      folder: this.#folder,
      size: 1,
      suites,
      suite,
      groups: { 1: [0], 2: [0] },
      alterSettings: (text) =>
        `${text.replace('generation_time=', 'generation_time=1')}\n[tx_execute]\nown_thread=${hasOwnThreads}\n`,
      servers: ({ rpc }) => {
        this.#rpc = rpc
        return []
      },
      onFailure: (error) => {
        throw error
      },
    })
    if (member === undefined) throw new Error('there is one node')
    this.#node = member.create()
  }

  start(): void | Promise<void> {
    return this.#node.start()
  }

  async stop(): Promise<void> {
    await this.#node.stop()
    rmSync(this.#folder, { recursive: true })
  }

  /** Sends transactions and waits until all of them are in blocks. Returns the milliseconds. */
  async run(groupId: number, transactions: number): Promise<number> {
    const chain = this.#node.service.group(groupId)?.chain
    if (chain === undefined) throw new Error(`group ${groupId} runs`)
    const from = this.#used.get(groupId) ?? 0
    const to = from + transactions
    this.#used.set(groupId, to)
    const start = performance.now()
    const mined = new Promise<void>((resolve) => {
      const stop = chain.onCommit(() => {
        if (chain.transactionCount().total < to) return
        stop()
        resolve()
      })
    })
    for (let at = from; at < to; at += BATCH)
      await this.#send(groupId, at, Math.min(to, at + BATCH))
    await mined
    if (chain.transactionCount().failed > 0) throw new Error('a transaction failed')
    return performance.now() - start
  }

  async #send(groupId: number, from: number, to: number): Promise<void> {
    const requests = (supply.get(groupId) ?? []).slice(from, to).map((raw, id) => ({
      jsonrpc: '2.0',
      id,
      method: 'sendRawTransaction',
      params: [groupId, raw],
    }))
    const answer = await this.#rpc?.handle(JSON.stringify(requests), { refusals: 'now' })
    if (answer === undefined || answer.includes('"error"')) throw new Error(answer)
  }
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0

/** Nodes run through all rounds. Each thread compiles its own code, so a new one would compete with a warm main thread. */
async function warmCase(name: string, busy: readonly number[], hasOwnThreads: boolean) {
  const node = new BusyNode(hasOwnThreads)
  await node.start()
  const run = (size = count) => Promise.all(busy.map((groupId) => node.run(groupId, size)))
  await run(WARM_UP)
  return { name, groups: busy.length, node, run }
}

async function waitMsOf(node: BusyNode): Promise<number> {
  const other = node.run(2, count)
  const times: number[] = []
  for (let i = 0; i < PROBES; i++) times.push(await node.run(1, 1))
  await other
  return median(times)
}

const single = await warmCase('one busy group', [1], false)
if (isChild) {
  for (let round = 0; round < rounds; round++) {
    process.send?.('done')
    await once(process, 'message')
    await single.run()
  }
  process.send?.('done')
  await once(process, 'disconnect')
  await single.node.stop()
  process.exit()
}

const children = [1, 2].map(() => fork(import.meta.filename, process.argv.slice(2)))
const childrenDone = () => Promise.all(children.map((child) => once(child, 'message')))
await childrenDone()

function runChildren(): Promise<unknown> {
  for (const child of children) child.send('go')
  return childrenDone()
}

const cases = [
  single,
  await warmCase('two busy groups, own threads', [1, 2], true),
  { name: 'two processes', groups: 2, node: undefined, run: runChildren },
  await warmCase('two busy groups', [1, 2], false),
]
const table: number[][] = []
while (table.length < rounds) {
  const row: number[] = []
  for (const { groups, run } of cases) {
    const start = performance.now()
    await run()
    row.push(Math.round((1000 * groups * count) / (performance.now() - start)))
  }
  write(`round ${table.push(row)}: ${row.join(' ')}`)
}
for (const child of children) child.disconnect()
for (const [at, { name, groups, node }] of cases.entries()) {
  const perSecond = median(table.map((row) => row[at] ?? 0))
  const ratio = median(table.map((row) => (row[at] ?? 0) / (row[0] ?? 1)))
  const wait =
    node !== undefined && groups > 1 ? `${(await waitMsOf(node)).toFixed(0)} ms to a block` : ''
  write(`${name.padEnd(30)} ${String(perSecond).padStart(6)}/s  ${ratio.toFixed(2)} times  ${wait}`)
  await node?.stop()
}
