/** A program of the model on the shipping contracts, without a virtual machine between them. */
import { bytesToText, toHex } from '@bcos-ts/common'
import type {
  CallStep,
  ProgramTransaction,
  Step,
} from '@bcos-ts/fixtures/precompiled/model/programs'
import type { BlockWorld, World } from '@bcos-ts/fixtures/precompiled/world'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { ALICE, Calls } from '../calls.ts'

export interface Comparison {
  readonly step: CallStep
  readonly ours: CallStep['outcome']
}

/** What each call of a transaction gave, beside what the model says. */
export function executeTransaction(
  transaction: ProgramTransaction,
  { block, suite }: { readonly block: BlockWorld; readonly suite: World['suite'] },
): readonly Comparison[] {
  const calls = new Calls(block, suite)
  const run = (step: Step): readonly Comparison[] => {
    const savepoint = block.tables.savepoint()
    if ('steps' in step) {
      const made = step.steps.flatMap(run)
      if (step.isUndone) block.tables.rollback(savepoint)
      return made
    }
    return [{ step, ours: make(step, { block, calls, savepoint }) }]
  }
  const made = run(transaction)
  block.tables.endTransaction()
  return made
}

function make(
  { call, gas = Number.POSITIVE_INFINITY }: CallStep,
  at: { readonly block: BlockWorld; readonly calls: Calls; readonly savepoint: number },
): CallStep['outcome'] {
  const input = at.calls.input(call.signature, call.values)
  const outcome = at.block.session.call({ address: call.to, input, origin: ALICE, sender: ALICE })
  if (outcome.type === 'done' && outcome.gas <= gas) {
    return { type: 'done', output: toHex(outcome.output), gas: outcome.gas }
  }
  at.block.tables.rollback(at.savepoint)
  if (outcome.type === 'failed') return outcome
  const text = `OutOfGas when executing precompiled Contract, gasUsed: ${outcome.gas}, leftGas:${gas}`
  return { type: 'failed', text }
}

/** By table, what is hashed. */
export function rowBytesOf(tables: StateTables): ReadonlyMap<string, string> {
  return new Map(
    tables.hashedTables().map(({ table, preimage }) => [table, bytesToText(preimage)] as const),
  )
}
