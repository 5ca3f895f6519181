import { expect, it } from 'vitest'
import { createAttachment } from './attachment.ts'

it('keeps one value for each object, which no copy and no other attachment sees', () => {
  const [first, second] = [createAttachment<number>(), createAttachment<number>()]
  const owner = {}
  expect([first(owner, () => 1), first(owner, () => 2), second(owner, () => 3)]).toEqual([1, 1, 3])
  expect([first({ ...owner }, () => 4), first(new Proxy(owner, {}), () => 5)]).toEqual([4, 5])
  expect(Reflect.ownKeys(owner)).toEqual([])
})
