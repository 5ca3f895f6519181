import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { MEASUREMENTS } from './measurements.ts'
import { markedNames, PAGE, tableOf, withText } from './page.ts'

const page = readFileSync(PAGE, 'utf8')
const table = { title: 'chain', columns: { rate: 'tx/s' } }
const rounds = (column: string, ...values: string[]) =>
  values.map((value) => ({ row: 'one node', column, value }))

describe('the page about performance', () => {
  it('marks one table for each measurement of `npm run figures`', () => {
    expect(markedNames(page)).toEqual(['machine', ...Object.keys(MEASUREMENTS)])
  })

  it('changes only between the marks of a table', () => {
    const [before, after] = ['OLD TABLE', 'NEW TABLE']
    const first = withText(page, 'latency', before)
    expect(first.split(before)).toHaveLength(2)
    expect(withText(first, 'latency', after)).toBe(first.replace(before, after))
    expect(markedNames(first)).toEqual(markedNames(page))
  })

  it('shows the median of the rounds, and their range', () => {
    expect(tableOf(table, rounds('rate', '10000', '900', '4812.5'))).toBe(
      '| chain | tx/s |\n| --- | --: |\n| one node | 4,810 (900–10,000) |',
    )
  })

  it('gets no table that lacks a figure', () => {
    for (const figures of [rounds('other', '1'), rounds('rate', '1', 'undefined', '2')])
      expect(() => tableOf(table, figures)).toThrow('no "rate" for "one node"')
  })
})
