import { expect, it } from 'vitest'
import { forwarding } from './forwarding.ts'

class Counter {
  #count = 3

  next(): number {
    return this.#count++
  }

  name(): string {
    return 'counter'
  }
}

it('replaces some members of a part, forwards the others, and leaves the part unchanged', () => {
  const counter = Object.freeze(new Counter())
  const wrapper = forwarding(counter, { name: () => 'wrapper' })
  expect([wrapper.next(), { ...wrapper }.next(), wrapper.name()]).toEqual([3, 4, 'wrapper'])
  expect([counter.next(), counter.name()]).toEqual([5, 'counter'])
})
