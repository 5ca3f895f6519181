import { expect, it } from 'vitest'
import { csvHead, csvLine, csvText } from './csv.ts'

it('writes text that no spreadsheet executes', () => {
  expect(csvHead(['name', '=A1'])).toBe("\uFEFFname,'=A1\r\n")
  expect(csvLine(['=1+1', '+a', '-5', '@x', 'a,"b"', 'c\nd', '-5.5', '-1+2'])).toBe(
    `'=1+1,'+a,-5,'@x,"a,""b""","c\nd",-5.5,'-1+2\r\n`,
  )
})

it('also where a spreadsheet skips spaces, or splits at semicolons', () => {
  expect(csvLine([' =1+1', 'x;=1+1;y', '＝1', 'a\n@b', 'a; b', '1-2'])).toBe(
    `' =1+1,"x;'=1+1;y",'＝1,"a\n'@b","a; b",1-2\r\n`,
  )
})

it('marks only a text that a spreadsheet would take for a number or a date', () => {
  expect(['007', '1e5', '17-3', 'e', '12'].map(csvText)).toEqual([
    "'007",
    "'1e5",
    "'17-3",
    'e',
    '12',
  ])
})
