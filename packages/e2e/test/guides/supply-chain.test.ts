// @module-tag long
/** The guide, the example and the guide on payments, on one alliance. */
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { ROOT } from '@bcos-ts/fixtures/packages'
import { Client, Documents, httpTransport } from '@bcos-ts/sdk'
import { reservePorts } from '@bcos-ts/testing/servers'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { blocksOf, commandsOf } from './blocks.ts'
import { filesIn, packetsOf, placesWith } from './leaks.ts'
import { PAY, PAY_A_LIST, STATEMENTS, SUPPLY_CHAIN } from './pages.ts'
import { Reader } from './reader.ts'

const EXAMPLE = join(ROOT, 'examples/13-supply-chain-finance')
/** In the order of their ports. */
const NAMES = ['bank-a', 'bank-b', 'regulator', 'supplier', 'buyer']
const [PUBLIC_DEPOSIT, PRICE] = [9_000_000_000n, 4_731_864_257n]
const PRICE_TEXTS = ['47318642.57', '47,318,642.57']
const INVOICE = ['battery packs', 'invoice-7731', '48,300,000.00', 4_830_000_000n]

describe('supply-chain finance', () => {
  const blocks = blocksOf(SUPPLY_CHAIN)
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
    const payments = await reader.type('bcos-ts payments --all -d bank-b')
    expect(payments).toMatch(/bank-a +│ supplier +│ a hidden amount of cny +│ sale/)
    const refusal = await reader.type('bcos-ts invoice save 1 stolen.txt -d bank-b', 1)
    expect(refusal).toContain('no party')
    keep('commands', [payments, refusal, await reader.type('bcos-ts invoice list -d bank-b')])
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
    const commands = blocks.filter(({ marks }) => !marks.has('file:')).flatMap(commandsOf)
    expect(commands).toHaveLength(13)
    await reader.follow(blocks, async (block) => {
      if (block.code.startsWith('bcos-ts'))
        await until('all nodes are up to date', () => haveAllArrived().catch(() => false))
      return reader.perform(block)
    })
    expect(readFileSync(pathOf('audited.txt'))).toEqual(readFileSync(pathOf('invoice-7731.txt')))
  })

  it('works as the example says', async () => {
    expect(readFileSync(join(EXAMPLE, 'alliance.sh'), 'utf8')).toBe(blocks[0]!.code)
    const printed = await reader.shell.run(`node '${EXAMPLE}/src/trade.ts'`)
    expect(readFileSync(join(EXAMPLE, 'README.md'), 'utf8')).toContain(`text\n${printed}\`\`\``)
  })

  it('pays as the guide on payments says', async () => {
    await reader.type('ln -s bank-a alliance')
    await reader.follow(blocksOf(PAY))
    await reader.follow(blocksOf(STATEMENTS))
    await reader.follow(blocksOf(PAY_A_LIST))
    await reader.type('rm alliance')
  })

  it('leaves neither in the disk, logs, answers or packets of the other bank', async () => {
    const answers = await answersToRival()
    await reader.type('for script in */stop_all.sh; do sh "$script"; done')
    const disk = filesIn(pathOf('bank-b'))
    // The search would miss what LevelDB has compressed. The journal of the service has only the member's own operations.
    expect([...disk.keys()].filter((path) => /node0.*\.ldb$/.test(path))).toEqual([])
    expect([...disk.keys()]).toContainEqual(expect.stringContaining('/log/log_'))
    for (const places of [disk, answers, packetsOf('bank-b', pathOf('.packets'))]) {
      expect(placesWith(PUBLIC_DEPOSIT, places)).not.toEqual([])
      for (const secret of [PRICE, PUBLIC_DEPOSIT - PRICE, ...PRICE_TEXTS, ...INVOICE])
        expect(placesWith(secret, places), String(secret)).toEqual([])
    }
    // The same search finds the invoice in the packets of a recipient, which stores it encrypted.
    for (const secret of INVOICE) {
      expect(placesWith(secret, packetsOf('regulator', pathOf('.packets')))).not.toEqual([])
      expect(placesWith(secret, filesIn(pathOf('regulator/node0')))).toEqual([])
    }
  })
})
