/**
 * Times queries on an index of made-up transactions: `pnpm bench:queries [millions] [encrypted]`.
 * @module
 */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { performance } from 'node:perf_hooks'
import { createEntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { nodeBlockEngines } from '@bcos-ts/crypto/internal/node'
import {
  addressOf,
  busyBlock,
  LEDGER,
  START_MS,
  suite,
  TOKEN,
} from '@bcos-ts/fixtures/indexer/made-chain'
import type { ChainIndex, IndexPage } from '@bcos-ts/protocol/ports'
import { reportFigures } from '../../../../scripts/bench/figures/report.mjs'
import { createIndexer, indexFolder } from '../src/index.ts'

const print = (line: string): boolean => process.stdout.write(`${line}\n`)
const ACCOUNTS = 10_000
const height = 1 + 1000 * Number(process.argv[2] ?? 1)
const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-index-'))
const cipher =
  process.argv[3] === undefined
    ? undefined
    : createEntryCipher(suite, new Uint8Array(32), nodeBlockEngines())
let makingMs = 0
const index = createIndexer({
  suite,
  place: indexFolder(folder, cipher),
  source: {
    height: () => height,
    has: async () => true,
    block: async (number) => {
      const beforeMs = performance.now()
      const block = busyBlock(number, 1000, ACCOUNTS)
      makingMs += performance.now() - beforeMs
      return block
    },
  },
})

const bank = Array.from({ length: 100 }, (_, at) => addressOf(at))
const stranger = addressOf(ACCOUNTS)
const week = { fromTime: START_MS + 200 * height, toTime: START_MS + 300 * height }
const note = { name: 'note', equals: 'invoice 7' }
const QUERIES: Readonly<Record<string, readonly [keyof ChainIndex, object]>> = {
  'latest transactions': ['transactions', {}],
  'transactions of an account': ['transactions', { address: addressOf(5) }],
  'transactions of a stranger': ['transactions', { address: stranger }],
  'failed ones of a contract: none': ['transactions', { contract: LEDGER, outcome: 'failed' }],
  'a period': ['transactions', week],
  'payments of a bank, above an amount, in a period': [
    'transfers',
    { from: bank, minAmount: '900000', ...week },
  ],
  'a bank, the largest amounts': ['transfers', { party: bank, token: TOKEN, minAmount: '999990' }],
  'the same as events': [
    'events',
    { party: bank, event: 'Transfer', arguments: [{ name: 'value', min: '999990' }] },
  ],
  'a text in an event': ['events', { event: 'Booked', arguments: [note] }],
  'events of a bank': ['events', { party: bank }],
  'events of a stranger': ['events', { party: stranger }],
  'balances of an account': ['balances', { holder: addressOf(5) }],
  'holders of a token': ['balances', { token: TOKEN }],
}
const REPORTED = new Set([
  'transactions of an account',
  'payments of a bank, above an amount, in a period',
])

/** Continues a search until it has 50 items or has ended. */
async function fullPage(name: keyof ChainIndex, filter: object): Promise<string> {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- all these queries return pages
  const query = index[name] as (filter: object) => Promise<IndexPage<unknown>>
  let [count, requests] = [0, 0]
  let cursor: string | null | undefined
  for (; cursor !== null && count < 50; requests++) {
    const { items, next } = await query({ ...filter, cursor, limit: 50 - count })
    count += items.length
    cursor = next
  }
  return `${count} items in ${requests} requests`
}

try {
  await index.start()
  await index.reached(height)
  await index.stop()
  const { user, system } = process.cpuUsage()
  const count = 1000 * (height - 1)
  const bytes = readdirSync(folder).reduce(
    (sum, name) => sum + statSync(join(folder, name)).size,
    0,
  )
  print(
    `${count} transactions: ${((user + system - 1000 * makingMs) / count).toFixed(1)} µs and ${Math.round(bytes / count)} bytes each`,
  )
  await index.start()
  await index.reached(height)
  let slowestMs = 0
  for (const [name, [query, filter]] of Object.entries(QUERIES)) {
    const startMs = performance.now()
    const found = await fullPage(query, filter)
    const ms = Math.round(performance.now() - startMs)
    print(`${name}: ${ms} ms, ${found}`)
    if (REPORTED.has(name)) reportFigures({ ms }, name)
    slowestMs = Math.max(slowestMs, ms)
  }
  reportFigures({ ms: slowestMs }, `the slowest of ${Object.keys(QUERIES).length} queries`)
} finally {
  await index.stop()
  rmSync(folder, { recursive: true })
}
