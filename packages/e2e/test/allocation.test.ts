// @module-tag long
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bench, runningChain, WORKLOADS } from '@bcos-ts/bench'
import { prepareChain } from '@bcos-ts/provision'
import { allConnected } from '@bcos-ts/provision/internal'
import { expect, it, onTestFinished } from 'vitest'
import { BUILT_COMMAND, testPorts } from './chain-kit.ts'
import { setKeys } from './node-files.ts'

/** The aim is 10 KB. */
const BYTES_MAX = 12_500
const TRANSACTIONS = 10_000
/** Each collection of each thread prints the bytes since its last one. Small spaces leave few of them uncounted. */
const NODE_FLAGS = ['--trace-gc', '--trace-gc-nvp', '--max-semi-space-size=2']

const outputOf = (folder: string): string => readFileSync(join(folder, 'nohup.out'), 'latin1')

/** A scavenge during incremental marking reports the whole heap as allocated, so that marking is off. */
const EXACT_COUNT = '--no-incremental-marking'

/** Code allocates more until it is fully optimised. In the background, that would take longer on a busy machine. */
const OPTIMISE_AT_ONCE = ['--no-maglev', '--no-concurrent-recompilation']

function allocatedBytes(folder: string): number {
  const lines = outputOf(folder).matchAll(/\ballocated\W+(\d+)/g)
  return Array.from(lines).reduce((sum, [, bytes]) => sum + Number(bytes), 0)
}

it('allocates few bytes for a native transfer over Channel, on all threads together', async () => {
  const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-allocation-'))
  const { nodes, endpoints, sdkFolder } = await prepareChain({
    folder: join(parent, 'nodes'),
    // The compiler removes fewer objects from the bundle of the tests.
    command: BUILT_COMMAND,
    nodeCount: 1,
    options: { ports: await testPorts(1) },
    nodeFlags: [...NODE_FLAGS, ...OPTIMISE_AT_ONCE, EXACT_COUNT, '--trace-protector-invalidation'],
    print: () => {},
  })
  const node = nodes[0]!
  onTestFinished(async () => {
    await node.stop()
    rmSync(parent, { recursive: true, force: true })
  })
  // On a busy machine too, blocks are full and no thread loads its code in the middle.
  setKeys(join(node.folder, 'conf', 'group.1.genesis'), { 'consensus.consensus_timeout': 300 })
  setKeys(join(node.folder, 'conf', 'group.1.ini'), {
    'consensus.enable_dynamic_block_size': 'false',
    'consensus.min_block_generation_time': 2900,
    'tx_execute.enable_parallel': 'false',
  })
  node.start({ BCOS_TS_CORES: '4' })
  await allConnected(nodes)
  const channel = { endpoints: [{ host: '127.0.0.1', port: endpoints[0]!.channel }], sdkFolder }
  const load = { batch: 50, concurrency: 20, rate: undefined, window: 5000, conflicts: 0 }
  let before = 0
  const { measurements } = await bench(
    {
      openChain: async () => ({ ...(await runningChain([node.url], 1)), channel }),
      workloads: WORKLOADS.filter(({ name }) => name === 'transfer'),
      plan: { ...load, warmUp: 2 * TRANSACTIONS, transactions: TRANSACTIONS },
      accountCount: 16,
      seed: 'allocation',
      command: '',
      // The last time is after the warm-up.
      onProgress: (text) => {
        if (text.startsWith('signing')) before = allocatedBytes(node.folder)
      },
    },
    0,
  )
  expect(measurements).toMatchObject([{ accepted: TRANSACTIONS, failed: 0 }])
  const bytes = Math.round((allocatedBytes(node.folder) - before) / TRANSACTIONS)
  expect(bytes).toBeGreaterThan(0)
  expect(bytes).toBeLessThanOrEqual(BYTES_MAX)
  // One transferred buffer slows down all typed arrays of its thread.
  expect(outputOf(node.folder).match(/ArrayBufferDetaching/g)).toBeNull()
})
