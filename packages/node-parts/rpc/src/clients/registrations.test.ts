import { expect, it } from 'vitest'
import { Registrations } from './registrations.ts'

/** With its entry, it takes one mebibyte. */
const bytes = 1_047_552

function budget() {
  const [registrations, evicted] = [new Registrations(), [] as string[]]
  const add = (client: string, isExpired = () => false) =>
    registrations.add(client, { bytes, isExpired, evict: () => void evicted.push(client) })
  const fill = (client: string) => Array.from({ length: 16 }, () => add(client))
  return { add, fill, evicted }
}

it('names the budget of a client, and has room again after a release or an expiry', () => {
  const { add, fill } = budget()
  const [first] = fill('192.0.2.1')
  expect(add('192.0.2.1')).toContain('a client have a budget of 16 MiB')
  if (typeof first === 'function') first()
  expect(add('192.0.2.1', () => true)).toBeTypeOf('function')
  expect(add('192.0.2.1')).toBeTypeOf('function')
  expect(add('192.0.2.1')).toBeTypeOf('string')
})

it('takes room from the largest anonymous client, and never from a token for an address', () => {
  const { add, fill, evicted } = budget()
  for (const client of ['token:shop', 'sdk:key', '2001:db8:0:0']) fill(client)
  expect(add('192.0.2.1')).toBeTypeOf('function')
  expect(evicted).toEqual(['2001:db8:0:0'])
  expect(fill('jwt:li').filter((one) => typeof one === 'string')).toEqual([])
  expect(add('192.0.2.2')).toContain('all clients have a budget of 48 MiB')
  expect(new Set(evicted)).toEqual(new Set(['2001:db8:0:0', '192.0.2.1']))
})
