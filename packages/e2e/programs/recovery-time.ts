/**
 * From `recover` to the first payment, after some public payments and after ten times as many. Needs a build and Linux:
 *
 *     pnpm --filter @bcos-ts/e2e recovery-time [--payments 3000]
 *
 * A participant pays, makes a backup, pays once more and loses its machine. The exit code is 1 if it executes an old block,
 * if the requests of its service grow more than 1.5 times, or if one of its processes needs more than 500 MiB.
 */
import { execFile } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs, promisify } from 'node:util'
import { monotonicClock } from '@bcos-ts/common/internal'
import { httpTransport, type Transport } from '@bcos-ts/sdk'
import { TestAlliance } from '../test/members/fixture.ts'
import { GROUP, type Member, startMembers } from '../test/service/members.ts'

const [BATCH, GROWTH_MAX, MIB_MAX] = [100, 1.5, 500]
const PAYMENT = { to: 'payer/shop', amount: '0.01', asset: 'usd' }
const PRINT_PEAK = `process.on('exit', () => console.log('VmHWM:', process.resourceUsage().maxRSS))`

const { values } = parseArgs({ options: { payments: { type: 'string', default: '3000' } } })
const alliance = await TestAlliance.open()
let paid = 0

const peakIn = (text: string): number => Math.round(Number(/VmHWM:\s*(\d+)/.exec(text)?.[1]) / 1024)
const peakOf = (pid: string): number => peakIn(readFileSync(`/proc/${pid.trim()}/status`, 'utf8'))

async function payUpTo(payer: Member, count: number): Promise<void> {
  for (; paid < count; paid += BATCH) {
    const first = paid
    const payments = Array.from({ length: BATCH }, (_, at) => ({
      key: `p-${first + at}`,
      ...PAYMENT,
    }))
    await payer.write('payment-batches', { payments }, `batch-${first}`)
  }
}

/** The service runs in this process, where its requests can be counted. */
async function requestsOfPayment(payer: Member): Promise<number> {
  const node = httpTransport({ url: payer.nodeUrl, token: payer.localToken() })
  const requests: string[] = []
  const transport: Transport = {
    request: (method, params) => (requests.push(method), node.request(method, params)),
    close: () => node.close(),
  }
  const { client: service, release } = await payer.takeService({ transport })
  try {
    const { state } = await service.call(
      'pay',
      { group: 'trade', ...PAYMENT, wait: 60 },
      { key: `first-${paid}` },
    )
    if (state !== 'succeeded') throw new Error(`the first payment is ${state}`)
    return requests.length
  } finally {
    await service.gateway.close()
    release()
  }
}

async function executedBlocks(payer: Member): Promise<number> {
  const headers = { Authorization: `Bearer ${payer.localToken()}` }
  const metrics = await (await fetch(`${payer.nodeUrl}/metrics`, { headers })).text()
  const line = new RegExp(`^bcos_block_execution_seconds_count.*group="${GROUP}".* (\\d+)$`, 'm')
  return Number(line.exec(metrics)?.[1])
}

async function measure(payer: Member, count: number) {
  const { machine } = payer
  await payUpTo(payer, count)
  const oldBlocks = Number(await payer.askNode('getBlockNumber'))
  await machine.do('alliance', 'backup')
  await payer.write('payments', PAYMENT, `last-${count}`)
  await payer.killConsole()
  await machine.stop()
  rmSync(payer.pathOf('.'), { recursive: true })
  const startMs = monotonicClock.nowMs()
  const { stdout: said } = await promisify(execFile)(
    process.execPath,
    [
      `--import=data:text/javascript,${PRINT_PEAK}`,
      machine.program,
      'recover',
      'payer.recovery',
      '--passphrase-file',
      join(alliance.folder, 'passphrase'),
    ],
    { cwd: machine.folder },
  )
  const requests = await requestsOfPayment(payer)
  const seconds = Math.round((monotonicClock.nowMs() - startMs) / 1000)
  const executed = await executedBlocks(payer)
  const newBlocks = Number(await payer.askNode('getBlockNumber')) - oldBlocks
  const [node, agent] = ['node0/node.pid', 'agent/agent.pid'].map((file) =>
    peakOf(readFileSync(payer.pathOf(file), 'utf8')),
  )
  const mib = { recover: peakIn(said), node: node!, agent: agent!, service: peakOf('self') }
  const result = { payments: count, seconds, requests, oldBlocks, newBlocks, executed, mib }
  process.stdout.write(`${said}${JSON.stringify(result)}\n`)
  return {
    requests,
    isWithinLimits: executed <= newBlocks && Math.max(...Object.values(mib)) <= MIB_MAX,
  }
}

try {
  const payer = (await startMembers(alliance, ['bank', 'payer']))[1]!
  await payer.write('assets', { name: 'usd', decimals: 2, isPublic: true }, 'usd')
  await payer.write('issues', { asset: 'usd', amount: '1000000' }, 'issue')
  await payer.write('accounts', { name: 'shop' }, 'shop')
  const short = await measure(payer, Number(values.payments))
  await payer.startConsole()
  const long = await measure(payer, 10 * Number(values.payments))
  const growth = long.requests / short.requests
  process.stdout.write(`The requests have grown ${growth.toFixed(2)} times.\n`)
  process.exitCode = short.isWithinLimits && long.isWithinLimits && growth <= GROWTH_MAX ? 0 : 1
} finally {
  await alliance.dispose()
}
