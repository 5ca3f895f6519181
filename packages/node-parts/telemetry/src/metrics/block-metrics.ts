import { type Clock, type Metrics, type Recorder, recorderOf, type Series } from '@bcos-ts/common'
import type { GroupService } from '@bcos-ts/protocol/ports'
import type { TransactionTimes } from '../transaction-times.ts'

const TRANSACTIONS = [1, 10, 100, 250, 500, 1000, 2500, 5000, 10_000]

/** What {@link recordBlocks} needs beside the group. */
export interface BlockMetricsParts {
  readonly metrics: Metrics
  readonly clock: Clock
  /** Must watch the group already. */
  readonly times: Pick<TransactionTimes, 'ofLastBlock'>
  /** For a database server: how many reads its cache has answered, and how many it has not. */
  readonly reads?: (() => { readonly hits: number; readonly misses: number }) | undefined
}

/** Records size and times of each committed block. */
export function recordBlocks(
  group: Pick<GroupService, 'id' | 'chain'>,
  { metrics, clock, times, reads }: BlockMetricsParts,
): void {
  const recorder = (name: string, rest: Partial<Series> = {}): Recorder =>
    recorderOf(metrics, { name, type: 'histogram', labels: { group: group.id }, ...rest })
  const readsFrom = (from: string): Recorder =>
    recorder('bcos_storage_reads_total', {
      type: 'gauge',
      labels: { from, group: group.id },
      keys: [`storage_reads_${from}_g${group.id}`],
    })
  const lastLatency = recorder('bcos_commit_seconds', { type: 'gauge' })
  const latency = recorder('bcos_block_latency_seconds')
  const execution = recorder('bcos_block_execution_seconds')
  const commit = recorder('bcos_block_commit_seconds')
  const size = recorder('bcos_block_transactions', { buckets: TRANSACTIONS })
  const storage = reads && { reads, cache: readsFrom('cache'), server: readsFrom('server') }

  group.chain.onCommit(({ block: { header, transactions } }) => {
    const measured = times.ofLastBlock()
    const last = measured?.blockNumber === header.number ? measured : undefined
    // The time of a block can be ahead of this clock. The work of this node is a lower limit.
    const ownMs = last === undefined ? 0 : last.committedMs - last.executionStartMs
    const latencyMs = Math.max(0, ownMs, clock.nowMs() - Number(header.timestamp))
    metrics.gauge(`commit_ms_g${group.id}`, latencyMs)
    lastLatency(latencyMs / 1000)
    latency(latencyMs / 1000)
    size(transactions.length)
    if (storage !== undefined) {
      const { hits, misses } = storage.reads()
      storage.cache(hits)
      storage.server(misses)
    }
    if (last === undefined) return
    execution((last.executionEndMs - last.executionStartMs) / 1000)
    commit((last.committedMs - last.executionEndMs) / 1000)
  })
}
