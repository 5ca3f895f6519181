import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { SlotIndex } from './slot-index.ts'
import { NO_SLOT, type Slot, SlotLinks, SlotList, SlotSupply } from './slot-list.ts'

function walk(first: Slot, next: (slot: Slot) => Slot): Slot[] {
  const slots: Slot[] = []
  for (let slot = first; slot !== NO_SLOT; slot = next(slot)) slots.push(slot)
  return slots
}

it('lists and indexes agree with an array, while slots are reused and keys repeat', async () => {
  const half = fc.constantFrom(0, 1, -1, 77, -(2 ** 31))
  const step = fc.record({ high: half, low: half, leaving: fc.nat(60) })
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 150, size: 'max' }), (steps) => {
      const [supply, index, links, list] = [
        new SlotSupply(),
        new SlotIndex(),
        new SlotLinks(),
        new SlotList(),
      ]
      const model: { slot: Slot; high: number; low: number }[] = []
      for (const { high, low, leaving } of steps) {
        const slot = supply.take()
        index.add(slot, high, low)
        links.append(list, slot)
        model.push({ slot, high, low })
        for (const gone of model.splice(leaving, 2)) {
          index.remove(gone.slot)
          links.remove(list, gone.slot)
          supply.release(gone.slot)
        }
        const alike = model.filter((one) => one.high === high && one.low === low)
        expect(new Set(walk(index.find(high, low), (one) => index.findAfter(one)))).toEqual(
          new Set(alike.map((one) => one.slot)),
        )
      }
      expect(walk(list.first, (one) => links.next(one))).toEqual(model.map(({ slot }) => slot))
      expect([list.size, supply.used]).toEqual([model.length, model.length])
    }),
    { seed: 1, numRuns: 30 },
  )
})
