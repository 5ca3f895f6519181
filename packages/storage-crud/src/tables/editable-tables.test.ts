import { keccak256 as hash } from '@bcos-ts/crypto'
import { expect, it } from 'vitest'
import { createBlockTables, createMemoryStorage } from '../index.ts'

it('writes block after block without a parent number or a writer', async () => {
  const storage = createMemoryStorage()
  await storage.start()
  const first = createBlockTables({ storage, hash })
  first.create({ name: 'u_fruit', keyField: 'name', valueFields: ['price', 'origin'] })
  for (const key of ['apple', 'pear']) first.open('u_fruit')?.insert(key, first.newEntry())
  await storage.commit(first.finish(0))

  const second = createBlockTables({ storage, hash })
  const [table, values] = [second.open('u_fruit'), second.newEntry()]
  values.set('origin', 'Yantai')
  expect([first.parentNumber, second.parentNumber]).toEqual([-1, 0])
  expect(table?.valueFields).toEqual(['price', 'origin'])
  expect([table?.update('apple', values), table?.remove('pear')]).toEqual([1, 1])
  await storage.commit(second.finish(1))
  expect(storage.select('u_fruit', 'apple')[0]?.fields.get('origin')).toBe('Yantai')
  expect(createBlockTables({ storage, hash }).open('u_fruit')?.select('pear')).toEqual([])
})
