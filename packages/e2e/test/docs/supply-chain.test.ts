// @module-tag long
/** The guide and the example, on one alliance. `BCOS_TS_SCREENSHOTS=FOLDER` also writes the pictures of the guide. */
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client, Documents, httpTransport } from '@bcos-ts/sdk'
import { reservePorts } from '@bcos-ts/testing/servers'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { until } from '../../../common/test/until.ts'
import { errorsOf, openBrowser, whyNoBrowser } from '../../../web/test/browser.ts'
import { blocksOf, isLeftOut, ROOT } from './blocks.ts'
import { filesIn, packetsOf, placesWith } from './leaks.ts'
import { SUPPLY_CHAIN } from './pages.ts'
import { Reader } from './reader.ts'

const EXAMPLE = join(ROOT, 'examples/13-supply-chain-finance')
/** In the order of their ports. */
const NAMES = ['bank-a', 'bank-b', 'supplier', 'buyer', 'regulator']
const [PUBLIC_DEPOSIT, PRICE] = [9_000_000_000n, 4_731_864_257n]
const INVOICE = ['battery packs', 'invoice-7731', 4_830_000_000n]

const reason = whyNoBrowser()
const pictures = process.env['BCOS_TS_SCREENSHOTS']

describe('supply-chain finance', () => {
  const blocks = blocksOf(SUPPLY_CHAIN)
  const [web = '', stop = ''] = blocks.filter(isLeftOut).map(({ code }) => code.trim())
  let reader: Reader
  let firstPort = 0

  const pathOf = (name: string): string => join(reader.shell.root, name)
  const clientOf = (name: string, tokenOwner = name): Client => {
    const url = `http://127.0.0.1:${firstPort + 4 * NAMES.indexOf(name) + 2}`
    const token = readFileSync(pathOf(`${tokenOwner}/node0/local.token`), 'utf8').trim()
    return new Client({ transport: httpTransport({ url, token }), groupId: 2 })
  }

  /** A person needs longer to change terminals than blocks and documents need to arrive. */
  async function haveAllArrived(): Promise<boolean> {
    const heights = await Promise.all(NAMES.map((name) => clientOf(name).getBlockNumber()))
    const documents = new Documents({ client: clientOf('bank-a') })
    return (
      new Set(heights).size === 1 &&
      (await documents.rules()).regulators !== undefined &&
      (await documents.list()).every(({ recipients }) =>
        recipients.every(({ status }) => status === 'received'),
      )
    )
  }

  /** The blocks, receipts and audit lists of bank-b's node. Every node must refuse it the invoices. */
  async function answersToRival(): Promise<Map<string, Buffer>> {
    const client = clientOf('bank-b')
    const answers = new Map<string, Buffer>()
    const keep = (name: string, answer: unknown): void =>
      void answers.set(name, Buffer.from(JSON.stringify(answer)))
    for (let number = await client.getBlockNumber(); number > 0; number--) {
      keep(`block ${number}`, await client.request('getBlockByNumber', String(number), true))
      keep(
        `receipts ${number}`,
        await client.request(
          'getBatchReceiptsByBlockNumberAndRange',
          String(number),
          '0',
          '-1',
          false,
        ),
      )
    }
    for (const { id } of await new Documents({ client }).list())
      for (const name of NAMES)
        await expect(clientOf(name, 'bank-b').request('getDocumentPiece', id, 1)).rejects.toThrow(
          /no party|token/,
        )
    for (const list of ['payments', 'documents'])
      keep(list, await reader.type(`bcos-ts index ${list} bank-b`))
    return answers
  }

  beforeAll(async () => {
    reader = await Reader.open()
    firstPort = await reservePorts(4 * NAMES.length)
    const recorder = join(import.meta.dirname, 'record-tls.cjs')
    await reader.type(
      `mkdir .packets && export BCOS_TS_TLS_RECORDS="$PWD/.packets" NODE_OPTIONS='--require "${recorder}"'`,
    )
    await reader.shell.run(`export FIRST_PORT=${firstPort}`)
  })
  afterAll(() => reader.shell.close())

  it('works as the guide says, from an empty folder', async () => {
    await reader.follow(blocks, async (block) => {
      if (block.language === 'text')
        await until('all nodes are up to date', () => haveAllArrived().catch(() => false))
      return reader.perform(block)
    })
    expect(readFileSync(pathOf('buyer/invoice.txt'))).toEqual(
      readFileSync(pathOf('supplier/invoice-7731.txt')),
    )
  })

  it('works as the example says', async () => {
    expect(readFileSync(join(EXAMPLE, 'alliance.sh'), 'utf8')).toBe(blocks[0]!.code)
    const printed = await reader.shell.run(`tsx '${EXAMPLE}/src/trade.ts'`)
    expect(readFileSync(join(EXAMPLE, 'README.md'), 'utf8')).toContain(`text\n${printed}\`\`\``)
  })

  it.skipIf(reason !== undefined)(
    `shows the regulator invoice and price${reason ? ` (skipped: ${reason})` : ''}`,
    async () => {
      const [, link = ''] = await reader.start(web).printed(/(http:\S+#login=\S+)\n/)
      const browser = await openBrowser()
      onTestFinished(() => browser.close())
      const page = await browser.newPage({
        viewport: { width: 1440, height: 860 },
        locale: 'en-GB',
      })
      const errors = errorsOf(page)
      const follow = (name: string) => page.getByRole('link', { name, exact: true }).click()
      await page.goto(link)
      await follow('Documents')
      await follow('Document 0')
      await page.getByRole('button', { name: 'Read', exact: true }).click()
      await page.getByText('1,200 battery packs for 4830000000 fen').waitFor()
      await follow('Assets')
      await follow('Hidden payments')
      await page.getByLabel('Asset', { exact: true }).fill('cny')
      await page
        .getByLabel('Viewing key of the auditor')
        .setInputFiles(pathOf('regulator/auditor.pem'))
      await page.getByRole('button', { name: 'Decrypt' }).click()
      await page
        .getByRole('row', { name: /Settlement 4,731,864,257 cny.*bank-a.*supplier/ })
        .waitFor()
      expect(errors).toEqual([])
      if (pictures === undefined) return
      await page.screenshot({ path: join(pictures, 'supply-chain-audit.png') })
      await page.getByRole('button', { name: '中文' }).click()
      await page.screenshot({ path: join(pictures, 'supply-chain-audit-zh.png') })
    },
  )

  it('leaves neither in the disk, logs, answers or packets of the other bank', async () => {
    const answers = await answersToRival()
    await reader.type(stop)
    const disk = filesIn(pathOf('bank-b'))
    // The search would miss what LevelDB has compressed.
    expect([...disk.keys()].filter((path) => path.endsWith('.ldb'))).toEqual([])
    expect([...disk.keys()]).toContainEqual(expect.stringContaining('/log/log_'))
    for (const places of [disk, answers, packetsOf('bank-b', pathOf('.packets'))]) {
      expect(placesWith(PUBLIC_DEPOSIT, places)).not.toEqual([])
      for (const secret of [PRICE, PUBLIC_DEPOSIT - PRICE, ...INVOICE])
        expect(placesWith(secret, places), String(secret)).toEqual([])
    }
    // The same search finds the invoice in the packets of a recipient, which stores it encrypted.
    for (const secret of INVOICE) {
      expect(placesWith(secret, packetsOf('regulator', pathOf('.packets')))).not.toEqual([])
      expect(placesWith(secret, filesIn(pathOf('regulator/node0')))).toEqual([])
    }
  })
})
