/**
 * Time until a page of the console is complete, and the memory of the page, on a chain with a million transactions and a
 * block of 10,000:
 *
 *     pnpm --filter @bcos-ts/web bench:long-chain             needs Chromium and built pages
 *     pnpm --filter @bcos-ts/web bench:long-chain 100000      number of transactions
 *
 * The chain has a node in this process. A new browser profile opens every page, then the others of the same kind.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { performance } from 'node:perf_hooks'
import { argv, stdout } from 'node:process'
import { openBrowser } from '@bcos-ts/fixtures/web/browser'
import { Client, httpTransport } from '@bcos-ts/sdk'
import type { Browser, Page } from 'playwright-core'
import { startWebConsole } from '../src/index.ts'
import type { WebConsole } from '../src/server/web-console.ts'
import { startLongChain } from '../test/long-chain.ts'

const BLOCK = 1000
const LARGE_BLOCK = 10_000
const MEGABYTE = 1_000_000
const ROUNDS = 5

const count = Number(argv[2] ?? 1_000_000)
const write = (line: string): void => void stdout.write(`${line}\n`)

/** Blocks of 1000 transactions, then one of 10,000 and one of 1. */
const sizes = [
  ...Array.from({ length: Math.max(0, (count - LARGE_BLOCK) / BLOCK - 1) }, () => BLOCK),
  LARGE_BLOCK,
  1,
]

async function megabytesOf(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page)
  await session.send('HeapProfiler.collectGarbage')
  await session.send('Performance.enable')
  const { metrics } = await session.send('Performance.getMetrics')
  await session.detach()
  return (metrics.find(({ name }) => name === 'JSHeapUsedSize')?.value ?? 0) / MEGABYTE
}

/** Follows a link and waits until the page contains an element, ms. Measured in the page. */
async function timeUntil(page: Page, route: string, selector: string): Promise<number> {
  const ms = await page.evaluate(`new Promise((resolve) => {
    const old = document.querySelector('h1')
    const startMs = performance.now()
    location.hash = '#/1/${route}'
    const look = () =>
      !old?.isConnected && document.querySelector(${JSON.stringify(selector)}) !== null
        ? resolve(performance.now() - startMs)
        : setTimeout(look, 1)
    look()
  })`)
  return Number(ms)
}

interface Subject {
  readonly route: string
  /** An element that the complete page contains. */
  readonly selector: string
}

/** `next` is the median of later visits. */
async function measure(
  browser: Browser,
  web: WebConsole,
  { route, selector }: Subject,
): Promise<{ readonly first: number; readonly next: number; readonly megabytes: number }> {
  const context = await browser.newContext({ locale: 'en-GB' })
  const page = await context.newPage()
  await page.goto(web.loginUrl)
  await page.goto(`${web.url}#/1/accounts`)
  await page.getByRole('heading', { name: 'Accounts', level: 1 }).waitFor()
  const first = await timeUntil(page, route, selector)
  const others: number[] = []
  for (let round = 1; round < ROUNDS; round++) {
    await timeUntil(page, 'accounts', '.panel')
    others.push(await timeUntil(page, route, selector))
  }
  const next = others.toSorted((a, b) => a - b)[Math.floor(others.length / 2)] ?? 0
  const megabytes = await megabytesOf(page)
  await context.close()
  return { first, next, megabytes }
}

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-long-chain-'))
const startMs = performance.now()
const chain = await startLongChain(folder, sizes)
const web = await startWebConsole({ nodeUrl: chain.url })
const browser = await openBrowser()
try {
  const client = new Client({ transport: httpTransport({ url: chain.url }) })
  const { txSum, blockNumber } = await client.getTotalTransactionCount()
  const seconds = ((performance.now() - startMs) / 1000).toFixed(0)
  write(`${txSum} transactions in ${blockNumber} blocks, written in ${seconds} s`)
  const large = blockNumber - 1
  const range = { from: LARGE_BLOCK - 1, count: 1 }
  const { receipts } = await client.getBatchReceiptsByBlockNumberAndRange(large, range)
  const pages: readonly (readonly [name: string, route: string, selector: string])[] = [
    ['Overview', '', 'tbody tr'],
    ['Blocks', 'blocks', 'tbody tr:nth-child(25)'],
    ['Block of 10,000', `block/${large}`, 'tbody tr:nth-child(50)'],
    ['… with its lanes', `block/${large}`, '.lanes rect'],
    ['Transaction in it', `transaction/${receipts[0]?.transactionHash}`, '.facts .copyable'],
  ]
  write('page                    first   next    memory')
  for (const [name, route, selector] of pages) {
    const { first, next, megabytes } = await measure(browser, web, { route, selector })
    write(
      `${name.padEnd(20)} ${first.toFixed(0).padStart(5)} ms ${next.toFixed(0).padStart(4)} ms ${megabytes.toFixed(1).padStart(5)} MB`,
    )
  }
  await client.close()
} finally {
  await browser.close()
  await web.stop()
  await chain.stop()
  rmSync(folder, { recursive: true, force: true })
}
