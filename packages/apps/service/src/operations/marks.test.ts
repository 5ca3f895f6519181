import { readFileSync } from 'node:fs'
import { utf8 } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { Marks } from './marks.ts'

const marks = new Marks(new Uint8Array(32))
const RECORD = {
  id: marks.idOf(1, 'key'),
  group: 1,
  round: 0,
  key: 'key',
  digest: '',
  kind: 'pay',
  requestedBy: 'ann',
  approvedBy: [],
  timeMs: 0,
} as const

it('reads a mark of 0.3.0, with the place in a list and an ending', () => {
  const file = new URL('../../test/fixtures/mark-of-declined-row.json', import.meta.url)
  const { extraData, mark } = JSON.parse(readFileSync(file, 'utf8'))
  expect(marks.read(utf8(extraData), () => [new Uint8Array(32).fill(1)])).toMatchObject(mark)
})

it.each(['reference', 'invoiceNumber'])('shows the length of a %s only in steps', (name) => {
  const lengths = ['7', 'x'.repeat(64), '"'.repeat(64), '发'.repeat(21), 'a\nb'].map((text) => {
    const terms = { [name]: text }
    const mark = marks.write({ ...RECORD, terms }, {})
    expect(marks.read(mark, () => [])?.request?.terms).toEqual(terms)
    return mark.length
  })
  expect(new Set(lengths).size).toBe(1)
})
