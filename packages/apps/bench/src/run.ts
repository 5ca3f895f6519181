import { setImmediate, setTimeout as sleep } from 'node:timers/promises'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { type Account, type Client, SystemConfig } from '@bcos-ts/sdk'
import { BenchFailedError } from '@bcos-ts/shell/internal'
import { BenchWatch, type SeenBlock } from './block-watch.ts'
import {
  ChannelSender,
  type ChannelSenderInit,
  type ChannelTarget,
  type ReceiptSender,
} from './channel-sender.ts'
import { type Measurement, percentilesOf } from './measurement.ts'
import { cpuUs, mostMemory, type ProcessUse, writtenBytes } from './processes.ts'
import { RpcSender } from './rpc-sender.ts'
import { Tenths } from './tenths.ts'
import { threadTimes } from './threads.ts'
import { type SignedCall, TransactionSource } from './transaction-source.ts'
import type { BenchCall, Workload } from './workload-types.ts'

/** How many transactions are sent, and how fast. */
export interface LoadPlan {
  readonly transactions: number
  /** Number of unmeasured transactions at the start, because a new chain is slower. */
  readonly warmUp: number
  /** Transactions per JSON-RPC batch. Over Channel, this many frames count as one request in progress. */
  readonly batch: number
  /** Maximum number of batches in progress. */
  readonly concurrency: number
  /** Transactions per second, regardless of results. Default: as fast as answers arrive (closed loop). */
  readonly rate: number | undefined
  /** Maximum number of pending transactions in a closed loop. */
  readonly window: number
  readonly conflicts: number
  /** The number of holders or rows, for the workloads that take one. @default 1000 */
  readonly stateSize?: number | undefined
  /** Sets `tx_count_limit` of the chain before the load. */
  readonly blockSize?: number | undefined
}

/** The chain under load. */
export interface BenchTarget {
  readonly urls: readonly string[]
  readonly client: Client
  readonly suite: CryptoSuite
  readonly groupId: number
  /** If present, the load goes to these ports, and a latency ends with the pushed receipt. */
  readonly channel?: ChannelTarget | undefined
  /** The account that may change the settings of a chain of the benchmark. */
  readonly owner?: Account | undefined
  /** Resource use of each node; empty for nodes that are not local processes. */
  readonly use: () => readonly ProcessUse[]
}

export interface BenchRun {
  readonly target: BenchTarget
  readonly workload: Workload
  readonly plan: LoadPlan
  readonly accounts: readonly Account[]
  readonly nonceSeed: Uint8Array
  readonly label: string
  /** Reports progress a few times per second. */
  readonly onProgress: (text: string) => void
}

/** A measurement and its times from `performance.now()`: the first request and the last block. */
export interface TimedMeasurement {
  readonly measurement: Measurement
  readonly fromMs: number
  readonly toMs: number
  /** CPU time of a node's main thread per transaction, µs. */
  readonly mainCpuUs: number
}

/** Number of transactions signed before the start. Signing more of them counts as load. */
const SIGNED_AHEAD_MAX = 60_000
const SETUP_BATCH = 100
const MS = 1000
const RETRY_MS = 100
/** Interval of checks whether pending transactions are in a block. */
const LOOK_MS = 10
const STALL_MS = 60_000
const PROGRESS_MS = 500
/** Messages of temporary refusals. */
const PASSING = /PoolIsFull|OverGroupMemoryLimit|QPS/

/** Throws `CLI_BENCH_FAILED` when a node does not answer or no block arrives for a minute. */
export async function runBench(run: BenchRun): Promise<TimedMeasurement> {
  const bench = new Bench(run)
  try {
    return await bench.run()
  } finally {
    await bench.close()
  }
}

class Bench {
  readonly #run: BenchRun
  readonly #sender: RpcSender
  readonly #channel: ReceiptSender | undefined
  /** Send time of pending transactions, by hash. */
  readonly #waiting = new Map<string, number>()
  readonly #latencies: number[] = []
  readonly #refused = new Map<string, number>()
  #watch: BenchWatch | undefined
  /** Without their hashes, which would fill the memory in a long run. */
  #blocks: (Omit<SeenBlock, 'hashes'> & { readonly size: number })[] = []
  #accepted = 0
  #mined = 0
  /** Transactions in the blocks seen. Receipts may arrive before their block is seen. */
  #inBlocks = 0
  #sent = 0
  #toSend = 0
  #lastMinedMs = 0
  #toldMs = 0
  #memoryMost = 0
  #tenths: Tenths | undefined

  constructor(run: BenchRun) {
    this.#run = run
    const { target, plan } = run
    const connections = Math.max(1, Math.ceil(plan.concurrency / target.urls.length))
    this.#sender = new RpcSender(target.urls, target.groupId, connections)
    const { senderOf = (init: ChannelSenderInit) => new ChannelSender(init) } = target.channel ?? {}
    this.#channel =
      target.channel &&
      senderOf({
        ...target.channel,
        groupId: target.groupId,
        onReceipt: (call, refusal) => this.#onReceipt(call, refusal),
      })
  }

  async close(): Promise<void> {
    this.#sender.close()
    this.#channel?.close()
    await this.#watch?.stop()
  }

  async run(): Promise<TimedMeasurement> {
    const { target, workload, plan, onProgress } = this.#run
    const { client, groupId } = target
    await setBlockSize(this.#run)
    await this.#channel?.connect()
    const watch = new BenchWatch(client, await client.getBlockNumber(), (block) =>
      this.#seen(block),
    )
    this.#watch = watch
    watch.start()
    const source = new TransactionSource({
      ...this.#run,
      chainId: await client.chainId(),
      groupId,
      height: () => watch.height,
    })
    onProgress(`${workload.name}: preparing`)
    const callAt = await workload.prepare({
      ...this.#run,
      ...target,
      conflicts: plan.conflicts,
      stateSize: plan.stateSize,
      callCount: plan.warmUp + plan.transactions,
      sendAll: (calls) => this.#sendAll(calls, source),
    })
    const { warmUp, transactions } = plan
    const warming = await this.#signAhead(source, { count: warmUp, callAt })
    await this.#load(warmUp, warming)
    const next = await this.#signAhead(source, {
      count: transactions,
      callAt: (index) => callAt(warmUp + index),
    })
    const before = await this.#counters()
    const cpu = process.cpuUsage()
    const fromMs = performance.now()
    this.#tenths = new Tenths({ count: transactions, fromMs, use: target.use })
    await this.#load(transactions, next)
    const toMs = this.#lastMinedMs
    const load = process.cpuUsage(cpu)
    const after = await this.#counters()
    const failed = after.failed === before.failed ? 0 : await this.#failuresOf(source.senders)
    return {
      fromMs,
      toMs,
      mainCpuUs: cpuUs(before.use, after.use, { transactions: this.#mined, of: 'mainCpuMs' }) ?? 0,
      measurement: this.#measurement({ fromMs, toMs, before, after, failed }, load),
    }
  }

  /** Signs transactions before the start, within the limit. Returns the signed call of each index. */
  async #signAhead(
    source: TransactionSource,
    { count, callAt }: { readonly count: number; readonly callAt: (index: number) => BenchCall },
  ): Promise<(index: number) => SignedCall> {
    const { plan, onProgress } = this.#run
    const signedCount = plan.rate === undefined ? Math.min(count, SIGNED_AHEAD_MAX) : 0
    const ahead: SignedCall[] = []
    while (ahead.length < signedCount) {
      onProgress(`signing ${signedCount} transactions: ${ahead.length} done`)
      const untilMs = performance.now() + PROGRESS_MS
      while (ahead.length < signedCount && performance.now() < untilMs)
        ahead.push(source.sign(callAt(ahead.length)))
      // Without a turn of the event loop, nodes close the idle connections unnoticed.
      await setImmediate()
    }
    return (index) => ahead[index] ?? source.sign(callAt(index))
  }

  /** Sends the planned number of transactions and waits for all of them. Resets earlier counts. */
  async #load(count: number, signed: (index: number) => SignedCall): Promise<void> {
    this.#reset()
    this.#toSend = count
    await this.#send(signed)
    await this.#allMined()
  }

  #reset(): void {
    this.#waiting.clear()
    this.#latencies.length = 0
    this.#refused.clear()
    this.#blocks = []
    this.#accepted = 0
    this.#mined = 0
    this.#inBlocks = 0
    this.#sent = 0
    this.#memoryMost = 0
    this.#lastMinedMs = performance.now()
  }

  async #counters() {
    const { client, use } = this.#run.target
    const { failedTxSum } = await client.getTotalTransactionCount()
    return { failed: failedTxSum, use: use() }
  }

  /** The counter of the chain includes the failures of other users, so only the receipts show those of the benchmark. */
  async #failuresOf(senders: ReadonlySet<string>): Promise<number> {
    await this.#watch?.stop()
    const { client } = this.#run.target
    const last = await client.getBlockNumber()
    let failed = 0
    for (let number = this.#blocks[0]?.number ?? last; number <= last; number++) {
      const { receipts } = await client.getBatchReceiptsByBlockNumberAndRange(number)
      failed += receipts.filter(
        ({ status, from }) => status !== 0 && senders.has(from.slice(2)),
      ).length
    }
    return failed
  }

  /** Sends everything at once and waits for it. Used to prepare a measurement. */
  async #sendAll(calls: readonly BenchCall[], source: TransactionSource): Promise<void> {
    this.#reset()
    for (let at = 0; at < calls.length; at += SETUP_BATCH) {
      await this.#deliver(calls.slice(at, at + SETUP_BATCH).map((call) => source.sign(call)))
    }
    await this.#allMined()
    const [refusal] = this.#refused.keys()
    if (refusal !== undefined)
      throw new BenchFailedError(`the chain refuses to be prepared: ${refusal}`)
  }

  async #send(signed: (index: number) => SignedCall): Promise<void> {
    const { plan } = this.#run
    const nextBatch = (): readonly SignedCall[] => {
      const count = Math.min(plan.batch, this.#toSend - this.#sent)
      const batch = Array.from({ length: count }, (_, i) => signed(this.#sent + i))
      this.#sent += count
      return batch
    }
    if (plan.rate === undefined) await this.#closedLoop(nextBatch)
    else await this.#openLoop(nextBatch, plan.rate)
  }

  async #closedLoop(nextBatch: () => readonly SignedCall[]): Promise<void> {
    const { plan } = this.#run
    const lane = async (): Promise<void> => {
      while (this.#sent < this.#toSend) {
        this.#channel?.assertConnected()
        if (this.#waiting.size >= plan.window) await sleep(LOOK_MS)
        else await this.#deliver(nextBatch())
        this.#tell()
      }
    }
    await Promise.all(Array.from({ length: plan.concurrency }, lane))
  }

  async #openLoop(nextBatch: () => readonly SignedCall[], rate: number): Promise<void> {
    const startMs = performance.now()
    const deliveries = new Set<Promise<void>>()
    while (this.#sent < this.#toSend) {
      const dueMs = startMs + (this.#sent / rate) * MS
      const waitMs = dueMs - performance.now()
      // A generator that is late must still let its requests leave.
      await (waitMs > 1 ? sleep(waitMs) : setImmediate())
      const delivery = this.#deliver(nextBatch()).finally(() => deliveries.delete(delivery))
      deliveries.add(delivery)
      this.#tell()
    }
    await Promise.all(deliveries)
  }

  /** Repeats transactions that a full pool refused. Counts permanent refusals. */
  async #deliver(batch: readonly SignedCall[]): Promise<void> {
    const sentMs = performance.now()
    for (const { hash } of batch) this.#waiting.set(hash, sentMs)
    await this.#offer(batch)
  }

  async #offer(batch: readonly SignedCall[]): Promise<void> {
    let open = batch
    while (open.length > 0) {
      const outcome = await (this.#channel?.send(open) ??
        this.#sender.send(open.map(({ text }) => text)))
      const again: SignedCall[] = []
      for (const [index, one] of open.entries()) {
        const refusal = outcome[index]
        if (refusal === undefined) this.#accepted += 1
        else if (PASSING.test(refusal)) again.push(one)
        else this.#refuse(one, refusal)
      }
      open = again
      if (open.length > 0) await sleep(RETRY_MS)
    }
  }

  #refuse({ hash }: SignedCall, words: string): void {
    this.#waiting.delete(hash)
    const reason = words.replace(/, tx.*$/, '')
    this.#refused.set(reason, (this.#refused.get(reason) ?? 0) + 1)
  }

  /** Over Channel, a node answers with the hash and pushes a refusal afterwards. */
  #onReceipt(call: SignedCall, refusal: string | undefined): void {
    if (refusal === undefined) {
      const atMs = performance.now()
      this.#finished(call.hash, atMs)
      this.#tenths?.seen({ latencies: this.#latencies, atMs })
      return
    }
    this.#accepted -= 1
    if (!PASSING.test(refusal)) this.#refuse(call, refusal)
    // A lost connection is reported by those who wait for this transaction.
    else setTimeout(() => void this.#offer([call]).catch(() => {}), RETRY_MS)
  }

  #seen({ hashes, ...block }: SeenBlock): void {
    this.#blocks.push({ ...block, size: hashes.length })
    this.#inBlocks += hashes.length
    if (this.#channel === undefined) {
      for (const hash of hashes) this.#finished(hash, block.atMs)
      this.#tenths?.seen({ latencies: this.#latencies, atMs: block.atMs })
    }
    this.#tell()
  }

  #finished(hash: string, atMs: number): void {
    const sentMs = this.#waiting.get(hash)
    if (sentMs === undefined) return
    this.#waiting.delete(hash)
    this.#latencies.push(atMs - sentMs)
    this.#mined += 1
    this.#lastMinedMs = atMs
  }

  async #allMined(): Promise<void> {
    while (this.#waiting.size > 0 || this.#inBlocks < this.#mined) {
      this.#channel?.assertConnected()
      if (performance.now() - this.#lastMinedMs > STALL_MS) {
        throw new BenchFailedError(
          `no block for ${STALL_MS / MS} s while ${this.#waiting.size} transactions wait: look at the nodes' logs`,
        )
      }
      await sleep(LOOK_MS)
      this.#tell()
    }
  }

  #tell(): void {
    const nowMs = performance.now()
    // A workload reports its own preparation.
    if (this.#toSend === 0 || nowMs - this.#toldMs < PROGRESS_MS) return
    this.#toldMs = nowMs
    for (const { memoryMiB } of this.#run.target.use()) {
      this.#memoryMost = Math.max(this.#memoryMost, memoryMiB)
    }
    const { workload, onProgress } = this.#run
    onProgress(
      `${workload.name}: ${this.#sent} of ${this.#toSend} sent, ${this.#mined} in ${this.#blocks.length} blocks`,
    )
  }

  #measurement(
    window: {
      readonly fromMs: number
      readonly toMs: number
      readonly before: Counters
      readonly after: Counters
      readonly failed: number
    },
    load: NodeJS.CpuUsage,
  ): Measurement {
    const { workload, plan, target } = this.#run
    const { fromMs, toMs, before, after } = window
    const seconds = (toMs - fromMs) / MS
    const filled = this.#blocks.filter(({ size }) => size > 0)
    const times = [fromMs, ...filled.map(({ atMs }) => atMs)]
    const gaps = times.slice(1).map((atMs, index) => atMs - (times[index] ?? atMs))
    return {
      workload: workload.name,
      nodes: target.urls.length,
      transactions: plan.transactions,
      warmUp: plan.warmUp,
      isChannel: target.channel !== undefined,
      batch: plan.batch,
      concurrency: plan.concurrency,
      ratePerSecond: plan.rate ?? null,
      conflicts: plan.conflicts,
      ...(workload.hasStateSize === true &&
        plan.stateSize !== undefined && { stateSize: plan.stateSize }),
      accepted: this.#accepted,
      refused: Object.fromEntries(this.#refused),
      failed: window.failed,
      seconds: round(seconds, 2),
      perSecond: Math.round(this.#mined / seconds),
      latencyMs: percentilesOf(this.#latencies),
      blocks: filled.length,
      largestBlock: largestOf(filled.map(({ size }) => size)),
      longestGapMs: Math.round(largestOf(gaps)),
      viewChanges: filled.slice(1).filter(({ isFirstView }) => !isFirstView).length,
      cpuUsPerTransaction: {
        node: cpuUs(before.use, after.use, { transactions: this.#mined, of: 'cpuMs' }),
        load: round((load.user + load.system) / Math.max(1, this.#mined), 1),
      },
      memoryMiB:
        after.use.length === 0
          ? null
          : {
              before: mostMemory(before.use),
              after: mostMemory(after.use),
              most: Math.round(Math.max(this.#memoryMost, mostMemory(after.use))),
            },
      writtenBytes: writtenBytes(before.use, after.use, this.#mined),
      tenths: this.#tenths?.done ?? [],
      stagesUs: null,
      threads: threadTimes(before.use, after.use, this.#mined),
    }
  }
}

async function setBlockSize({ target, accounts, plan: { blockSize } }: BenchRun): Promise<void> {
  if (blockSize === undefined) return
  const config = new SystemConfig({ client: target.client, account: target.owner ?? accounts[0]! })
  await config.setValueByKey('tx_count_limit', String(blockSize))
  if ((await config.getValueByKey('tx_count_limit')) !== String(blockSize))
    throw new BenchFailedError(`the chain refuses blocks of ${blockSize}: leave the size out`)
}

interface Counters {
  readonly failed: number
  readonly use: readonly ProcessUse[]
}

/** A long run has more blocks than a function can have arguments. */
function largestOf(values: readonly number[]): number {
  return values.reduce((largest, value) => Math.max(largest, value), 0)
}

function round(value: number, digits: number): number {
  const scale = 10 ** digits
  return Math.round(value * scale) / scale
}
