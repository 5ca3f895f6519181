/**
 * Four sealers under steady payments, for hours. Three of them are killed in turn; node0 never is, so that leaks show.
 * Needs Linux and a built command:
 *
 *     pnpm --filter @bcos-ts/e2e exec node programs/soak.ts        two hours
 *     pnpm --filter @bcos-ts/e2e exec node programs/soak.ts --minutes 10 --kill-seconds 60 --batch 500
 *
 * It sends `--batch` payments every three seconds, and prints a line of JSON every `--sample-seconds`. The exit code is 1
 * when a payment is lost or doubled, blocks differ, a node logs an error, or node0 uses more and more.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process, { argv, exit, stdout } from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { prepareChain, startNodes, until } from '@bcos-ts/chain-builder/internal'
import { Client, httpTransport } from '@bcos-ts/sdk'
import { logsOf } from '../test/consensus/chaos/logs.ts'
import { Victim } from '../test/consensus/chaos/victim.ts'
import { COMMAND, testPorts } from '../test/support/chain-kit.ts'
import { Payments } from './soak/payments.ts'
import { compareQuarters, type Sample, sampleOf } from './soak/samples.ts'

const BATCH_MS = 3000
/** A busy machine is no fault. */
const PATIENCE_MS = 600_000

const write = (line: string): void => void stdout.write(`${line}\n`)

/** Asks twice, because a node may close an idle connection just when it is used. */
function patientClient(url: string): Client {
  const http = httpTransport({ url, timeoutMs: PATIENCE_MS })
  return new Client({
    transport: {
      request: (method, params) =>
        http
          .request(method, params)
          .catch(() => sleep(BATCH_MS).then(() => http.request(method, params))),
      close: () => http.close(),
    },
    receiptTimeoutMs: PATIENCE_MS,
  })
}

const { values } = parseArgs({
  args: argv.slice(2).filter((word) => word !== '--'),
  options: {
    minutes: { type: 'string', default: '120' },
    batch: { type: 'string', default: '30' },
    'kill-seconds': { type: 'string', default: '240' },
    'sample-seconds': { type: 'string', default: '60' },
  },
})
const numbers = [
  values.minutes,
  values.batch,
  values['kill-seconds'],
  values['sample-seconds'],
].map(Number)
const [minutes = 0, batch = 0, killSeconds = 0, sampleSeconds = 0] = numbers
if (!numbers.every((one) => one >= 1) || minutes * 60 < 4 * sampleSeconds) {
  write(
    'usage: soak [--minutes 120] [--batch 30] [--kill-seconds 240] [--sample-seconds 60], with at least four samples',
  )
  exit(2)
}
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => exit(1))

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-soak-'))
const { nodes, endpoints } = await prepareChain({
  folder: join(folder, 'nodes'),
  command: COMMAND,
  print: write,
  options: { ports: await testPorts() },
})
await startNodes(nodes)
const victims = nodes.map((node, index) => new Victim(node, endpoints[index]!.rpc))
const clients = nodes.map(({ url }) => patientClient(url))
const survivor = clients[0]!
const payments = new Payments(survivor)
await payments.openAccounts()

const samples: Sample[] = []
const begunMs = performance.now()
let kills = 0
for (let round = 0; ; round++) {
  const seconds = Math.round((performance.now() - begunMs) / 1000)
  if (seconds >= samples.length * sampleSeconds) {
    const height = await survivor.getBlockNumber()
    samples.push({
      seconds,
      transactions: payments.acknowledged.size,
      height,
      nodes: victims.map(sampleOf),
    })
    write(JSON.stringify(samples.at(-1)))
  }
  if (seconds >= minutes * 60) break
  const pause = sleep(BATCH_MS)
  await payments.send(nodes[round % nodes.length]!.client, batch)
  const isKillDue = seconds >= (kills + 0.5) * killSeconds
  const victim = isKillDue ? victims[1 + (kills++ % (victims.length - 1))] : undefined
  await victim?.kill()
  await pause
  victim?.revive()
  await payments.settle()
}

const { table, complaints } = compareQuarters(samples)
write(`\n${table.join('\n')}\n`)
const height = await survivor.getBlockNumber()
for (const node of nodes) {
  await until(
    `${node.name} reaches block ${height}`,
    PATIENCE_MS,
    async () => (await node.height()) === height,
  )
}
complaints.push(...(await payments.complaints(clients, height)), ...logsOf(victims).alarms)
await Promise.all(nodes.map((node) => node.stop()))
write(`${payments.acknowledged.size} payments in ${height} blocks, ${kills} kills`)
for (const complaint of complaints) write(`BROKEN: ${complaint}`)
if (complaints.length > 0) exit(1)
write('Blocks are equal, each payment took effect once, and nothing grows.')
rmSync(folder, { recursive: true })
exit(0)
