/** A sheet gives the rows and keys of its CSV file, or a refusal that names the cell. */
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import type { Asset, Party } from '../src/api/types.ts'
import { contentOf } from '../src/lists/keys.ts'
import { readPayments } from '../src/lists/reading/payments.ts'
import { type Extras, type TestCell, workbookOf } from './workbooks.ts'

const cny = { name: 'cny', assetId: 'token:0x01', decimals: 2, isHidden: false } as Asset
const names = {
  group: async () => ['business', '2'],
  parties: async () => [{ name: 'shop/main', address: '0x01', displayName: 'Shop' } as Party],
  asset: async () => cny,
  assets: async () => [cny],
}
const read = (file: Uint8Array | string, sheet?: string) =>
  readPayments(
    { name: 'list', asset: 'cny', sheet, content: Buffer.from(file).toString('base64') },
    names,
  )

async function shown(file: Uint8Array, sheet?: string): Promise<string> {
  const { payments, refusals } = await read(file, sheet)
  const rows = payments.map(
    ({ request, serial }) => `${request.amount} ${request.reference} ${serial}`,
  )
  return refusals.map(({ message }) => message).join('\n') || rows.join('; ')
}

const HEADER = ['receiver', 'amount', 'reference', 'serial', 'invoice', 'date']
type Cells = Readonly<Record<string, TestCell>>
const rowOf = (cells: Cells): TestCell[] =>
  HEADER.map((name) => ({ receiver: 'shop', amount: 10, ...cells })[name] ?? '')
const sheetOf = (cells: Cells, extras?: Extras) => workbookOf([HEADER, rowOf(cells)], extras)
const ACCOUNTING = String.raw`_ ¥* #,##0.00_ ;_ ¥* \-#,##0.00_ ;_ ¥* "-"??_ ;_ @_ `

describe('a cell', () => {
  it.each<[string, TestCell, string, Extras?]>([
    ['amount', [1250.5, ACCOUNTING], '¥1,250.50'],
    ['amount', [1250.5, '#,##0.00"元"'], '1,250.50元'],
    ['amount', [1250.5, '[$¥-804]#,##0.00'], '¥1,250.50'],
    ['amount', [1250.5, '[$-407]#,##0.00'], '1,250.50'],
    ['amount', [1250.5, 43], '1,250.50'],
    ['amount', [1250, 3], '1250'],
    ['amount', 100.1 + 200.2, '300.3'],
    ['reference', [412, '"INV-2027-"0000'], 'INV-2027-0412'],
    ['reference', [412, '000000'], '000412'],
    ['reference', ['rent', '"shop "@', 'str'], 'shop rent'],
    ['reference', [46_473, 'dd.mm.yyyy'], '27.03.2027'],
    ['reference', [46_447, 17], 'Mar-27'],
    ['reference', [44_956, 'yyyy-mm-dd'], '2027-01-31', { settings: 'date1904="true"' }],
    ['reference', [44_956, 'yyyy-mm-dd'], '2027-01-31', { settings: 'date1904="1"' }],
    ['reference', ['2027-03-27T00:00:00', 'yyyy/m/d', 'd'], '2027/3/27'],
    ['reference', [1, 0, 'b'], 'TRUE'],
    ['serial', 202_703_270_001, '202703270001'],
    ['serial', [7, '"P"000000'], 'P000007'],
    ['invoice', '<![CDATA[R&D-5001]]>', 'R&D-5001'],
    ['invoice', [80_813, '00000000'], '00080813'],
    ['date', [46_473, 14], '2027-03-27'],
    ['date', ['10:30:00', 'hh:mm:ss', 'd'], '10:30:00'],
    ['date', ['#N/A', 0, 'e'], '#N/A'],
  ])('of the %s with %j is read like %s in a CSV file', async (role, cell, text, extras = {}) => {
    const csv = [HEADER, rowOf({ [role]: text })].map((row) => row.join(';')).join('\n')
    const rowsIn = async (file: Uint8Array | string) =>
      (await read(file)).payments.map((row) => [
        contentOf('', row),
        row.request,
        row.serial,
        row.invoice,
        row.cellsDigest,
      ])
    expect(await rowsIn(csv)).toHaveLength(1)
    expect(await rowsIn(sheetOf({ [role]: cell }, extras))).toEqual(await rowsIn(csv))
  })

  const strike = '<dxf><font><strike/></font></dxf>'
  it.each<[Cells, string, Extras?]>([
    [{ amount: [33.33, '0'] }, 'B2 of its amount shows another number'],
    [{ amount: [100 / 3, '0.00'] }, 'B2 of its amount shows another number'],
    [{ amount: [5000, '#,##0,'] }, 'B2 of its amount has a format that changes its number'],
    [{ amount: [400, '#,##0,'] }, 'B2 of its amount has a format that changes its number'],
    [{ amount: [1234, '0.000,'] }, 'B2 of its amount has a format that changes its number'],
    [
      { amount: [120_000, String.raw`0\.0,"万"`] },
      'B2 of its amount has a format that changes its number',
    ],
    [{ amount: [5, 9] }, 'B2 of its amount has a format that changes its number'],
    [{ amount: [0.05, '0%'] }, 'B2 of its amount has a format that changes its number'],
    [{ amount: ['5', '@"00"', 'str'] }, 'B2 of its amount has a format that changes its number'],
    [{ amount: [-5, '0.00;[Red]0.00'] }, 'B2 of its amount is negative'],
    [{ amount: [-5.555, '0.00;(0.00)'] }, 'B2 of its amount is negative'],
    [{ amount: [-5, '0.00;(0.00)'] }, 'B2 of its amount is negative'],
    [{ amount: [-5000, '0,;0,'] }, 'B2 of its amount is negative'],
    [{ amount: ['-5', '0;0;0;"5"', 'str'] }, 'B2 of its amount is negative'],
    [{ amount: [-5, '0.00;'] }, 'B2 of its amount has a value that its format hides'],
    [{ amount: [5, '(0.00)'] }, 'is negative'],
    [{ amount: [5, '0"万"'] }, 'has "万", which does not stand for cny'],
    [{ amount: [5, '[$$-409]0.00'] }, 'has "$", which does not stand for cny'],
    [{ amount: [5, ';;;'] }, 'B2 of its amount has a value that its format hides'],
    [{ amount: [46_473, 'yyyymmdd'] }, 'B2 of its amount is a date'],
    [{ invoice: [46_473, 'mm/dd/yy'] }, 'E2 of its invoice is a date'],
    [{ invoice: [46_473, 58] }, 'E2 of its invoice is a date'],
    [{ invoice: ['2027-03-27', 0, 'd'] }, 'E2 of its invoice is a date'],
    [{ invoice: ['A-1', ';;;', 'str'] }, 'E2 of its invoice has a value that its format hides'],
    [{ invoice: ['6222021234567890', '0'] }, 'E2 of its invoice has lost its digits'],
    [
      { reference: [46_473, 14] },
      'C2 of its reference has a format that computers show differently',
    ],
    [
      { reference: [12, '[DBNum2]0'] },
      'C2 of its reference has a format that computers show differently',
    ],
    [{ reference: [7, 0, 's'] }, 'damaged'],
    [
      {},
      'A2 of its receiver has a conditional format',
      {
        styles: `<dxfs>${strike}</dxfs>`,
        after:
          '<conditionalFormatting sqref="F9 A1:F1048576"><cfRule type="expression" dxfId="0" priority="1"/></conditionalFormatting>',
      },
    ],
    [
      {},
      'B2 of its amount has a conditional format',
      {
        after: `<extLst><x14:conditionalFormatting><x14:cfRule>${strike}</x14:cfRule><xm:sqref>B2</xm:sqref></x14:conditionalFormatting></extLst>`,
      },
    ],
  ])('%j is refused: %s', async (cells, reason, extras = {}) => {
    expect(await shown(sheetOf(cells, extras))).toContain(reason)
  })
})

describe('a sheet', () => {
  it('of a bank can have 10,000 rows, unused rows, colours and a rounded total', async () => {
    const rows = Array.from({ length: 10_000 }, (_, at) =>
      rowOf({ amount: [1000.1, ACCOUNTING], serial: [at + 1, '00000000'], date: [46_473, 31] }),
    )
    const unused = rowOf({ receiver: '', amount: [0, ACCOUNTING] })
    const total = rowOf({ receiver: '合计', amount: [10_000_999.999_998_1, ACCOUNTING] })
    const { payments, refusals } = await read(
      workbookOf([HEADER, ...rows, unused, total], {
        styles: '<dxfs><dxf><font><b/><strike val="0"/></font></dxf></dxfs>',
        after:
          '<conditionalFormatting sqref="A:F"><cfRule type="expression" dxfId="0" priority="1"/></conditionalFormatting>',
      }),
    )
    expect([refusals, payments.length]).toEqual([[], 10_000])
  })

  it('is not unpacked beyond the limit', async () => {
    const bomb = zipSync({ 'xl/workbook.xml': new Uint8Array(49 * 2 ** 20) }, { level: 1 })
    expect(await shown(bomb)).toContain('48 MiB')
  })
})

describe('a workbook of LibreOffice', () => {
  const workbook = readFileSync(new URL('fixtures/payments.xlsx', import.meta.url))
  const rows = '1250.10 2027-03-01 1; 37.50 货款 2'
  const changed = (
    from: string | RegExp,
    to: string,
    part = 'worksheets/sheet1',
    of: Uint8Array = workbook,
  ) => {
    const [parts, path] = [unzipSync(of), `xl/${part}.xml`]
    return zipSync({ ...parts, [path]: strToU8(strFromU8(parts[path]!).replace(from, to)) })
  }

  it.each([
    ['', ''],
    ['>1250.1<', '>1250.0999999999999<'],
    ['>37.5<', '>37.499999999999993<'],
    ['>1250.1<', '>1.2501000000000001E3<'],
    ['>1250.1<', '>1250.10000000000000001<'],
    [/(<c) r="(?!C7)\w+"/g, '$1'],
    [/(<c|<row) r="(?![AC]7)\w+"/g, '$1'],
    [/(<c) r="[B-D][1-5]"|(<row) r="\d+"/g, '$1$2'],
  ])('has numbers, dates, formulas and a total, with %s as %j', async (from, to) => {
    expect(await shown(changed(from, to), '付款')).toBe(rows)
  })

  it('pays no result of a formula that the file marks as outdated', async () => {
    const marked = (mark: string, of?: Uint8Array) =>
      changed('<calcPr ', `$&${mark} `, 'workbook', of)
    const constants = changed(/<f[ >].*?<\/f>/g, '')
    const range = changed('<v>1250.1<', '<f t="array" ref="A1:F9">X</f>$&', undefined, constants)
    for (const file of [
      marked('fullCalcOnLoad="true"'),
      marked('calcCompleted="0"'),
      changed('</sheetData>', '$&<sheetCalcPr fullCalcOnLoad="1"/>'),
    ])
      expect(await shown(file, '付款')).toContain('marks as outdated')
    const ofRange = await shown(marked('fullCalcOnLoad="1"', range), '付款')
    expect(ofRange.match(/marks as outdated/g)?.length).toBeGreaterThanOrEqual(2)
    expect(await shown(marked('fullCalcOnLoad="1"', constants), '付款')).toBe(rows)
  })

  it('names each cell that a person sees in another way', async () => {
    expect(await shown(workbook)).toContain('--sheet: "付款", "traps"')
    expect((await shown(workbook, 'traps')).split('\n')).toEqual(
      [
        'is hidden',
        'B3 of its amount shows another number',
        'is a date',
        'shows an error',
        'does not stand for cny',
        'changes its number',
        'changes its number',
        'struck through',
        'lost its digits',
        'merged',
      ].map((one) => expect.stringContaining(one)),
    )
  })

  it.each([
    ['<v>37.5</v>', '', 'formula without a stored result'],
    [
      /<c (r="\w+")[^>]*><v>1250.1<\/v><\/c>/,
      '<c $1 t="inlineStr"><is><r><rPr><strike/></rPr><t>9</t></r><r><t>8</t></r></is></c>',
      'partly struck',
    ],
    [/<cols>.*<\/cols>/g, '<cols><col min="3" max="3" hidden="1"/></cols>', 'hidden column'],
    ['</sheetData>', '<row r="999999"><c r="XFD999999"><v>1</v></c></row>$&', 'a sheet can use'],
    [/<\/row>/g, '', 'damaged'],
    ['</sheetData>', '<c r="A99"><v>1</v></c>$&', 'damaged'],
  ])('is refused with %s as %j', async (from, to, reason) => {
    expect(await shown(changed(from, to), '付款')).toContain(reason)
  })
})
