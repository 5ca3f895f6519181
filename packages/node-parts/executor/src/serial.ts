import type { BlockTrace, TouchedCell, TrackedTables } from '@bcos-ts/protocol/internal/ports'
import { repeatGuarded } from './defect-guard.ts'
import type { ExecutableTransaction, UnrootedReceipt } from './executable.ts'
import { executeTransaction } from './execute-transaction.ts'
import type { World } from './world.ts'

/**
 * Executes the next transaction of a block. If the block's execution effort (work) is limited,
 * counts the transaction towards that limit.
 */
export function executeNext(transaction: ExecutableTransaction, world: World): UnrootedReceipt {
  world.work?.beginTransaction()
  const receipt = executeTransaction(transaction, world)
  world.work?.countReceipt(receipt)
  return receipt
}

/** Executes transactions one after the other. */
export function executeInOrder({
  calls,
  world,
}: {
  readonly calls: readonly ExecutableTransaction[]
  readonly world: World
}): UnrootedReceipt[] {
  openConflicts(calls, world)
  const receipts: UnrootedReceipt[] = []
  const next = (): boolean =>
    receipts.push(executeNext(calls[receipts.length]!, world)) < calls.length
  if (calls.length > 0) repeatGuarded(world.work?.guard, next)
  return receipts
}

/** Like {@link executeInOrder}, and also records the table keys that each transaction writes. */
export function traceInOrder({
  calls,
  world,
  place: { tables },
}: {
  readonly calls: readonly ExecutableTransaction[]
  readonly world: World
  readonly place: { readonly tables: TrackedTables }
}): {
  readonly receipts: UnrootedReceipt[]
  readonly written: BlockTrace['written']
} {
  openConflicts(calls, world)
  const written: TouchedCell[][] = []
  const receipts = calls.map((transaction) => {
    tables.track()
    const receipt = executeTransaction(transaction, world)
    written.push(tables.endTracking().cells.filter(({ isWritten }) => isWritten))
    return receipt
  })
  return { receipts, written }
}

/**
 * Opens the tables that C++ nodes open while they plan parallel execution. That has a visible
 * effect: it determines which lists of write permissions apply in the block (protocol/permissions
 * §2, protocol/parallel-execution §1). If the group charges gas to prepaid balances, C++ nodes do
 * not plan, so nothing is opened.
 */
export function openConflicts(
  calls: readonly Pick<ExecutableTransaction, 'to' | 'data'>[],
  { charging, isWithoutPlan, native }: World,
): void {
  if (charging.isOn || isWithoutPlan) return
  for (const { to, data } of calls) if (to !== undefined) native.openConflicts(to, data)
}
