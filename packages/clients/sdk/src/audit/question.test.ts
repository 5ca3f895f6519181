import { expect, it } from 'vitest'
import { eventFilter, transactionFilter, transferFilter } from './question.ts'

it.each([
  ['2027-01-31Z', '2027-01-31T00:00:00.000Z', '2027-01-31T23:59:59.999Z'],
  ['2027/1/31 14:00 +08:00', '2027-01-31T06:00:00.000Z', '2027-01-31T06:00:59.999Z'],
  ['２０２７年1月31日 14:00:05 -03:30', '2027-01-31T17:30:05.000Z', '2027-01-31T17:30:05.999Z'],
  ['2027-01-31T06:00:00.542Z', '2027-01-31T06:00:00.542Z', '2027-01-31T06:00:00.542Z'],
  ['2027-01-31 14:00:00.5+08', '2027-01-31T06:00:00.500Z', '2027-01-31T06:00:00.599Z'],
  ['2027-01-31 01:00:00.542000-05', '2027-01-31T06:00:00.542Z', '2027-01-31T06:00:00.542Z'],
])('a period includes all of %s', (text, first, last) => {
  expect(transactionFilter({ since: text, until: text })).toMatchObject({
    fromTime: Date.parse(first),
    toTime: Date.parse(last),
  })
})

it.each([
  { since: '2027-02-30' },
  { until: '31.01.2027' },
  { since: '14:00' },
  { since: '2027-01-02', until: '2027-01-01' },
  { min: '1,5' },
  { max: '-1' },
])('refuses %j', (question) => {
  expect(() => transferFilter(question, new Map([['a', 2]]))).toThrow(
    expect.objectContaining({ code: 'SDK_INVALID_QUESTION' }),
  )
})

it('compares whole tokens, whatever their decimals', () => {
  const { limits } = transferFilter(
    { min: '1,000.505', max: '２０００' },
    new Map([
      ['a', 0],
      ['b', 2],
    ]),
  )
  expect(limits).toEqual([
    { token: 'a', min: '1001', max: '2000' },
    { token: 'b', min: '100051', max: '200000' },
  ])
  expect(eventFilter({ event: 'E', argument: 'n', min: '1,000,000' }).arguments).toMatchObject([
    { min: '1000000' },
  ])
})
