/**
 * Makes the proofs of chains on worker threads. All wallets share them, because they share the cores.
 * @module
 */
/// <reference types="node" />
import { setImmediate } from 'node:timers/promises'
import { messageOf } from '@bcos-ts/common/internal'
import { plannedCores, Thread } from '@bcos-ts/common/internal/threads'
import type { TransferOrder } from '../../hidden/prove.ts'
import { DEFAULT_PROVER, type TransferProofs } from '../../hidden/transfer-proofs.ts'
import type { TransferClaim } from '../../hidden/verify.ts'
import type { ProverThread } from './prover-thread.ts'

const THREADS_MAX = 4
/** The queue length at which another worker thread starts. */
const PROOFS_FOR_THREAD = 8
const IDLE_MS = 30_000
const YOUNG_MIB = 4

interface Prover {
  readonly thread: Thread<ProverThread>
  waiting: number
}

const provers: Prover[] = []
let threadsMax: number | undefined
let idleTimer: NodeJS.Timeout | undefined
let waitingHere = 0
let lastTurn: Promise<void> = Promise.resolve()

/** Whether threads are running. */
export const hasProofThreads = (): boolean => provers.length > 0

/** A few proofs are made on this thread. So are all on one core, and all of a program's own `proofs`, which no thread can get. */
export async function proveSoon(
  proofs: Pick<TransferProofs, 'prove'>,
  order: TransferOrder,
): Promise<TransferClaim> {
  if (proofs !== DEFAULT_PROVER) return proveHere(proofs, order)
  try {
    const prover = nextProver()
    if (prover !== undefined) return await proveOn(prover, order)
  } catch (error) {
    // An order that cannot be proved throws here too, and is no fault of the threads.
    const claim = await proveHere(proofs, order)
    if (threadsMax !== 0)
      process.emitWarning(`Hidden payments are proved without threads: ${messageOf(error)}`)
    threadsMax = 0
    stopThreads()
    return claim
  }
  return proveHere(proofs, order)
}

function nextProver(): Prover | undefined {
  threadsMax ??= plannedCores() === 1 ? 0 : Math.min(plannedCores(), THREADS_MAX)
  const [freest] = provers.toSorted((a, b) => a.waiting - b.waiting)
  if (provers.length >= threadsMax || (freest?.waiting ?? waitingHere) < PROOFS_FOR_THREAD)
    return freest
  const entry = new URL('./prover-thread.js', import.meta.url)
  const init = { entry, name: 'prover', execArgv: [], youngMiB: YOUNG_MIB }
  provers.push({ thread: new Thread(init), waiting: 0 })
  return provers.at(-1)
}

async function proveOn(prover: Prover, order: TransferOrder): Promise<TransferClaim> {
  clearTimeout(idleTimer)
  prover.waiting += 1
  try {
    return await prover.thread.call('prove', order)
  } finally {
    prover.waiting -= 1
    if (provers.every(({ waiting }) => waiting === 0))
      idleTimer = setTimeout(stopThreads, IDLE_MS).unref()
  }
}

/** The event loop turns between two proofs, so that the program keeps answering. */
async function proveHere(
  proofs: Pick<TransferProofs, 'prove'>,
  order: TransferOrder,
): Promise<TransferClaim> {
  waitingHere += 1
  lastTurn = lastTurn.then(() => setImmediate())
  await lastTurn
  waitingHere -= 1
  return proofs.prove(order)
}

function stopThreads(): void {
  for (const { thread } of provers.splice(0)) void thread.stop()
}
