import { Buffer } from 'node:buffer'
import { describe, expect, it } from 'vitest'
import { typedUnits } from '../src/chain/typed-amount.ts'
import { readList } from '../src/lists/reading/file.ts'

const CNY = { name: 'cny', decimals: 2, isHidden: true }

describe('a typed amount', () => {
  it.each([
    '1250.5',
    '1,250.50',
    '1.250,50',
    '1250,5',
    '1\u202F250,50',
    "1'250.50",
    '１，２５０．５０',
    ' ￥1,250.50 ',
    '1250.50元',
    'CNY 1250.500',
    "'1250.50",
  ])('%j is 1250.50', (typed) => {
    expect(typedUnits(typed, CNY, 'amount')).toBe(125_050n)
  })

  it.each([
    ['1,234', 'ambiguous'],
    ['1.234', 'ambiguous'],
    ['1.200', 'ambiguous'],
    ['1,2000', 'ambiguous'],
    ['4.73E+07', 'exponent'],
    ['0.125', 'too many decimals'],
    ['-5', 'negative'],
    ['5-', 'negative'],
    ['(5.00)', 'negative'],
    ['¥-5', 'negative'],
    ['$5', 'does not stand for cny'],
    ['5万', 'does not stand for cny'],
    ['5²', 'does not stand for cny'],
    ['12,34,567', 'misplaced'],
    ['1 2', 'misplaced'],
    ['31.12.2026', 'misplaced'],
    ['0.00', 'above 0'],
    ['####', 'not a number'],
    ['', 'not a number'],
    ['9'.repeat(20), 'more than cny can count'],
  ])('%j is refused: %s', (typed, reason) => {
    expect(() => typedUnits(typed, CNY, 'line 7')).toThrow(new RegExp(`^line 7: .*${reason}`))
  })

  it('has one reading with a decimal mark', () => {
    const unit = { ...CNY, decimals: 3 }
    expect(typedUnits('1,234', unit, '', '.')).toBe(1_234_000n)
    expect(typedUnits('1,234', unit, '', ',')).toBe(1234n)
    expect(() => typedUnits('12,34', unit, '', '.')).toThrow('misplaced')
  })
})

const read = (content: string | Buffer) => readList(Buffer.from(content))

describe('the file of a list', () => {
  const ROW = {
    to: 'bank-b',
    amount: '1,250.50',
    asset: 'cny',
    reference: '房租',
    damage: undefined,
  }

  it.each<[string, string | Buffer, number]>([
    ['no header', 'bank-b,"1,250.50",cny,房租', 1],
    [
      'a mark and empty rows',
      '\uFEFFTo,Amount,Asset,Memo\r\n,,,\r\n\r\nbank-b,"1,250.50",cny,房租\r\n,,,\r\n',
      4,
    ],
    ['another order', "sep=;\n备注;币种;序号;金额（元）;收款人\n'房租;cny;1;1,250.50;bank-b", 3],
    [
      'a title',
      '"Payments,\nJanuary"\nPAYEE;AMOUNT;CURRENCY;REFERENCE\nbank-b;1,250.50;cny;="房租"',
      4,
    ],
    ['UTF-16', Buffer.from('\uFEFFbank-b\t"1,250.50"\tcny\t房租\r\n', 'utf16le'), 1],
  ])('can have %s', (_, content, line) => {
    expect(read(content).rows).toMatchObject([{ ...ROW, line }])
  })

  it.each([
    ['bank-b,1,250.50,cny', 'comma has split it'],
    ['to,amount,memo\nbank-b,1,250.50', 'comma has split it'],
    ['to,amount\nbank-b,1,250', 'comma has split it'],
    ['to,amount,\nbank-b,12,5', 'comma has split it'],
    ['bank-b,5,cny,a,b', 'more than 4 cells'],
    ['bank-b,5,cny,"a\nbank-c,6,cny,b"', 'quote that is not closed'],
  ])('has a damaged row in %j', (content, damage) => {
    expect(read(content).rows[0]?.damage?.message).toContain(damage)
  })

  it('takes a number after an amount as its reference, once the columns are named', () => {
    const content = Buffer.from('to,amount,memo\nbank-b,100,001')
    expect(read(content).rows[0]?.damage?.message).toContain('comma has split it')
    const [row] = readList(content, { columns: 'receiver=A,amount=B' }).rows
    expect(row).toMatchObject({ amount: '100', reference: '001', damage: undefined })
  })

  it.each([
    ['PK\u0003\u0004', 'save it as "CSV UTF-8"'],
    ['to,amount\n', 'no payment'],
    ['to,amount,sum\nbank-b,1,2', 'amount and sum mean the same'],
    ['bank-b,1\nto,amount\nbank-b,2', 'line 1 may be a payment'],
    ['bank-b,1,cny\nbank-b,2,cny,"a', 'line 2 has damaged quotes'],
    ['bank-b,1\n'.repeat(20_001), 'a list can have 20,000 rows'],
  ])('is refused as a whole (%#)', (content, reason) => {
    expect(() => read(content)).toThrow(reason)
  })
})

// In quadratic time, each of these would take many minutes.
it.each([
  ['spaces', `a${' '.repeat(500_000)}b\nto,amount`],
  ['brackets', `${'('.repeat(500_000)}\nto,amount`],
  ['digits', `a,${'1'.repeat(500_000)}b\nto,amount`],
  ['columns', `to,amount${',memo'.repeat(30_000)},reference`],
])('reads a list whose first line has very many %s', (_, top) => {
  const { rows } = readList(Buffer.from(`${top}\nbank-b,5`))
  expect(rows).toMatchObject([{ to: 'bank-b', amount: '5' }])
})

describe('the encoding of a list', () => {
  const listWith = (hex: string): Buffer =>
    Buffer.concat([Buffer.from('bank-b,5,cny,'), Buffer.from(hex, 'hex')])
  const referenceIn = (bytes: Buffer, encoding?: string) =>
    readList(bytes, { encoding }).rows[0]?.reference

  it.each([
    ['gbk', 'b7bfd7e2', '房租'],
    ['GBK', 'c3a9cca8', '茅台'],
    ['gbk', '9534b235', '𠮷'],
    ['big5', 'a9d0afb2', '房租'],
    ['euc-kr', 'bff9bcbc8c63', '월세똠'],
    ['windows-1252', '4dfc6c6c657280', 'Müller€'],
  ])('can be named as %s for %s', (encoding, hex, text) => {
    expect(referenceIn(listWith(hex), encoding)).toBe(text)
  })

  it('follows a byte-order mark, whatever is named', () => {
    for (const form of ['utf8', 'utf16le'] as const)
      expect(referenceIn(Buffer.from('\uFEFFbank-b,5,cny,房租', form), 'big5')).toBe('房租')
  })

  it.each([
    [undefined, 'b7bfd7e2', /not UTF-8 text.*"CSV UTF-8".*workbook.*--encoding gbk/],
    [undefined, 'bff9bcbc', /not UTF-8 text/],
    ['gbk', 'b7bfd7', /not GBK text/],
    ['gbk', 'e688bfe7a79f', /valid UTF-8, which GBK would garble/],
    ['latin1', '4dc3bc6c6c6572', /valid UTF-8, which WINDOWS-1252 would garble/],
    ['ansi', '61', /--encoding "ansi" is not known/],
    ['iso-2022-kr', '61', /is not known/],
  ])('is refused as %s for %s', (encoding, hex, reason) => {
    expect(() => referenceIn(listWith(hex), encoding)).toThrow(reason)
  })

  it('must be named for UTF-16 without a mark', () => {
    const bytes = Buffer.from('bank-b,5,cny,rent', 'utf16le')
    expect(() => referenceIn(bytes)).toThrow('--encoding utf-16le')
    expect(referenceIn(bytes, 'utf-16le')).toBe('rent')
  })
})
