// Pays 30 orders, and kills the backend three times while it stores their events.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { toHex, utf8 } from '@bcos-ts/common'
import { startDevNode } from '@bcos-ts/node'
import { Client, Contract, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { ABI } from './abi.ts'

const node = await startDevNode()
const client = new Client({ transport: httpTransport({ url: node.url }) })
const suite = await client.suite()
// Emits Paid(order), whatever function is called: no compiler is needed here.
const code = `61002a80600c6000396000f36004357f${toHex(suite.hash(utf8('Paid(uint256)')))}60006000a200`
const shop = await Contract.deploy({ client, account: generateAccount(suite), abi: ABI }, code)

const folder = mkdtempSync(join(tmpdir(), 'backend-'))
const file = join(folder, 'orders.txt')
const program = fileURLToPath(new URL('backend.ts', import.meta.url))

/** Runs the backend, and sends it SIGKILL when it reports an order that passes the test. */
async function runBackend(isLast: (order: number) => boolean): Promise<void> {
  const args = [...process.execArgv, program, node.url.replace('http', 'ws'), shop.address, file]
  const backend = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  const ended = once(backend, 'exit')
  for await (const line of createInterface(backend.stdout)) if (isLast(Number(line))) break
  backend.kill('SIGKILL')
  const [, signal] = await ended
  console.log(`the backend has ended with ${signal}`)
}

for (const first of [1, 11]) {
  await Promise.all(Array.from({ length: 10 }, (_, at) => shop.send('pay', first + at)))
  await runBackend(() => true)
}
await Promise.all(Array.from({ length: 9 }, (_, at) => shop.send('pay', 21 + at)))
await shop.send('pay', 30)
await runBackend((order) => order === 30)

const lines = readFileSync(file, 'utf8').trimEnd().split('\n')
const orders = new Set(lines.map((line) => line.split(' ')[1]))
console.log(`${lines.length} events are stored, of ${orders.size} different orders`)

rmSync(folder, { recursive: true })
await client.close()
await node.stop()
