import { performance } from 'node:perf_hooks'
import type { Series } from '@bcos-ts/common'
import { type GroupService, type NodeService, P2pModule } from '@bcos-ts/protocol/ports'
import { whyStopped } from '../health.ts'

/** The present value of a counter or gauge. */
export type Sample = readonly [name: string, value: number, labels?: Series['labels']]

type Snapshot = Readonly<Record<string, number>>

const SDK_KINDS = ['rpc', 'register', 'unregister', 'receipt', 'event']

/** What is read from a node and its process when it is asked for. */
export function samplesOfNode(node: NodeService, snapshot: Snapshot): readonly Sample[] {
  const { user, system } = process.cpuUsage()
  return [
    ...node.groups().flatMap(samplesOfGroup),
    ['bcos_connected_nodes', snapshot['p2p_sessions'] ?? 0],
    ['bcos_event_loop_busy_seconds_total', performance.eventLoopUtilization().active / 1000],
    ['process_cpu_seconds_total', (user + system) / 1_000_000],
    ['process_resident_memory_bytes', process.memoryUsage.rss()],
    ['process_start_time_seconds', Math.round(performance.timeOrigin / 1000)],
  ]
}

/** Also for groups that are closed after a failure, which have no other series. */
export function samplesOfHealth(node: NodeService): readonly Sample[] {
  const waiting = node.waitingGroups?.() ?? []
  const running = node.groups().filter(({ id }) => !waiting.includes(id))
  return [
    ...waiting.map((group): Sample => ['bcos_group_stopped', 1, { group }]),
    ...running.map((one): Sample => {
      const isStopped = one.role() !== 'free' && whyStopped(node, one) !== undefined
      return ['bcos_group_stopped', Number(isStopped), { group: one.id }]
    }),
    ...running.flatMap(({ id: group }): readonly Sample[] => {
      const stall = node.stallOf?.(group)
      return stall ? [['bcos_stall_seconds', stall.seconds, { group, cause: stall.cause }]] : []
    }),
  ]
}

function samplesOfGroup(group: GroupService): readonly Sample[] {
  const { id, chain, pool, consensus, sync } = group
  const offsetMs = group.clockOffsetMs?.()
  const labels = { group: id }
  const height = chain.height()
  const status = consensus.status()
  const { view, silentSeconds = {}, slowSealers = {}, defectiveTransactions = [] } = status
  const { total, failed } = chain.transactionCount()
  return [
    ['bcos_block_number', height, labels],
    ['bcos_blocks_behind', Math.max(0, sync.status().knownHighestNumber - height), labels],
    ['bcos_transactions_total', total, labels],
    ['bcos_transactions_failed_total', failed, labels],
    ['bcos_pending_transactions', pool.size(), labels],
    ['bcos_view', view, labels],
    ...Object.entries(silentSeconds).map(([sealer, seconds]): Sample => [
      'bcos_sealer_silent_seconds',
      seconds,
      { ...labels, sealer: sealer.slice(0, 8) },
    ]),
    ...Object.entries(slowSealers).map(([sealer, cause]): Sample => [
      'bcos_sealer_slow',
      1,
      { ...labels, sealer: sealer.slice(0, 8), cause },
    ]),
    // Only the newest transaction gets a series, because each hash is a new one for the collector.
    ...defectiveTransactions
      .slice(0, 1)
      .map(({ hash, contract, defect, agoMs }): Sample => [
        'bcos_defective_transaction_age_seconds',
        agoMs / 1000,
        { ...labels, transaction: `0x${hash}`, contract: contract ? `0x${contract}` : '', defect },
      ]),
    ['bcos_halted', sync.difference() === undefined ? 0 : 1, labels],
    ...(offsetMs === undefined
      ? []
      : [['bcos_clock_offset_seconds', offsetMs / 1000, labels] as const]),
  ]
}

/** For metrics without labels: looks up the series of the running groups by their keys. */
export function samplesOfSnapshot(node: NodeService, snapshot: Snapshot): readonly Sample[] {
  const samples: Sample[] = []
  const add = (name: string, key: string, labels: Series['labels'], divisor = 1): void => {
    const value = snapshot[key]
    if (value !== undefined) samples.push([name, value / divisor, labels])
  }
  add('bcos_sdk_bytes_total', 'sdk_bytes_in_amop', { direction: 'in', group: 0, kind: 'amop' })
  for (const group of [0, ...node.groups().map(({ id }) => id)]) {
    add('bcos_commit_seconds', `commit_ms_g${group}`, { group }, 1000)
    for (const from of ['cache', 'server']) {
      add('bcos_storage_reads_total', `storage_reads_${from}_g${group}`, { from, group })
    }
    for (const direction of ['in', 'out']) {
      const [middle, labels] = [`bytes_${direction}_g${group}`, { direction, group }]
      for (const [module, id] of Object.entries(P2pModule)) {
        add('bcos_p2p_bytes_total', `p2p_${middle}_m${id}`, { ...labels, module })
      }
      for (const kind of SDK_KINDS) {
        add('bcos_sdk_bytes_total', `sdk_${middle}_${kind}`, { ...labels, kind })
      }
    }
  }
  return samples
}
