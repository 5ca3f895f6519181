/** Tables as chains of older versions have them. */
import { standardSuite } from '@bcos-ts/crypto'
import { versionRules, ZERO_HASH } from '@bcos-ts/protocol/internal'
import type { Condition, StateTables } from '@bcos-ts/protocol/ports'
import { createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'
import { describe, expect, it } from 'vitest'

const { hash } = standardSuite
const NOBODY = { writer: undefined }

/** A block on a table `u_t` with the rows `1`, `2` and `3` under the key `a`. */
async function blockOf(supported: string): Promise<StateTables> {
  const storage = createMemoryStorage()
  await storage.start()
  const open = (parentNumber: number) =>
    createBlockTables({ storage, parentNumber, hash, rules: versionRules(supported) })
  const before = open(-1)
  before.create({ name: 'u_t', keyField: 'k', valueFields: 'v' }, undefined)
  for (const v of ['1', '2', '3']) {
    const row = before.newEntry()
    row.set('v', v)
    before.open('u_t')?.insert('a', row, undefined)
  }
  await storage.commit(before.finish(0))
  return open(0)
}

function find(tables: StateTables, limit: (condition: Condition) => void): readonly unknown[] {
  tables.skipConditionChecks()
  const condition = tables.newCondition()
  limit(condition)
  return (tables.open('u_t')?.select('a', condition) ?? []).map((row) => row.get('v'))
}

describe('a selection', () => {
  it.each([
    ['2.4.0', ['1', '9', '3'], ['9']],
    ['2.5.0', ['9', '3'], []],
  ])('of %s looks at rows that the block has changed', async (version, all, twos) => {
    const tables = await blockOf(version)
    const table = tables.open('u_t')
    const [first, second] = ['1', '2'].map((v) => {
      const condition = tables.newCondition()
      condition.eq('v', v)
      return condition
    })
    table?.remove('a', { condition: first!, ...NOBODY })
    const changed = tables.newEntry()
    changed.set('v', '9')
    table?.update('a', changed, { condition: second!, ...NOBODY })
    expect(find(tables, () => {})).toEqual(all)
    expect(find(tables, (condition) => condition.eq('v', '2'))).toEqual(twos)
  })

  it.each([
    ['2.2.0', []],
    ['2.3.0', ['1', '3']],
  ])('of %s for what is not 2 finds %j', async (version, found) => {
    const tables = await blockOf(version)
    expect(find(tables, (condition) => condition.ne('v', '2'))).toEqual(found)
  })

  it.each([
    ['2.0.0', []],
    ['2.1.0', ['2', '3']],
  ])('of %s from the second row on without end finds %j', async (version, found) => {
    const tables = await blockOf(version)
    expect(find(tables, (condition) => condition.limit(1, 0x7fff_ffff))).toEqual(found)
  })
})

describe('a state root', () => {
  it('counts tables that were only read before 2.5', async () => {
    const roots = ['2.4.0', '2.5.0'].map(async (version) => {
      const tables = await blockOf(version)
      tables.skipConditionChecks()
      tables.open('u_t')
      return tables.stateRoot()
    })
    const [before, since] = await Promise.all(roots)
    // The catalogue, the access lists and the table itself.
    expect(before).toEqual(hash(new Uint8Array(3 * 32)))
    expect(since).toEqual(ZERO_HASH)
  })
})
