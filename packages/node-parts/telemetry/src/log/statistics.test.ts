import { createMetrics, type LogRecord, type Timers } from '@bcos-ts/common/internal'
import { expect, it } from 'vitest'
import { formatRecord } from './format.ts'
import { Statistics, type StatisticsParts } from './statistics.ts'

const HASH = 'ab'.repeat(32)

/** One group, whose blocks the test makes. */
function statistics() {
  const lines: string[] = []
  let commit: (event: unknown) => void = () => {}
  let tick: () => void = () => {}
  const chain = {
    onCommit: (listener: typeof commit) => {
      commit = listener
      return () => {}
    },
  }
  const metrics = createMetrics()
  const timers: Timers = {
    after: (_delayMs, run) => {
      tick = run
      return () => {}
    },
  }
  const node = { nodeId: 'f9', groups: () => [{ id: 1, chain }], onGroupChange: () => () => {} }
  const sink = {
    isOn: () => true,
    write: (record: LogRecord) =>
      void lines.push(formatRecord(record, 0).split('|').slice(2).join('|')),
  }
  const parts = { node, metrics, timers, sink, intervalMs: 1000, isGasSummed: true }
  new Statistics(parts as unknown as StatisticsParts).start()
  return { lines, metrics, commit: (event: unknown) => commit(event), tick: () => tick() }
}

it('writes what was counted since the last time, in the form of 2.x', () => {
  const { lines, metrics, tick } = statistics()
  metrics.count('p2p_bytes_in_g1_m8', 2126)
  metrics.count('sdk_bytes_out_g1_receipt', 348)
  tick()
  expect(lines).toEqual([
    'AMOP|,AMOPIn=0,AMOPOut=0\n',
    'P2P|,g=1,P2P_CONSIn=2126,P2P_SYNCIn=0,P2P_totalIn=2126,P2P_CONS_Out=0,P2P_SYNC_Out=0,P2P_total_Out=0\n',
    'SDK|,g=1,SDK_RPCIn=0,SDK_RegitsterEventIn=0,SDK_UnregitsterEventIn=0,SDK_totalIn=0,SDK_RPC_Out=0,SDK_Txs_Out=348,SDK_EventLog_Out=0,SDK_total_Out=348\n',
    'Total|,g=1,Total_In=2126,Total_Out=348\n',
  ])
  tick()
  expect(lines.at(-1)).toBe('Total|,g=1,Total_In=0,Total_Out=0\n')
})

it('writes the gas of each transaction and block, of old chains too, whose receipts sum it up', () => {
  const { lines, commit } = statistics()
  const transactions = [{ hashText: HASH }, { hashText: HASH }]
  const receipts = [{ gasUsed: 100n }, { gasUsed: 250n }]
  commit({
    block: { transactions, receipts, header: { number: 7, sealer: 2n } },
    hash: new Uint8Array(2),
  })
  expect(lines).toEqual([
    `TxsGasUsed|,g=1,txHash=${HASH},gasUsed=100\n`,
    `TxsGasUsed|,g=1,txHash=${HASH},gasUsed=150\n`,
    'BlockGasUsed|,g=1,txNum=2,gasUsed=250,blockNumber=7,sealerIdx=2,blockHash=0000,nodeID=f9\n',
  ])
})
