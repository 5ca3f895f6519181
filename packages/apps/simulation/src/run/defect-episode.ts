/**
 * An episode in which clients send transactions whose results differ between the sealers, among ordinary ones.
 * @module
 */
import { type Transaction, TransactionStatus } from '@bcos-ts/protocol'
import { progressBoundMs } from '@bcos-ts/testing/simulator'
import type { EpisodesInit } from './episodes-init.ts'

/** A block on which sealers disagree fails once for each halving, and each failure takes a round. */
const ROUNDS_PER_HALVING = 2

/**
 * Fails the run unless the ordinary transactions are committed in time, and each defective one is dropped with its reason. It returns when
 * the group is rid of them. All machines must run, and have all blocks.
 */
export async function runDefects(init: EpisodesInit): Promise<void> {
  const { cluster, site, prng, clients, checker, honest, liarsMs, onFault } = init
  const { world } = cluster
  onFault('transactions with differing results')
  const [machine = 0] = prng.shuffled(honest)
  const kinds = [
    ...Array.from({ length: prng.pick([1, 1, 2]) }, () => true),
    ...Array.from({ length: prng.pick([1, 3, 12]) }, () => false),
  ]
  const ordinary: Transaction[] = []
  const defective: Transaction[] = []
  for (const isDefective of prng.shuffled(kinds)) {
    const sent = clients.sendOfNewAccount(machine, isDefective)
    if (isDefective) defective.push(sent)
    else ordinary.push(sent)
  }
  cluster.trace(
    `n${machine} gets ${defective.length} of ${kinds.length} values with differing results`,
  )

  // Each defective value may cost one bound of progress, which covers a block with all its steps, and three timeouts.
  const stepMs = progressBoundMs(site, 0) + liarsMs
  const instant = { ...site, delayMs: [0], disks: [{ latencyMs: { min: 0, max: 0 } }] }
  const roundsMs = (stepMs - progressBoundMs(instant, 0)) * ROUNDS_PER_HALVING
  const boundMs = defective.length * (stepMs + roundsMs * Math.log2(2 * kinds.length))
  const expect = async (isDone: () => boolean, problem: string): Promise<void> => {
    const isOver = (): boolean => checker.violation !== undefined || isDone()
    if (await world.runUntil(isOver, world.nowMs() + boundMs)) return
    checker.fail(machine, `progress: ${problem} within ${(boundMs / 1000).toFixed(1)} s`)
  }
  await expect(
    () => ordinary.every(({ hashText }) => checker.isMined(hashText, Infinity)),
    'the values beside one with differing results are not committed',
  )
  // A sealer whose disk is slower than the load never votes in time, and the drop may need its result.
  clients.isPaused = true
  await expect(
    () =>
      defective.every(
        ({ hashText }) => clients.statusOfDrop(hashText) === TransactionStatus.gasOverflow,
      ),
    'a value with differing results is not dropped',
  )
}
