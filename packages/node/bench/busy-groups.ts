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
import { type BcosNode, memoryNodes } from '@bcos-ts/node'
import { encodeBytes, encodeInteger, encodeList, signTransaction } from '@bcos-ts/protocol'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import type { JsonRpc } from '@bcos-ts/rpc'

const [count = 10_000, rounds = 3] = process.argv.slice(2).map(Number)
const isNative = process.argv[4] === 'native'
const isChild = process.send !== undefined
const WARM_UP = 10_000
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
  const place = { nonce: BigInt(number), blockLimit: 900n, groupId: BigInt(groupId) }
  return to0x(signTransaction({ ...fields, ...place, ...callOf(number) }, signer, suite).raw)
}

const supply = new Map(
  (isChild ? [1] : [1, 2]).map((groupId) => [
    groupId,
    Array.from({ length: WARM_UP + 2 * count + PROBES }, (_, i) => signed(groupId, i)),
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
        `${text.replace('generation_time=500', 'generation_time=1')}\n[tx_execute]\nown_thread=${hasOwnThreads}\n`,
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

interface Figures {
  readonly perSecond: number[]
  readonly cores: number[]
  readonly waitMs: number[]
}

async function measure(busy: readonly number[], hasOwnThreads: boolean, into: Figures) {
  const node = new BusyNode(hasOwnThreads)
  await node.start()
  for (const groupId of busy) await node.run(groupId, WARM_UP)
  const start = performance.now()
  const before = process.cpuUsage()
  await Promise.all(busy.map((groupId) => node.run(groupId, count)))
  into.perSecond.push((1000 * busy.length * count) / (performance.now() - start))
  const { user, system } = process.cpuUsage(before)
  into.cores.push((user + system) / 1000 / (performance.now() - start))
  if (busy.length > 1) {
    const other = node.run(2, count)
    for (let i = 0; i < PROBES; i++) into.waitMs.push(await node.run(1, 1))
    await other
  }
  await node.stop()
}

/** Reports the last step to the parent, and waits for the next. */
async function nextStep(): Promise<void> {
  process.send?.('done')
  await once(process, 'message')
}

if (isChild) {
  for (let round = 0; round < rounds; round++) {
    await nextStep()
    const node = new BusyNode(false)
    await node.start()
    await node.run(1, WARM_UP)
    await nextStep()
    await node.run(1, count)
    await nextStep()
    await node.stop()
  }
  await nextStep()
}

const children = [1, 2].map(() => fork(import.meta.filename, process.argv.slice(2)))
const childrenDone = () => Promise.all(children.map((child) => once(child, 'message')))
await childrenDone()

/** Returns the milliseconds. */
async function stepOfChildren(): Promise<number> {
  const start = performance.now()
  for (const child of children) child.send('go')
  await childrenDone()
  return performance.now() - start
}

async function measureProcesses(): Promise<number> {
  await stepOfChildren()
  const tookMs = await stepOfChildren()
  await stepOfChildren()
  return (1000 * children.length * count) / tookMs
}

const newFigures = (): Figures => ({ perSecond: [], cores: [], waitMs: [] })
const cases = [
  { name: 'one busy group', busy: [1], hasOwnThreads: false, figures: newFigures() },
  { name: 'one busy group, own thread', busy: [1], hasOwnThreads: true, figures: newFigures() },
  { name: 'two busy groups', busy: [1, 2], hasOwnThreads: false, figures: newFigures() },
  {
    name: 'two busy groups, own threads',
    busy: [1, 2],
    hasOwnThreads: true,
    figures: newFigures(),
  },
]

const ofProcesses: number[] = []
for (let round = 0; round < rounds; round++) {
  for (const { busy, hasOwnThreads, figures } of cases) await measure(busy, hasOwnThreads, figures)
  ofProcesses.push(await measureProcesses())
}
for (const child of children) child.kill()
for (const { name, figures } of cases) {
  const wait =
    figures.waitMs.length === 0 ? '' : `${median(figures.waitMs).toFixed(0)} ms to a block`
  write(
    `${name.padEnd(30)} ${median(figures.perSecond).toFixed(0).padStart(6)}/s  ${median(figures.cores).toFixed(2)} cores  ${wait}`,
  )
}
write(`${'two processes'.padEnd(30)} ${median(ofProcesses).toFixed(0).padStart(6)}/s`)
