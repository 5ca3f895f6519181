// @module-tag system
import { Buffer } from 'node:buffer'
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { cancelLatest, interruptedAfter, runCommand } from '@bcos-ts/fixtures/service/run-command'
import { expectBalance, HoldingLink, quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { memberPath } from '@bcos-ts/shell/internal'
import { ClassicLevel } from 'classic-level'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ListOptions } from '../src/commands/lists/pay.ts'
import { commands, type MemberContext, type ServiceClient } from '../src/internal.ts'
import { digestOf } from '../src/store/digest.ts'
import { below } from '../src/store/journal.ts'
import { payUnbatchedRow } from './unbatched-rows.ts'

type Options = Partial<ListOptions>
const afterDays = (days: number) => ({ days })
let aheadMs = 0
const NEXT_MONTH = afterDays(30)
let members: Members
let client: ServiceClient
let folder = ''

const open = (): ServiceClient =>
  members.open('bank', {
    parts: { time: { ...quickTime, nowMs: () => systemClock.nowMs() + aheadMs } },
  })

/** With `days`, the clock of the service is ahead during this command. */
async function run(
  name: string,
  content: string | Uint8Array,
  options?: Options,
  { days = 0, ...context }: Partial<MemberContext> & { days?: number } = {},
) {
  aheadMs = days * 86_400_000
  const file = join(folder, name)
  writeFileSync(file, content)
  const all = { file, asset: 'cny', batch: undefined, isAgreed: true, ...options }
  return runCommand((opened) => commands.payList(opened, all), {
    client,
    folder,
    ...context,
  }).finally(() => (aheadMs = 0))
}

/** Leaves a list with only some of its rows paid. */
const cancelledAfter = (rows: number, ...given: Parameters<typeof run>) =>
  interruptedAfter(
    rows,
    given[0],
    () => run(...given),
    () => cancelLatest(client, group),
  )

const balance = async (): Promise<number> =>
  Number((await client.call('listBalances', { group, asset: 'cny' })).items[0]?.amount)

async function pays(amount: number, ...given: Parameters<typeof run>): Promise<void> {
  const before = await balance()
  const result = await run(...given)
  expect(result).toEqual({ exitCode: 0, text: expect.stringMatching(/rows?: \d+ paid/) })
  expect(before - (await balance())).toBe(amount)
}

/** Resolves with the options of the two printed choices. */
async function stops(...given: Parameters<typeof run>): Promise<{ same: Options; anew: Options }> {
  const before = await balance()
  const { exitCode, text } = await run(...given)
  expect(text).toContain('nothing was paid')
  expect([exitCode, await balance()]).toEqual([2, before])
  return {
    same: { continued: /--continue (\w+)/.exec(text)?.[1] },
    anew: { batch: /--batch ([\w-]+)/.exec(text)?.[1] },
  }
}

/** The rows that the command shows before its question, or its refusal. */
async function shown(content: string | Uint8Array, options?: Options): Promise<string> {
  const { text } = await run('shown', content, { ...options, isAgreed: false })
  const rows = Array.from(text.matchAll(/^│ \d+ +│(.*)/gm), ([, row = '']) =>
    row.replaceAll(/[│ ]+/g, ' ').trim(),
  )
  return rows.join('; ') || text
}

beforeAll(async () => {
  members = await startMembers(['bank', 'shop', 'total'])
  client = open()
  ;({ folder } = members.initOf('bank'))
  await write(members.open('shop'), 'openAccount', { name: 'main' })
  await write(client, 'createAsset', { name: 'cny', decimals: 2, isPublic: true })
  await write(client, 'issue', { asset: 'cny', amount: '1000000' })
})
afterAll(() => members.stop())

describe('reading a list', { concurrent: false }, () => {
  it.each<[string, Options?]>([
    ['Name,Recipient type,IBAN,Currency,Amount,Payment reference\nshop,Company,DE02,RMB,1250.50,x'],
    [
      'Beneficiary Name,Sort Code,Account Number,Amount CNY,Value Date,Narrative\nshop,200000,5577,1250.5,20270105,x',
    ],
    [
      'Zahlungen;05.01.2027\nEmpfänger;BIC;Betrag;Währung;Verwendungszweck\nshop;;1.250,50;CNY;x\nSumme;;1.250,50',
    ],
    ['Bénéficiaire;Montant;Libellé\nshop;1 250,50;x\nTotal général;1 250,50'],
    [
      '付款明细表\n编制单位：万达公司,单位：元\n收款户名,收款行,金额（必填，单位：元）,备注,用途\nshop,bank,1250.50,y,x\n合 计,,1250.50\n制表：王,,审核：李',
    ],
    [
      '总笔数：1,总金额：1250.50元\n收款人 Payee,*金额 Amount,币种,附言\nshop,1250.50,人民币,x\n,,人民币',
    ],
    ['日期,总金额,总笔数\n20270105,1250.50,1\n收款人姓名,转账金额（元）,转账备注\nshop,1250.50,x'],
    [
      '序号,收款人,金额,用途\n,shop,1250.50,x\n2,,,\n3,,0.00,\n合计,1笔,1250.50\n合计（大写）：壹仟贰佰伍拾元伍角',
    ],
    [
      'January 2027 payments\nNumber of payments,1\nto,amount,memo\nshop,1250.50,x\nSubtotal,1250.50\nGrand total,"1,250.50"',
    ],
    [
      'Payee,Amount,Paid,Open,Memo\nshop,2000.50,750,1250.50,x',
      { columns: 'receiver=Payee,amount=Open' },
    ],
    ['Kwota;Odbiorca;Tytuł\n1250,50;shop;x', { columns: 'receiver=B,amount=A,reference=C' }],
    ['x;shop;1250,50', { columns: 'receiver=2,amount=3,reference=1' }],
    ['Euro Trading\nto,amount,memo\nshop,1250.50,x', { skippedLines: '1' }],
    [
      'Company code,1000\nto,amount,memo\nshop,1250.50,x\nshop Total,1250.50\nGrand Total,1250.50\nPage 1 of 1',
    ],
    ['收款人,金额,用途,是否加急,行内外标志\nshop,1250.50,x,否,1\nshop 汇总,1250.50\n第1页 共1页'],
    [
      'to,amount,memo,Document Type,Paid Date,Project,Approved by\nshop,1250.50,x,Invoice,,Roof,Ann',
    ],
    ['to,amount,memo,Approved\nshop,1250.50,x,Yes', { columns: 'ignore=Approved' }],
    ['to,Value,memo\nshop,1250.50,x'],
  ])('reads %j', async (content, options) => {
    expect(await shown(content, options)).toBe('shop 1,250.50 cny x')
  })

  it.each<[string, string, Options?]>([
    ['to,amount,memo\nshop,12,000', 'comma has split it'],
    ['to,amount,memo\nshop,12,50', 'comma has split it'],
    ['to,amount,memo\nshop,20,"\nshop,30,"', 'quote that is not closed'],
    ['单位：万元\n收款人,金额\nshop,1', 'counts in "万元"'],
    ['收款人,金额\nshop,1\n注：金额以万元计', 'counts in "'],
    ['收款人,金额,单位：万元\nshop,1', 'counts in "万元"'],
    ['bank,5\nto,amount\nshop,1', 'above the header'],
    ['to,amount,Dr/Cr\nshop,1,DR', 'is not understood'],
    ['to,amount,reference,Remarks\nshop,1,a,sek', 'may name another'],
    ['In Swedish kronor\nto,amount\nshop,1', 'counts in "kronor"'],
    ['Beträge in TEUR\nto;amount\nshop;1', 'counts in "teur"'],
    ['Currency: gold\nto,amount\nshop,1', 'counts in "gold"'],
    ["to,Amount CNY '000\nshop,1", 'counts in', { columns: 'receiver=A,amount=B' }],
    ['to,amount,Whg\nshop,1,USD', 'may name another', { columns: 'receiver=A,amount=B' }],
    ['to,amount,Forward\nshop,1,bank', 'may name another'],
    ['to;Value\nshop;20270105', 'may hold dates'],
    ['to;amount;Open\nshop;1000;300', '"Open" is not understood'],
    ['to;amount;Status\nshop;1000;on hold', '"Status" is not understood'],
    ['Odbiorca;a;b;c;Kwota\nshop;;;;1', 'no header'],
    ['共3笔\n收款人,金额\nshop,1', 'counts 3 payments, but the list has 1'],
    ['to,amount\nshop,1\nshop,2\nSum,4', 'its total is 4, but the rows add up to 3'],
    ['to;amount\nshop;1\nSum for March;4', 'is no member'],
    ['Total for March: 600\nto;amount\nshop;1', 'is not understood'],
    ['to,amount\nshop,1\nTotal,1', 'a total or a payment'],
    ['Payment ID,to,amount\nA1,shop,1\nA1,shop,2', 'the same serial number'],
    ['to;Value\nshop;05012027', 'may hold dates'],
    ['to,amount\nshop,1\nbank: 600', 'is no member'],
    ['to;Value\nshop;46392', 'may hold dates'],
    ['to,amount\nshop,1\nshop Total,2', 'its total is 2'],
    ['to,amount,Art\nshop,1,Gutschrift', 'not owed', { columns: 'receiver=A,amount=B' }],
  ])('refuses %j', async (content, reason, options) => {
    expect(await shown(content, options)).toContain(reason)
  })

  it.each([
    ['Amount paid to date', '300.00'],
    ['Paid on account', '500.00'],
    ['Received to date', '300.00'],
    ['Paid Date', '2027-01-02'],
    ['借贷标志', '贷'],
    ['Document Type', 'Credit Memo'],
    ['Belegart', 'KG'],
    ['S/H', 'S'],
    ['On Hold', 'Yes'],
    ['Payment Block', 'A'],
    ['Approved', 'No'],
    ['Checked', 'No'],
    ['发票类型', '红字发票'],
  ])('stops at the column %s with %s', async (name, cell) => {
    expect(await shown(`to,amount,${name}\nshop,500.00,${cell}`)).toContain(
      `"${name}" is not understood`,
    )
  })
})

describe('a list in several encodings', { concurrent: false }, () => {
  const refusal = (part: string) => ({ exitCode: 2, text: expect.stringContaining(part) })

  it('is paid once', async () => {
    const text = 'to,amount,memo\nshop,61,水费'
    const inGbk = Buffer.from('to,amount,memo\nshop,61,\u00CB\u00AE\u00B7\u00D1', 'latin1')
    expect(await run('water', inGbk)).toEqual(refusal('--encoding gbk'))
    await pays(61, 'water', inGbk, { encoding: 'gbk' })
    for (const form of [text, `\uFEFF${text}`, Buffer.from(`\uFEFF${text}`, 'utf16le')])
      await pays(0, 'water', form)
    expect(await run('water', text, { encoding: 'gbk' })).toEqual(refusal('valid UTF-8'))
  })

  it.each([
    ['euc-kr', 62, 'bcf6b5b5', '수도'],
    ['big5', 63, 'a4f4b64f', '水費'],
  ])('is not paid again in %s after it was read as GBK', async (encoding, amount, hex, memo) => {
    const start = `to,amount,memo\nshop,${amount},`
    const bytes = Buffer.concat([Buffer.from(start), Buffer.from(hex, 'hex')])
    await pays(amount, encoding, bytes, { encoding: 'gbk' })
    await stops(encoding, bytes, { encoding }, NEXT_MONTH)
    await stops(`${encoding} saved as UTF-8`, start + memo, {}, NEXT_MONTH)
    await pays(amount, `${encoding} next`, `${start}${memo}${memo}`, {}, NEXT_MONTH)
  })

  const korean = { wrong: 'gbk', encoding: 'euc-kr', hex: 'bcf6b5b5', word: '수도', days: 0 }
  it.each([
    {
      amount: 461,
      header: 'asset,memo',
      cells: 'cny,@',
      wrong: 'utf-8',
      encoding: 'gbk',
      hex: 'c2a5',
      word: '楼',
      days: 0,
    },
    { amount: 462, header: 'memo', cells: '@', ...korean },
    { amount: 463, header: 'memo', cells: '@', ...korean, days: 30 },
    { amount: 464, header: 'memo,department', cells: 'rent,@', ...korean },
    { amount: 465, header: 'memo,serial', cells: '@,@', ...korean },
  ])(
    'pays the rest as its message says, $days days after $header in $encoding was read as $wrong',
    async ({ amount, header, cells, wrong, encoding, hex, word, days }) => {
      const fileOf = (...numbers: readonly number[]) => {
        const raw = Buffer.from(hex, 'hex').toString('latin1')
        const rows = numbers.map((n) => `shop,${amount},${cells.replaceAll('@', `${n}${raw}`)}`)
        return Buffer.from([`to,amount,${header}`, ...rows].join('\n'), 'latin1')
      }
      const [name, file, later] = [`garbled ${amount}`, fileOf(3, 4, 5), afterDays(days)]
      await cancelledAfter(1, name, file, { encoding: wrong })
      const { text } = await run(name, file, { encoding }, later)
      expect(text).toContain('Line 2 differs only in its encoding from')
      const { same } = await stops(name, file, { encoding }, later)
      await pays(2 * amount, name, file, { encoding, ...same }, later)
      await pays(0, name, file, { encoding, ...same }, later)
      const batches = (await client.call('listBatches', { group })).items
      const { id } = batches.find(({ list }) => list === same.continued)!
      const { items } = await client.call('listBatchRows', { group, id })
      expect(items.map(({ reference }) => reference)).toEqual(
        [3, 4, 5].map((n) => (cells.startsWith('rent') ? 'rent' : `${n}${word}`)),
      )
      await pays(amount, name, fileOf(3, 4, 5, 6), { encoding, ...same }, later)
    },
  )
})

describe('the identity of a list', { concurrent: false }, () => {
  const [january, february] = ['shop,500,,rent\nshop,83,,a', 'shop,500,,rent\nshop,94,,b']

  it('pays the rent of each month once, also after the loss of the journal', async () => {
    await pays(583, 'january', january)
    const { same, anew } = await stops('february', february)
    await pays(594, 'february', february, anew)
    await client.gateway.close()
    rmSync(memberPath(folder, 'journal'), { recursive: true })
    client = open()
    await stops('february', february, same)
    for (const options of [anew, {}]) await pays(0, 'february', february, options)
    await pays(0, 'january', january)
    await stops('february', february, {}, NEXT_MONTH)
    await pays(594, 'march', february, (await stops('march', february)).anew)
    await pays(0, 'february', february)
  })

  it('refuses a single payment under the key that a paid row has without its serial number', async () => {
    const { token: asset = '' } = await client.call('getAsset', { group, asset: 'cny' })
    await pays(11, 'serial', 'Payment ID,to,amount\nZ1,shop,11', { batch: 'z' })
    const [key, before] = [
      `list-${digestOf(['z', 'shop', '1100', asset, '', undefined])}-1`,
      await balance(),
    ]
    await expect(write(client, 'pay', { to: 'shop', amount: '11', asset }, key)).rejects.toThrow(
      'belong to the rows of payment lists',
    )
    expect(await balance()).toBe(before)
  })

  it('continues an interrupted list, also after a weekend, and not under a new name', async () => {
    const [list, before] = ['shop,1,,fee\n'.repeat(5), await balance()]
    await cancelledAfter(3, 'fees', list)
    expect(await run('fees', list, { batch: 'again' })).toMatchObject({ exitCode: 2 })
    for (const given of [
      ['fees', list, { batch: 'again' }, afterDays(0.7)],
      ['fees', list, { batch: 'again' }, NEXT_MONTH],
      ['fees', list.replace(/1,,fee\n$/, '2,,fee'), { batch: 'again' }],
      ['fees (1)', list.replaceAll('fee', 'fee Feb')],
      ['charges', list.replaceAll('fee', 'fee Feb')],
    ] satisfies Parameters<typeof run>[])
      expect((await run(given[0], given[1], given[2], given[3])).text).toMatch(/--continue \w+/)
    expect(await run('fees', list, {}, NEXT_MONTH)).toMatchObject({ exitCode: 2 })
    expect(await run('fees', list, {}, afterDays(3))).toMatchObject({ exitCode: 0 })
    expect(before - (await balance())).toBe(5)
  })

  it.each([
    { added: 5, funding: 'is checked again', result: '2 paid, 2 cancelled', left: '8' },
    { added: 4, funding: 'suffices', result: '4 paid.', left: '0' },
  ])('finishes begun rows before it checks the balance for two of $added', async (one) => {
    const asset = `scarce${one.added}`
    const link = new HoldingLink(members.nodeUrl)
    const payer = members.open('total', { parts: { transport: link, time: quickTime } })
    await write(payer, 'createAsset', { name: asset, decimals: 0, isPublic: true })
    await write(payer, 'issue', { asset, amount: '11' })
    const begun = `shop,1,,${asset}\nshop,2,,${asset}\n`
    const options = { asset, batch: asset }
    link.isHolding = true
    await run(asset, begun, options, { client: payer, waitSeconds: 0 })
    await until('both rows have begun', () => link.held.length >= 2)
    const call = payer.call.bind(payer)
    // The begun rows take effect just after the batch is stored.
    payer.call = (name, ...rest) =>
      call(name, ...rest).finally(() => (link.isHolding &&= name !== 'payList'))
    const all = begun + `shop,${one.added},,added\n`.repeat(2)
    const { text } = await run(asset, all, options, { client: payer })
    expect(text).toContain(one.funding)
    expect(text).toContain(one.result)
    await expectBalance(payer, asset, one.left)
    await payer.gateway.close()
  })

  it('does not repeat a row that a spreadsheet has rewritten, with one choice or both', async () => {
    await pays(51, 'saved', 'shop,51,,2027-03')
    const saved = 'shop,51,,Mar-27\nshop,6,,c'
    const { same, anew } = await stops('copy', saved)
    await pays(6, 'copy', saved, same)
    await stops('copy', saved, anew)
    await pays(51, 'saved', 'shop,51,,2027-04', {}, NEXT_MONTH)
  })

  it('knows a row by its serial number', async () => {
    const header = '业务参考号,收款人,金额\n'
    await pays(20, 'week', `${header}A1,shop,20`)
    await pays(20, 'week', `${header}A2,shop,20`, {}, afterDays(7))
    const { same } = await stops('week', `${header}A2,shop,25`)
    expect(await run('week', `${header}A2,shop,25`, same)).toEqual({
      exitCode: 2,
      text: expect.stringContaining('the file lacks: 20.00 cny'),
    })
    await stops('other', `${header}A2,shop,25`, { batch: 'other' })
    const joined = `${header}A1,shop,20\nA2,shop,20\nA3,shop,20`
    await stops('joined', joined, { batch: 'joined' })
    await pays(20, 'joined', joined, (await stops('joined', joined)).same)
  })

  it('does not repeat the rows of an interrupted list that is exported with new serial numbers', async () => {
    const exported = (prefix: string, memo = 'wage') =>
      `Payment ID,to,amount,memo\n${Array.from({ length: 5 }, (_, at) => `${prefix}${at},shop,3,${memo}\n`).join('')}`
    const before = await balance()
    await cancelledAfter(4, 'export-1', exported('C'))
    const choices = new Set<string | undefined>()
    for (const given of [
      ['export-2', exported('D')],
      ['export-2', exported('D', 'wage D')],
      ['export-2', exported('D'), {}, NEXT_MONTH],
      ['export-2', exported('D'), { batch: 'wages' }, NEXT_MONTH],
    ] satisfies Parameters<typeof run>[]) {
      const { text } = await run(given[0], given[1], given[2], given[3])
      expect(text).toMatch(/--continue \w+.*--batch /s)
      choices.add(/--continue (\w+)/.exec(text)?.[1])
    }
    const onlyUnpaid = 'Payment ID,to,amount,memo\nC4,shop,3,wage'
    for (const continued of choices) {
      expect((await run('rest', onlyUnpaid, { continued })).text).toContain('nothing was paid')
      expect(await run('export-2', exported('D'), { continued })).toMatchObject({ exitCode: 0 })
    }
    expect(before - (await balance())).toBe(15)
    await pays(0, 'export-2', exported('D'))
    await stops('export-3', exported('E'))
  })

  it('pays a new serial number without a question if the file is no repetition', async () => {
    const header = 'Payment ID,to,amount\n'
    await pays(43, 'morning', `${header}F1,shop,21\nF2,shop,22`)
    await pays(21, 'morning', `${header}F1,shop,21\nF2,shop,22\nF3,shop,21`)
    await pays(68, 'noon', `${header}G1,shop,21\nG2,shop,23\nG3,shop,24`)
    await pays(44, 'evening', `${header}H1,shop,21\nH2,shop,23`, { batch: 'evening' })
  })

  it.each([
    ['an amount is corrected', '900011,shop,81,K1\n900012,shop,83,K2'],
    ['a paid row gives way to another debt', '900011,shop,81,K1\n900012,shop,82,K3'],
  ])('stops at a renumbered list when %s', async (name, rows) => {
    const header = 'Payment ID,to,amount,memo\n'
    await run('original', `${header}900001,shop,81,K1\n900002,shop,82,K2`, { batch: 'k' })
    const [{ same }, before] = [await stops(name, header + rows), await balance()]
    expect(await run(name, header + rows, same)).toEqual({
      exitCode: 2,
      text: expect.stringContaining('may be a changed form'),
    })
    expect(await balance()).toBe(before)
  })

  it('offers the list that has most rows of a renumbered file, and stops again if it joins two', async () => {
    const header = 'Payment ID,to,amount\n'
    await pays(183, 'both', `${header}L1,shop,91\nL2,shop,92`, { batch: 'l' })
    await pays(184, 'later', `${header}M1,shop,91\nM2,shop,93`, { batch: 'm' })
    for (const rows of ['N1,shop,91\nN2,shop,92', 'N2,shop,92'])
      await pays(0, 'again', header + rows, (await stops('again', header + rows)).same)
    const joined = `${header}P1,shop,91\nP2,shop,92\nP3,shop,93`
    await stops('union', joined, (await stops('union', joined)).same)
  })

  it('stops when an export has shifted its serial numbers', async () => {
    const header = 'Payment ID,to,amount\n'
    await pays(171, 'shift', `${header}800001,shop,85\n800002,shop,86`)
    const shifted = `${header}800001,shop,84\n800002,shop,85\n800003,shop,86`
    const { same } = await stops('shift', shifted)
    await stops('shift', shifted, same)
    await pays(84, 'shift', shifted, { ...same, columns: 'ignore=A' })
  })

  it('lets rows be numbered again, but asks about another date', async () => {
    const header = 'No.,to,amount,Date\n'
    await pays(31, 'counted', `${header}1,shop,31,2027-01-05`)
    await pays(32, 'counted', `${header}1,shop,32,2027-01-05\n2,shop,31,2027-01-05`)
    await stops('counted', `${header}1,shop,32,2027-01-12\n2,shop,31,2027-01-12`)
  })

  it('takes several files in one batch, and asks when one lacks a paid row', async () => {
    await pays(41, 'wages', 'shop,41', { batch: 'may' })
    await pays(42, 'goods', 'shop,42', { batch: 'may' })
    await pays(0, 'wages', 'shop,41', { batch: 'may' }, NEXT_MONTH)
    await stops('goods', 'shop,43', { batch: 'may' })
  })

  it('asks about an added row that another list has paid', async () => {
    await pays(71, 'first', 'shop,71,,INV1', { batch: 'w1' })
    await pays(72, 'second', 'shop,72,,INV2')
    const longer = 'shop,72,,INV2\nshop,71,,INV1'
    await pays(71, 'second', longer, (await stops('second', longer)).same)
  })

  it.each(['PO Number', 'Document No', 'ID', 'Belegnummer', '单据编号', '备注'])(
    'does not skip a row with another %s',
    async (name) => {
      const list = (number: number) => `${name},to,amount,用途\n${number},shop,73.00,${name}`
      await pays(73, name, list(4_500_001))
      await stops(name, list(4_500_002))
    },
  )

  it('asks about an equal row in another file of a batch, but not in the next batch', async () => {
    await pays(74, 'north', 'shop,74,,rent', { batch: 'feb' })
    const south = 'shop,74,,rent\nshop,75'
    await pays(149, 'south', south, (await stops('south', south, { batch: 'feb' })).anew)
    await pays(149, 'south', south, { batch: 'mar', repeatsRows: true }, NEXT_MONTH)
  })

  it('pays a finished list again under a new name only with --repeat-rows, and then once', async () => {
    const rents = 'shop,76,,hall\nshop,77,,yard'
    await pays(153, 'rents', rents, { batch: 'april' })
    await stops('rents', rents, { batch: 'April rents' }, NEXT_MONTH)
    await stops('rents', `${rents}\nshop,78,,shed`, { batch: 'april-corrected' })
    const next = { batch: 'may rents', repeatsRows: true }
    await pays(153, 'rents', rents, next, NEXT_MONTH)
    await pays(0, 'rents', rents, next, NEXT_MONTH)
    const { text } = await run('rents', rents, { repeatsRows: true }).catch((error) => ({
      text: String(error),
    }))
    expect(text).toContain('it needs the name of the new list')
  })

  it('does not repeat what 0.2.0 has paid, which read fewer columns and kept no index', async () => {
    await client.gateway.close()
    client = open()
    const { token: asset = '' } = await client.call('getAsset', { group, asset: 'cny' })
    for (const [batch, amount] of [
      ['', '61'],
      ['old', '62'],
    ] as const) {
      const key = `list-${digestOf([batch, 'shop', `${amount}00`, asset, '', undefined])}-1`
      await payUnbatchedRow(client, { to: 'shop', amount, asset }, key)
      expect(await write(client, 'pay', { to: 'shop', amount, asset }, key)).toMatchObject({
        state: 'succeeded',
      })
    }
    await client.gateway.close()
    const journal = new ClassicLevel(memberPath(folder, 'journal'))
    for (const part of ['hint', 'paid', 'row']) await journal.clear(below(`listed/1/${part}/`))
    await journal.del('format')
    await journal.close()
    client = open()
    const begun = '流水号,收款人,金额,转账备注\nB1,shop,61,货款\nB2,shop,61,运费'
    const { same } = await stops('begun', begun)
    await pays(61, 'begun', begun, same)
    await pays(0, 'begun', begun, same)
    await stops('misread', 'Payee;Value;Amount CNY\nshop;62;64', {
      batch: 'old',
      columns: 'receiver=A,amount=C',
    })
    await stops('misread', '收款户名,收款行,金额\nbank,shop,62', { batch: 'old' })
    await write(client, 'createAsset', { name: 'jpy', decimals: 0, isPublic: true })
    await write(client, 'issue', { asset: 'jpy', amount: '100' })
    await stops('misread', 'Payee,Amount,Währung\nshop,62,jpy', { batch: 'old' })
    await stops('named', 'shop,62\nshop,63')
    await pays(63, 'named', 'shop,62\nshop,63', { batch: 'old' })
  })
})
