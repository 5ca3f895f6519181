/** Blocks that change rows at different intervals, for tests of the history. */
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { StoredRow, Table, TableStorage } from '@bcos-ts/protocol/ports'
import { createBlockTables } from '../src/index.ts'

const { standard: suite } = await createNodeSuites()

const KEYS = ['hot', 'warm', 'rare', 'long', 'never']
const NOBODY = { writer: undefined }

/** What execution sees of rows. */
const seen = (rows: readonly StoredRow[]) =>
  rows.map(({ id, isRemoved, fields }) => [id, isRemoved, Object.fromEntries(fields)])

export const stateOf = (storage: Pick<TableStorage, 'select'>) =>
  KEYS.map((key) => seen(storage.select('u_t', key)))

/** Commits blocks that insert, update and remove at different intervals. Returns the state after each. */
export async function grow(storage: TableStorage, count: number, fork = ''): Promise<unknown[]> {
  const states = []
  for (let left = count; left > 0; left--) {
    const number = (storage.committedBlock() ?? -1) + 1
    const tables = createBlockTables({
      storage,
      parentNumber: number - 1,
      hash: suite.hash,
    })
    const entry = (value: string) => {
      const row = tables.newEntry()
      row.set('value', value)
      return row
    }
    const where = (value: string) => {
      const condition = tables.newCondition()
      condition.eq('value', value)
      return { ...NOBODY, condition }
    }
    if (number === 0) tables.create({ name: 'u_t', keyField: 'k', valueFields: 'value' }, undefined)
    const table: Table = tables.open('u_t')!
    const put = (key: string, value: string): unknown =>
      table.update(key, entry(value), NOBODY) || table.insert(key, entry(value), undefined)
    put('hot', `secret ${number}${fork}`)
    if (number % 7 === 3) put('warm', number % 2 === 0 ? 'warm' : 'w'.repeat(200 + number))
    if (number % 21 === 12) table.remove('warm', NOBODY)
    if (number % 100 === 50) put('rare', `${number}`)
    for (let i = number === 1 ? 70 : Number(number % 3 === 0); i > 0; i--) {
      table.insert('long', entry(`${number} ${i}`), undefined)
    }
    if (number % 5 === 2) table.update('long', entry('changed'), where(`1 ${number % 70}`))
    if (number % 11 === 4) table.remove('long', where(`${number - 4} 1`))
    tables
      .open(SystemTableName.numberToHash)!
      .insert(`${number}`, entry(`h${number}${fork}`), undefined)
    await storage.commit(tables.finish(number))
    states.push(stateOf(storage))
  }
  return states
}
