// @module-tag system
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { cancelLatest, interruptedAfter, runCommand } from '@bcos-ts/fixtures/service/run-command'
import { quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { memberPath } from '@bcos-ts/shell/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ListOptions } from '../src/commands/lists/pay.ts'
import { commands, type ServiceClient } from '../src/internal.ts'
import { type TestCell, workbookOf } from './workbooks.ts'

let members: Members
let client: ServiceClient

function run(name: string, content: string | Uint8Array, options?: Partial<ListOptions>) {
  const { folder } = members.initOf('bank')
  const file = join(folder, name)
  writeFileSync(file, content)
  const all = { file, asset: 'cny', batch: undefined, isAgreed: true, ...options }
  return runCommand((context) => commands.payList(context, all), { client, folder })
}

const balance = async (): Promise<number> =>
  Number((await client.call('listBalances', { group, asset: 'cny' })).items[0]?.amount)

beforeAll(async () => {
  members = await startMembers(['bank', 'shop'])
  client = members.open('bank', { parts: { time: quickTime } })
  await write(members.open('shop'), 'openAccount', { name: 'main' })
  await write(client, 'createAsset', { name: 'cny', decimals: 0, isPublic: true })
  await write(client, 'issue', { asset: 'cny', amount: '1000000' })
})
afterAll(() => members.stop())

/** Pays only the first rows of a list. */
const cancelledAfter = (rows: number, ...given: Parameters<typeof run>) =>
  interruptedAfter(
    rows,
    given[0],
    () => run(...given),
    () => cancelLatest(client, group),
  )

describe('a changed file that continues its list', { concurrent: false }, () => {
  let count = 0
  /** Pays the first edition, and resolves with a function that continues the list. `@` stands for digits that no other list has. */
  async function begin(first: string, paidRows = Infinity) {
    const digits = String(20 + count++)
    const batch = `changed${digits}`
    await cancelledAfter(paidRows, batch, first.replaceAll('@', digits), { batch })
    const [latest] = (await client.call('listBatches', { group })).items
    return async (content: string) => {
      const before = await balance()
      const { exitCode, text } = await run(batch, content.replaceAll('@', digits), {
        batch,
        continued: latest?.list,
      })
      const doubtful = Array.from(text.matchAll(/^Line (\d) may be/gm), ([, line]) => line)
      return {
        exitCode,
        doubtful: doubtful.join(),
        paid: String(before - (await balance())).replace(digits, '@'),
      }
    }
  }
  const header = 'Payment ID,to,amount,memo\n'
  const orders = 'to,amount,memo,PO Number,Value Date\n'

  it.each([
    ['another invoice', 'shop,@0,,invoice A', 'shop,@0,,invoice B', '1'],
    ['a longer number', 'shop,@0,,999', 'shop,@0,,1000', '1'],
    ['the next month', 'shop,@0,,2027-03', 'shop,@0,,Apr-27', '1'],
    ['two references', 'shop,@0,,invoce A', 'shop,@0,,invoice B\nshop,@0,,invoice A', '1,2'],
    ['an amount and a number', 'shop,@0,,99', 'shop,@0,,100\nshop,@1,,99', '1,2'],
    ['another day', 'shop,@0,,2027/1/12', 'shop,@0,,2027/12/1', '1'],
    ['an amount with a rewritten date', 'shop,@0,,2027-03', 'shop,@1,,Mar-27', '1'],
    ['an amount in a shorter file', 'shop,@0\nshop,@1,,X', 'shop,@5', '1'],
    ['the only amount', 'shop,@0', 'shop,@1', '1'],
    ['a reused serial number', `${header}R1,shop,@0,a`, `${header}R1,shop,@0,b`, '2'],
    ['a shifted correction', `${header}S1,shop,@0,a`, `${header}S1,shop,@1,b\nS2,shop,@2,a`, '2,3'],
    ['another order', `${orders}shop,@0,goods,PO-1,`, `${orders}shop,@0,goods,PO-2,`, '2'],
    ['two amounts', 'shop,@0\nshop,@1', 'shop,@0\nshop,@9\nshop,@2', '2,3'],
    [
      'one new serial number',
      `${header}P1,shop,@0,a\nP2,shop,@1,b`,
      `${header}P1,shop,@0,a\nQ2,shop,@1,b`,
      '3',
    ],
  ])('does not guess about %s in the place of a paid row', async (_, first, second, doubtful) => {
    expect(await (await begin(first))(second)).toEqual({ exitCode: 2, doubtful, paid: '0' })
  })

  it('pays the other rows of a receiver when its paid row is back', async () => {
    const next = await begin('shop,@0,,C')
    const others = 'shop,@0,,D\nshop,@1,,E'
    expect(await next(others)).toEqual({ exitCode: 2, doubtful: '1,2', paid: '0' })
    expect(await next(`${others}\nshop,@0,,C`)).toMatchObject({ exitCode: 0, doubtful: '' })
  })

  it.each([
    ['2027-03', 'Mär 27'],
    ['2027-01', '01/01/2027'],
    ['2027-03-05', '2027年3月5日'],
    ['2027/03/05', '2027/3/5'],
    ['1-2', '2-Jan'],
    ['2027.10', '2027.1'],
  ])('knows %s as %s beside another month', async (typed, saved) => {
    const next = await begin(`shop,@0,,${typed}`)
    const result = await next(`shop,@0,,Dec-26\nshop,@0,,${saved}`)
    expect(result).toEqual({ exitCode: 0, doubtful: '', paid: '@0' })
    const [latest] = (await client.call('listOperations', { group })).items
    expect(latest?.terms.reference).toBe('Dec-26')
  })

  it('tells orders apart when their dates have changed', async () => {
    const next = await begin(`${orders}shop,@0,goods,PO-1,2027-01-05`)
    const later = `${orders}shop,@0,goods,PO-2,2027-01-06\nshop,@0,goods,PO-1,2027-01-06`
    expect(await next(later)).toEqual({ exitCode: 0, doubtful: '', paid: '@0' })
    expect(await next(later)).toEqual({ exitCode: 0, doubtful: '', paid: '0' })
  })

  it('pays the rest of a list without its paid rows, unless they have its receiver', async () => {
    const next = await begin('bank,@0,,D\nshop,@1,,E', 1)
    expect(await next('shop,@1,,E')).toEqual({ exitCode: 0, doubtful: '', paid: '@1' })
    const same = await begin('shop,@0,,D\nshop,@1,,E', 1)
    expect(await same('shop,@1,,E')).toEqual({ exitCode: 2, doubtful: '1', paid: '0' })
  })

  it('does not guess whether an equal row is the paid one', async () => {
    const all = 'shop,@0,,F\nshop,@0,,F'
    const twins = await begin(all, 1)
    expect(await twins('shop,@0,,F\nshop,@1,,G')).toEqual({ exitCode: 2, doubtful: '1', paid: '0' })
    expect(await twins(all)).toEqual({ exitCode: 0, doubtful: '', paid: '@0' })
  })

  it('does not guess about an equal row if new rows replace the paid ones', async () => {
    const next = await begin('bank,@1,,H\nshop,@0,,I\nshop,@0,,I', 2)
    const result = await next('shop,@0,,I\nshop,@2,,J\nshop,@3,,K')
    expect(result).toEqual({ exitCode: 2, doubtful: '1', paid: '0' })
  })

  it('does not take the next month for a paid one with a new date', async () => {
    const head = 'to,amount,memo,Month\n'
    const next = await begin(`${head}shop,@0,rent,2027-01\nshop,@0,rent,2027-02`, 1)
    const result = await next(`${head}shop,@0,rent,2027-02\nshop,@1,fee,2027-02`)
    expect(result).toEqual({ exitCode: 2, doubtful: '2', paid: '0' })
  })

  it.each([
    ['Month', '2027-01', '2027-02'],
    ['Invoice No', '20270101', '20270102'],
    ['Invoice No', 'INV-1', ''],
  ])(
    'does not take the removed row with the %s %s for that with "%s"',
    async (name, paid, open) => {
      const [head, row] = [`to,amount,memo,${name}\n`, `shop,@0,rent,${open}`]
      const next = await begin(`${head}shop,@0,rent,${paid}\n${row}`, 1)
      expect(await next(head + row)).toEqual({ exitCode: 2, doubtful: '2', paid: '0' })
    },
  )

  it('does not take the rest of a list with new rows for a renumbered one', async () => {
    const next = await begin(`${header}W1,bank,@1,H\nW2,shop,@0,I\nW3,shop,@0,I`, 2)
    const rest = `${header}W3,shop,@0,I\nW4,shop,@2,J\nW5,shop,@3,K`
    expect(await next(rest)).toEqual({ exitCode: 2, doubtful: '2', paid: '0' })
  })

  it('tells the day from the month after a year', async () => {
    const next = await begin('shop,@0,,2027-03-04')
    expect(await next('shop,@0,,2027/4/3\nshop,@0,,2027/3/4')).toMatchObject({ exitCode: 0 })
    const [latest] = (await client.call('listOperations', { group })).items
    expect(latest?.terms.reference).toBe('2027/4/3')
  })

  it('stops at a row that another list has paid meanwhile, also after a correction', async () => {
    const list = 'shop,931,,A\nshop,932,,2027-03\nshop,933,,C'
    await cancelledAfter(1, 's', list, { batch: 's' })
    await run('urgent', 'shop,932,,Mar-27', { batch: 'urgent' })
    const stop = { exitCode: 2, text: expect.stringContaining('Line 2 equals') }
    for (const content of [list, list.replace('933', '934')])
      expect(await run('s', content, { batch: 's' })).toEqual(stop)
  })

  it('does not guess about a replaced row, also after the loss of the journal', async () => {
    const twins = await begin('shop,@0,,L\nshop,@0,,L', 1)
    const order = await begin(`${orders}shop,@0,goods,PO-1,`)
    await client.gateway.close()
    rmSync(memberPath(members.initOf('bank').folder, 'journal'), { recursive: true })
    client = members.open('bank', { parts: { time: quickTime } })
    expect(await twins('shop,@0,,L\nshop,@1,,M')).toEqual({ exitCode: 2, doubtful: '1', paid: '0' })
    expect(await order(`${orders}shop,@0,goods,PO-2,`)).toEqual({
      exitCode: 2,
      doubtful: '2',
      paid: '0',
    })
  })

  it('asks whether a wholly different row stands for a missing payment', async () => {
    await run('t', 'shop,941,,N', { batch: 't' })
    expect(await run('t', 'shop,942,,O', { batch: 't' })).toEqual({
      exitCode: 2,
      text: expect.stringMatching(/lacks 941 cny.*--continue/s),
    })
  })

  it('needs a confirmation for each row that another list has paid', async () => {
    await run('q', 'shop,911,,Q1', { batch: 'q' })
    await run('r', 'shop,912,,Q2\nshop,913,,Q3', { batch: 'r' })
    const pay = async (content: string, continued?: string) => {
      const { exitCode, text } = await run('q', content, { batch: 'q', continued })
      return { exitCode, text, offer: /--continue (\w+)/.exec(text)?.[1] }
    }
    const stop = { exitCode: 2, text: expect.stringContaining('in the list "r"') }
    const plain = await pay('shop,914,,Q4')
    const confirmed = await pay('shop,911,,Q1\nshop,912,,Q2')
    expect(confirmed).toMatchObject(stop)
    expect(await pay('shop,911,,Q1\nshop,912,,Q2', plain.offer)).toMatchObject(stop)
    expect(await pay('shop,911,,Q1\nshop,912,,Q2\nshop,913,,Q3', confirmed.offer)).toMatchObject(
      stop,
    )
    expect(await pay('shop,911,,Q1\nshop,912,,Q2', confirmed.offer)).toMatchObject({ exitCode: 0 })
  })

  it('asks about new serial numbers with rewritten dates', async () => {
    await run('export-1', `${header}T1,shop,921,2027-08`)
    expect(await run('export-2', `${header}T2,shop,921,Aug-27`)).toMatchObject({ exitCode: 2 })
    expect(await run('export-3', `${header}T3,shop,921,Sep-27`)).toMatchObject({ exitCode: 0 })
  })

  it('takes no payment of another file in its batch for a corrected amount', async () => {
    await run('wages', 'shop,901', { batch: 'p' })
    await run('goods', 'shop,902', { batch: 'p' })
    const { text } = await run('goods', 'shop,902\nshop,903', { batch: 'p' })
    expect(text).toContain('2 rows: 1 paid, 1 paid before.')
  })
})

const HARMLESS_EDITS = ['sort', 'add', 'new serials', 'rewrite months', 'new dates']
const EDITS = [...HARMLESS_EDITS, 'count again', 'correct', 'remove']
const LAYOUTS = ['invoice', 'month', 'order'].flatMap((name) =>
  ['no', 'short', 'lasting'].map((serials) => ({ name, serials })),
)
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul']
/** The debts have the numbers 0 to 6. Those below this one are paid. */
const PAID = 4

/** Also gives the debt of each row. */
function editedFile(layout: number, edits: readonly string[]) {
  const [{ name, serials }, has] = [LAYOUTS[layout]!, (edit: string) => edits.includes(edit)]
  const debts = [...(has('add') ? [6] : []), ...(has('remove') ? [] : [0]), 1, 2, 3, 4, 5]
  if (has('sort')) debts.reverse()
  const amounts = [1, 1, has('correct') ? 4 : 2, 3, 1, 4, 1]
  const rows = debts.map((debt, at) => {
    const number = 1 + (has('count again') ? at : debt)
    const month = has('rewrite months') ? `${MONTHS[debt]}-27` : `2027-0${debt + 1}`
    return [
      { short: number, lasting: `${has('new serials') ? 'V' : 'U'}${layout}${number}` }[serials] ??
        [],
      `shop,10${layout}${amounts[debt]}`,
      { invoice: `INV-${debt},`, month: `${month},`, order: `goods,PO-${debt}` }[name],
      has('new dates') ? '2027-01-06' : '2027-01-05',
    ]
      .flat()
      .join()
  })
  const header = `${serials === 'no' ? '' : 'serial,'}to,amount,memo,PO Number,Value Date`
  return { debts, content: [header, ...rows].join('\n') }
}

describe('an interrupted list after any combination of edits', { concurrent: false }, () => {
  it.each(LAYOUTS)('confuses no $name in a file with $serials serial numbers', async (one) => {
    const layout = LAYOUTS.indexOf(one)
    const batch = `edited${layout}`
    await cancelledAfter(PAID, batch, editedFile(layout, []).content, { batch })
    const [latest] = (await client.call('listOperations', { group })).items
    const options = { continued: latest?.terms.list?.id, isAgreed: false }
    const seen = new Set<string>()
    for (let bits = 0; bits < 2 ** EDITS.length; bits++) {
      const edits = EDITS.filter((_, at) => (bits >> at) % 2 === 1)
      const { debts, content } = editedFile(layout, edits)
      if (seen.has(content)) continue
      seen.add(content)
      const { text } = await run(batch, content, options)
      const debtsIn = (pattern: RegExp) =>
        Array.from(text.matchAll(pattern), ([, line]) => debts[Number(line) - 2]!)
      const [due, paid] = [debtsIn(/^│ (\d)/gm), debtsIn(/Line (\d).*was paid on/g)]
      const isHarmless = edits.every((edit) => HARMLESS_EDITS.includes(edit))
      expect(
        {
          repeated: due.filter((debt) => debt < PAID),
          skipped: paid.filter((debt) => debt >= PAID),
          isRefused: isHarmless && due.length + paid.length < debts.length,
        },
        `${edits.join()}\n${text}`,
      ).toEqual({ repeated: [], skipped: [], isRefused: false })
    }
  })
})

describe('a workbook whose rows were paid with their stored values', { concurrent: false }, () => {
  let lists = 0
  const numbered =
    (start: number, format: string) =>
    (at: number): TestCell => [start + at, format]
  // Earlier releases read such a workbook like the CSV file that this test pays first.
  it.each<[string, (at: number) => string, (at: number) => TestCell, string?]>([
    ['reference', (at) => `41${at}`, numbered(410, '"INV-2027-"0000')],
    ['reference', (at) => `2027-03-2${at}`, numbered(46_466, 'dddd d mmmm')],
    ['reference', (at) => `2023-01-2${at}`, numbered(44_946, 'yyyy-mm-dd'), 'date1904="true"'],
    ['reference', () => '', (at) => `<![CDATA[R&D-${at}]]>`],
    ['serial', (at) => `123456${at}`, numbered(1_234_560, '"PAY-"0')],
    ['invoice', (at) => `8081${at}`, numbered(80_810, '"INV-"0')],
    ['period', (at) => `2027-03-2${at}`, numbered(46_466, 'd-mmm-yy')],
  ])(
    'stops, and continues without paying again: %s %#',
    async (column, stored, cell, settings = '') => {
      const amount = 7000 + 10 * lists++
      const header = ['receiver', 'amount', column]
      const paid = [header, ...[1, 2].map((at) => ['shop', amount + at, stored(at)])]
      expect((await run(`stored${amount}`, paid.join('\n'))).exitCode).toBe(0)
      const [latest] = (await client.call('listBatches', { group })).items
      const rows = [1, 2, 3].map((at) => ['shop', amount + at, cell(at)])
      const file = workbookOf([header, ...rows], { settings })
      const before = await balance()
      for (const [name, batch] of [
        [`stored${amount}`],
        [`other${amount}`],
        ['named', `b${amount}`],
      ])
        expect(await run(name!, file, { batch })).toEqual({
          exitCode: 2,
          text: expect.stringContaining('nothing was paid'),
        })
      expect((await run(`stored${amount}`, file, { continued: latest?.list })).exitCode).toBe(0)
      expect(before - (await balance())).toBe(amount + 3)
    },
  )
})
