/** Faults that overlap with no other, because the group must make blocks while they last. */
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '@bcos-ts/chain-builder/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { generateAccount } from '@bcos-ts/sdk'
import type { HeightMonitor } from './height-monitor.ts'
import type { Load } from './load.ts'
import type { ChaosNetwork } from './network.ts'
import type { Fault } from './plan.ts'
import { SeededRandom } from './seeded-random.ts'

const LARGE_BYTES = { min: 2_000_000, spread: 1_000_000 }
const NOBODY = '99'.padStart(40, '0')

export interface Scene {
  readonly network: ChaosNetwork
  readonly watch: HeightMonitor
  readonly load: Load
  /** The run ends if the group needs longer for a block. */
  readonly limitMs: number
}

/** One node gets large transactions, at least one, and each must be committed before the links are wide again. */
export async function narrowLinks(
  { nodes: [sender = 0], atMs, lastsMs }: Fault,
  { network, limitMs }: Scene,
): Promise<void> {
  const { patient } = network.victims[sender]!
  const account = generateAccount(standardSuite)
  const draw = new SeededRandom(atMs, `large ${lastsMs}`)
  const endMs = performance.now() + lastsMs
  network.linkFaults.isNarrow = true
  do {
    const data = new Uint8Array(randomBytes(LARGE_BYTES.min + draw.below(LARGE_BYTES.spread)))
    const hash = await patient.submit(account, { to: NOBODY, data })
    await until(`a block with ${data.length} bytes on narrow links`, limitMs, async () => {
      return (await patient.getTransactionReceipt(hash)) !== undefined
    })
  } while (performance.now() < endMs)
  network.linkFaults.isNarrow = false
}

/** After a time without transactions, nodes are killed. As many as the group can spare stay away until a block has come. */
export async function idleThenKill(
  { nodes, lastsMs }: Fault,
  { network: { victims }, watch, load, limitMs }: Scene,
): Promise<void> {
  const [status] = Object(await victims[0]!.patient.request('getConsensusStatus'))
  const spare = Number(status.max_faulty_leader)
  const killed = nodes.map((index) => victims[index]!)
  load.isPaused = true
  await sleep(lastsMs)
  await Promise.all(killed.map((victim) => victim.kill()))
  for (const victim of killed.slice(spare)) victim.revive()
  const next = watch.highest + 1
  load.isPaused = false
  const away = nodes.slice(0, spare).join(', ')
  await until(`block ${next} without node ${away}`, limitMs, () => watch.highest >= next)
  for (const victim of killed.slice(0, spare)) victim.revive()
}
