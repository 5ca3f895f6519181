/**
 * How every storage of tables answers calls that a node never makes, but a program may.
 * @module
 */
import type { RowsOfKey, TableStorage } from '@bcos-ts/protocol/ports'
import { describe, expect, it } from 'vitest'

interface Subject {
  readonly storage: () => TableStorage
  /** Absent for a storage that cannot be opened again. */
  readonly restart: (() => Promise<void>) | undefined
}

const CONFIRMED = 'confirmed'
const GAP = 'STORAGE_BLOCK_GAP'

function order(key: string, item: string, fields = new Map([['item', item]])): RowsOfKey {
  return { table: 'u_orders', key, rows: [{ id: 1, blockNumber: 0, isRemoved: false, fields }] }
}

/** The outcome of a write is {@link CONFIRMED}, or the code of its error. */
const outcomeOf = (write: Promise<void>): Promise<unknown> =>
  write.then(
    () => CONFIRMED,
    (error: unknown) => Object(error).code,
  )

export function describeWrongUse({ storage, restart }: Subject): void {
  const commit = (blockNumber: number, ...writes: RowsOfKey[]) =>
    outcomeOf(storage().commit({ blockNumber, writes }))
  const itemOf = (key: string) => storage().select('u_orders', key)[0]?.fields.get('item')

  describe('commits that overlap', () => {
    it('with one number: the first stays, and the others are refused without a trace', async () => {
      const items = ['tea', 'rice', 'salt']
      const state = () => [storage().committedBlock(), ...['shop', ...items].map(itemOf)]
      for (const number of [0, 1]) {
        const commits = items.map((item) =>
          commit(number, order('shop', item + number), order(item, item)),
        )
        expect(await Promise.all(commits)).toEqual([CONFIRMED, GAP, GAP])
        expect(state()).toEqual([number, `tea${number}`, 'tea', undefined, undefined])
      }
      await restart?.()
      expect(state()).toEqual([1, 'tea1', 'tea', undefined, undefined])
    })

    it('with consecutive numbers take effect in their order', async () => {
      expect(itemOf('shop')).toBeUndefined()
      const commits = [0, 1, 1, 2].map((number, at) => commit(number, order('shop', `${at}`)))
      expect(await Promise.all(commits)).toEqual([CONFIRMED, CONFIRMED, GAP, CONFIRMED])
      expect([storage().committedBlock(), itemOf('shop')]).toEqual([2, '3'])
    })

    it('with a read show nothing of a batch that is being refused', async () => {
      await commit(0, order('shop', 'tea'))
      const seen = [itemOf('shop')]
      const refused = commit(0, order('shop', 'rice'))
      seen.push(itemOf('shop'))
      expect(await refused).toBe(GAP)
      expect([...seen, itemOf('shop')]).toEqual(['tea', 'tea', 'tea'])
    })

    if (restart === undefined) return
    it('with a stop are kept, or fail with a code', async () => {
      await commit(0, order('shop', 'tea'))
      const [outcome] = await Promise.all([commit(1, order('shop', 'rice')), storage().stop()])
      await restart()
      expect(outcome).toBeTypeOf('string')
      const isThere = outcome === CONFIRMED || storage().committedBlock() === 1
      expect(itemOf('shop')).toBe(isThere ? 'rice' : 'tea')
    })
  })

  describe('wrong use', () => {
    it('a key or value of another type is refused with a code, and the storage goes on', async () => {
      await commit(0, order('shop', 'tea'))
      const values: string[] = JSON.parse('[5, null, true, {}, ["tea"]]')
      for (const write of values.flatMap((value) => [order('shop', value), order(value, 'rice')])) {
        expect(await commit(1, write)).toBe('STATE_NOT_BYTE_TEXT')
      }
      expect([await commit(1), itemOf('shop')]).toEqual([CONFIRMED, 'tea'])
    })

    it('a row stays as it was committed when its caller changes it later', async () => {
      const item = 'tea'.repeat(100)
      const fields = new Map([['item', item]])
      expect(itemOf('shop')).toBeUndefined()
      await commit(0, order('shop', item, fields))
      fields.set('item', 'rice')
      expect(itemOf('shop')).toBe(item)
    })

    it('starts and stops that overlap take effect in the order of their calls', async () => {
      const subject = storage()
      const callAll = (...names: readonly ('start' | 'stop')[]) =>
        Promise.all(names.map(async (name) => subject[name]()))
      await callAll('stop', 'start', 'stop')
      expect(await commit(0)).toBe('STORAGE_NOT_OPEN')
      await callAll('stop', 'start', 'start')
      expect(await commit(0)).toBe(CONFIRMED)
    })

    it('a second start or stop changes nothing, and a stopped storage refuses commits', async () => {
      await commit(0, order('shop', 'tea'))
      await storage().start()
      expect([await commit(1), itemOf('shop')]).toEqual([CONFIRMED, 'tea'])
      await storage().stop()
      await storage().stop()
      expect(await commit(2)).toBe('STORAGE_NOT_OPEN')
    })
  })
}
