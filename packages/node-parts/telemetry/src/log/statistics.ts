/**
 * The statistics log of 2.x, `stat/stat_*.log`: bytes per group and kind at an interval, and the gas of each block.
 * Field names and order are those of 2.x, including spelling errors, because monitoring tools read them.
 * @module
 */
import {
  every,
  type LogSink,
  type Metrics,
  type Startable,
  type Timers,
  toHex,
} from '@bcos-ts/common'
import { type GroupService, type NodeService, P2pModule } from '@bcos-ts/protocol/ports'

/** What {@link Statistics} reads, and where it writes. */
export interface StatisticsParts {
  readonly node: NodeService
  readonly metrics: Metrics
  readonly timers: Timers
  readonly sink: LogSink
  readonly intervalMs: number
  /** Before 2.9, receipts contain the accumulated gas of the block. */
  readonly isGasSummed: boolean
}

type Field = readonly [name: string, counters: readonly string[]]

const P2P_KINDS = [
  ['CONS', [P2pModule.pbft, P2pModule.raft]],
  ['SYNC', [P2pModule.sync, P2pModule.txPool]],
] as const
const SDK_IN = [
  ['SDK_RPCIn', 'rpc'],
  ['SDK_RegitsterEventIn', 'register'],
  ['SDK_UnregitsterEventIn', 'unregister'],
] as const
const SDK_OUT = [
  ['SDK_RPC_Out', 'rpc'],
  ['SDK_Txs_Out', 'receipt'],
  ['SDK_EventLog_Out', 'event'],
] as const

/** Writes the statistics log of 2.x: traffic at an interval, and the gas of each transaction and block. */
export class Statistics implements Startable {
  readonly #parts: StatisticsParts
  readonly #watched = new Map<number, () => void>()
  #stops: (() => void)[] = []
  #before: Readonly<Record<string, number>> = {}

  constructor(parts: StatisticsParts) {
    this.#parts = parts
  }

  start(): void {
    const { node, timers, intervalMs } = this.#parts
    for (const group of node.groups()) this.#watch(group)
    this.#stops = [
      node.onGroupChange(({ group, isRunning }) => {
        this.#unwatch(group.id)
        if (isRunning) this.#watch(group)
      }),
      every(timers, intervalMs, () => this.#report()),
    ]
  }

  stop(): void {
    for (const stop of this.#stops) stop()
    this.#stops = []
    for (const groupId of this.#watched.keys()) this.#unwatch(groupId)
  }

  #watch(group: GroupService): void {
    const stop = group.chain.onCommit(({ block, hash }) => {
      const { receipts, transactions, header } = block
      let total = 0n
      for (const [index, { gasUsed }] of receipts.entries()) {
        const own = this.#parts.isGasSummed ? gasUsed - total : gasUsed
        total += own
        const txHash = transactions[index]?.hashText
        this.#write('TxsGasUsed', { g: group.id, txHash, gasUsed: String(own) })
      }
      this.#write('BlockGasUsed', {
        g: group.id,
        txNum: transactions.length,
        gasUsed: String(total),
        blockNumber: header.number,
        sealerIdx: String(header.sealer),
        blockHash: toHex(hash),
        nodeID: this.#parts.node.nodeId,
      })
    })
    this.#watched.set(group.id, stop)
  }

  #unwatch(groupId: number): void {
    this.#watched.get(groupId)?.()
    this.#watched.delete(groupId)
  }

  /** Counters since the last report. */
  #report(): void {
    const now = this.#parts.metrics.snapshot()
    const before = this.#before
    this.#before = now
    const sum = (names: readonly string[]): number =>
      names.reduce((total, name) => total + (now[name] ?? 0) - (before[name] ?? 0), 0)
    const amop = (direction: string): number =>
      sum([`p2p_bytes_${direction}_g0_m${P2pModule.amop}`, `sdk_bytes_${direction}_amop`])
    this.#write('AMOP', { AMOPIn: amop('in'), AMOPOut: amop('out') })
    for (const groupId of this.#watched.keys()) this.#reportGroup(groupId, sum)
  }

  #reportGroup(groupId: number, sum: (names: readonly string[]) => number): void {
    const p2p = (direction: string, suffix: string): Field[] =>
      P2P_KINDS.map(([kind, modules]) => [
        `P2P_${kind}${suffix}`,
        modules.map((module) => `p2p_bytes_${direction}_g${groupId}_m${module}`),
      ])
    const sdk = (direction: string, kinds: typeof SDK_IN | typeof SDK_OUT): Field[] =>
      kinds.map(([name, kind]) => [name, [`sdk_bytes_${direction}_g${groupId}_${kind}`]])
    const totals = { in: 0, out: 0 }
    const write = (type: string, incoming: readonly Field[], outgoing: readonly Field[]): void => {
      const fields: Record<string, number> = { g: groupId }
      for (const [direction, list, total] of [
        ['in', incoming, `${type}_totalIn`],
        ['out', outgoing, `${type}_total_Out`],
      ] as const) {
        const counts = list.map(([name, counters]) => [name, sum(counters)] as const)
        const all = counts.reduce((whole, [, bytes]) => whole + bytes, 0)
        for (const [name, bytes] of counts) fields[name] = bytes
        fields[total] = all
        totals[direction] += all
      }
      this.#write(type, fields)
    }
    write('P2P', p2p('in', 'In'), p2p('out', '_Out'))
    write('SDK', sdk('in', SDK_IN), sdk('out', SDK_OUT))
    this.#write('Total', { g: groupId, Total_In: totals.in, Total_Out: totals.out })
  }

  #write(type: string, fields: Readonly<Record<string, string | number | undefined>>): void {
    this.#parts.sink.write({ level: 'info', badges: [], message: `${type}|`, fields })
  }
}
