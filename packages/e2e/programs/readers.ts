/**
 * Measures how long 200 transfers a second wait for their receipts, alone and beside eight clients that read old blocks as
 * fast as they can. It needs Linux and a build.
 *
 *     pnpm --filter @bcos-ts/e2e readers [TRANSACTIONS OF THE CHAIN] [SECONDS] [ROUNDS]
 * @module
 */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { concatBytes } from '@bcos-ts/common'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { Client, generateAccount } from '@bcos-ts/sdk'
import { webSocketTransport } from '@bcos-ts/sdk/websocket'
import { reportFigures } from '../../../scripts/bench/figures/report.mjs'
import { median } from './others/measure.ts'
import { type History, readsOf, writeHistory } from './reads/history.ts'
import { sendEach, startNode } from './reads/servers.ts'

const [RATE, READERS, MS_A_S] = [200, 8, 1000]
const MIXES = {
  'receipts and rare events': ['receipt', 'event'],
  'also whole blocks': ['receipt', 'event', 'block', 'receipts'],
}

interface Order {
  readonly url: string
  readonly history: History
  readonly names: readonly string[]
}

/** Runs in a process of its own until its parent asks for the number of reads. */
async function read({ url, history, names }: Order): Promise<void> {
  const reads = readsOf(history)
  const requests = names
    .flatMap((name) => [reads[name]?.of2x ?? [], reads[name]?.ofEthereum ?? []])
    .flat()
  let count = 0
  process.once('message', () => process.send?.(count, () => process.exit()))
  const next = () => requests[count++ % requests.length]!()
  await Promise.all(Array.from({ length: READERS }, () => sendEach(url, next)))
}

async function measure(transactions = 30_000, seconds = 5, rounds = 3): Promise<void> {
  const server = await startNode(false)
  const { url, suite } = server
  const client = new Client({ transport: webSocketTransport({ url: url.replace('http', 'ws') }) })
  try {
    const history = await writeHistory(server, transactions)
    const account = generateAccount(suite)
    const selector = selectorOf('transfer(address,uint256)', suite)
    const data = concatBytes(selector, encodeAbi(['address', 'uint256'], [history.shop, 0]))
    const waitMs = async (): Promise<number> => {
      const startMs = performance.now()
      await client.send(account, { to: history.shop, data })
      return performance.now() - startMs
    }
    const medianWaitMs = async (): Promise<number> => {
      const waits = Array.from({ length: RATE * seconds }, (_, at) =>
        sleep((MS_A_S * at) / RATE).then(waitMs),
      )
      return median(await Promise.all(waits))
    }
    await medianWaitMs()
    for (let round = 0; round < rounds; round++)
      for (const [row, names] of Object.entries(MIXES)) {
        const alone = await medianWaitMs()
        const readers = fork(import.meta.filename)
        readers.send({ url, history, names } satisfies Order)
        await once(readers, 'message')
        const beside = await medianWaitMs()
        readers.send('stop')
        const [count] = await once(readers, 'message')
        const figures = { alone, beside, ratio: beside / alone, reads: count / seconds }
        reportFigures(figures, row)
        process.stdout.write(`${row}: ${JSON.stringify(figures)}\n`)
      }
  } finally {
    await client.close()
    await server.stop()
  }
}

if (process.send === undefined) await measure(...process.argv.slice(2).map(Number))
else {
  const [order] = await once(process, 'message')
  process.send('begun')
  await read(order)
}
