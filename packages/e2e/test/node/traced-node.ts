/** One node with tracing options of V8, under native transfers over Channel. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bench, runningChain, WORKLOADS } from '@bcos-ts/bench'
import { allConnected } from '@bcos-ts/chain-builder/internal'
import { prepareChain } from '@bcos-ts/provision'
import { BUILT_COMMAND, testPorts } from '../support/chain-kit.ts'
import { setKeys } from '../support/node-files.ts'

/** What the node has printed. */
interface Trace {
  readonly whole: string
  readonly afterWarmUp: string
}

/** Twice as many transfers warm the node up. Throws unless all transfers succeed. */
export async function traceTransfers(
  transactions: number,
  nodeFlags: readonly string[],
): Promise<Trace> {
  const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-traced-'))
  const { nodes, endpoints, sdkFolder } = await prepareChain({
    folder: join(parent, 'nodes'),
    // The compiler removes fewer objects from the bundle of the tests.
    command: BUILT_COMMAND,
    nodeCount: 1,
    options: { ports: await testPorts(1) },
    nodeFlags,
    print: () => {},
  })
  const node = nodes[0]!
  const output = (): string => readFileSync(join(node.folder, 'nohup.out'), 'latin1')
  // On a busy machine too, blocks are full and no thread loads its code in the middle.
  setKeys(join(node.folder, 'conf', 'group.1.genesis'), { 'consensus.consensus_timeout': 300 })
  setKeys(join(node.folder, 'conf', 'group.1.ini'), {
    'consensus.enable_dynamic_block_size': 'false',
    'consensus.min_block_generation_time': 2900,
    'tx_execute.enable_parallel': 'false',
  })
  try {
    node.start({ BCOS_TS_CORES: '4' })
    await allConnected(nodes)
    const channel = { endpoints: [{ host: '127.0.0.1', port: endpoints[0]!.channel }], sdkFolder }
    const load = { batch: 50, concurrency: 20, rate: undefined, window: 5000, conflicts: 0 }
    let warmUpLength = 0
    const { measurements } = await bench(
      {
        openChain: async () => ({ ...(await runningChain([node.url], 1)), channel }),
        workloads: WORKLOADS.filter(({ name }) => name === 'transfer'),
        plan: { ...load, warmUp: 2 * transactions, transactions },
        accountCount: 16,
        seed: 'allocation',
        command: '',
        // The last signing is after the warm-up.
        onProgress: (text) => {
          if (text.startsWith('signing')) warmUpLength = output().length
        },
      },
      0,
    )
    const [result] = measurements
    if (result?.accepted !== transactions || result.failed > 0)
      throw new Error(`not all transfers have succeeded: ${JSON.stringify(result)}`)
    const whole = output()
    return { whole, afterWarmUp: whole.slice(warmUpLength) }
  } finally {
    await node.stop()
    rmSync(parent, { recursive: true, force: true })
  }
}
