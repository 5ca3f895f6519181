import { expect, it } from 'vitest'
import { foldedNumber, numbersIn } from './invoice-numbers.ts'

function signOf(reference: string, invoiceNumber: string): string {
  const number = foldedNumber(invoiceNumber)
  const found = [...numbersIn(reference, number.length)].filter(({ folded }) => folded === number)
  if (found.length === 0) return 'absent'
  return found.some(({ isClear }) => isClear) ? 'clear' : 'unclear'
}

it.each([
  ['inv 007', 'INV-7', 'clear'],
  ['Goods, ＩＮＶ／７.', 'INV-7', 'clear'],
  ['INV-6,INV-7;INV-8', 'INV-7', 'clear'],
  ['INV-7/2', 'INV-7', 'clear'],
  ['支付发票INV-7货款', 'INV-7', 'clear'],
  ['支付发票7', '发票 7', 'clear'],
  ['发票号码17', '17', 'clear'],
  ['I\u200bNV-7', 'INV-7', 'clear'],
  ['Счёт Б-12 за март', 'б12', 'clear'],
  ['steel 2027/0015', '2027-15', 'clear'],
  ['steel 7731', '7731', 'clear'],
  ['steel INV7731', '7731', 'clear'],
  ['No.17', '17', 'clear'],
  ['17, 18', '18', 'clear'],
  ['invoices 16, 17 and 18', '18', 'clear'],
  ['steel #1', '1', 'clear'],
  ['2027-01-15', '2027/1/15', 'clear'],
  ['steel 2027-01-15-3', '2027-01-15-3', 'clear'],
  ['march', 'March', 'clear'],
  ['rent for 2027', '2027', 'unclear'],
  ['rent for March', 'March', 'unclear'],
  ['invoice 9, part 1', '1', 'unclear'],
  ['2027年1月房租', '1', 'unclear'],
  ['INV-70', 'INV-7', 'absent'],
  ['INV-17', 'INV-1-7', 'absent'],
  ['77310', '7731', 'absent'],
  ['PO7731', '7731', 'absent'],
  ['rent from 2027-01-15', '2027-1', 'absent'],
  ['15.01.2027', '15', 'absent'],
])('finds in the reference "%s" that the number %s is %s', (reference, number, sign) => {
  expect(signOf(reference, number)).toBe(sign)
})
