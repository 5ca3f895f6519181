/** A random chain of table programs, on the model and on the shipping contracts. */
import {
  firstBlock,
  type ProgramBlock,
  randomBlock,
} from '@bcos-ts/fixtures/precompiled/model/programs'
import {
  type Committed,
  type CommittedRow,
  fieldsOf,
} from '@bcos-ts/fixtures/precompiled/model/rows'
import { World } from '@bcos-ts/fixtures/precompiled/world'
import { executeTransaction, rowBytesOf } from './execute.ts'

/** Rows get ids above this one. */
const FIRST_ID = 100_001

export interface ChainDifference {
  readonly seed: number
  readonly block: number
  readonly what: string
  readonly model: unknown
  readonly ours: unknown
}

/** The first difference, and how many calls were compared until there. */
export async function compareChain(
  seed: number,
  { blocks, isHostile }: { readonly blocks: number; readonly isHostile: boolean },
): Promise<{ readonly calls: number; readonly difference: ChainDifference | undefined }> {
  const world = await new World().start()
  let committed: Committed = { rows: new Map(), lastId: FIRST_ID }
  let calls = 0
  for (let number = 1; number <= blocks; number++) {
    const program =
      number === 1
        ? firstBlock(committed)
        : randomBlock(1000 * seed + number, committed, { isHostile })
    const { next, isByChance } = program
    const found = await compareBlock(program, world, next !== undefined && !isByChance)
    calls += found.calls
    if (found.difference !== undefined) {
      return { calls, difference: { seed, block: number, ...found.difference } }
    }
    if (next === undefined || isByChance) continue
    committed = next
    const rows = differentRows(committed, world)
    if (rows !== undefined) return { calls, difference: { seed, block: number, ...rows } }
  }
  return { calls, difference: undefined }
}

type Difference = Omit<ChainDifference, 'seed' | 'block'>

/** A block that the reference cannot make is executed here as well, and forgotten. */
async function compareBlock(
  program: ProgramBlock,
  world: World,
  isKept: boolean,
): Promise<{ readonly calls: number; readonly difference: Difference | undefined }> {
  const run = (block: ReturnType<World['open']>) => {
    let calls = 0
    for (const transaction of program.transactions) {
      for (const { step, ours } of executeTransaction(transaction, { block, suite: world.suite })) {
        calls += 1
        if (JSON.stringify(ours) === JSON.stringify(step.outcome)) continue
        const { to, signature, values } = step.call
        const what = `0x${to.replace(/^0+/, '')}.${signature} ${values.join(' ')}`
        return { calls, difference: { what, model: step.outcome, ours } }
      }
    }
    const ours = rowBytesOf(block.tables)
    const model = program.rowBytes
    const isEqual = JSON.stringify([...ours]) === JSON.stringify([...model])
    const difference =
      isEqual || program.isByChance ? undefined : { what: 'row bytes', model, ours }
    return { calls, difference }
  }
  return isKept ? world.block(run) : run(world.open())
}

/** Every row that the model has, with its id and its place. */
function differentRows({ rows }: Committed, world: World): Difference | undefined {
  const { tables } = world.open()
  for (const [table, keys] of rows) {
    for (const [key, stored] of keys) {
      const model = findable(stored)
      const ours = findable(tables.committedRows(table, key))
      if (JSON.stringify(model) !== JSON.stringify(ours)) {
        return { what: `rows of ${table} ${key}`, model, ours }
      }
    }
  }
  return undefined
}

/** Without removed rows, unless a live one has their id: they decide where its changes go. */
function findable(rows: readonly CommittedRow[]): unknown[] {
  return rows
    .filter((row) => rows.some((other) => other.id === row.id && !other.isRemoved))
    .map((row) => [row.id, row.isRemoved, fieldsOf(row)])
}
