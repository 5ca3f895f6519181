/**
 * Public payments of one member through its service, and through the SDK, on one node. Needs a build and Linux:
 *
 *     pnpm --filter @bcos-ts/e2e service-rate [--payments 20000] [--open 500] [--rounds 3] [--batch 100] [--no-http]
 *
 * Both keep the same number of payments open, and wait for each receipt. The SDK runs with each of its transports.
 * With `--batch`, each request to the service has that many payments.
 */
import { readFileSync } from 'node:fs'
import { Agent, request } from 'node:http'
import { stdout } from 'node:process'
import { parseArgs } from 'node:util'
import { monotonicClock } from '@bcos-ts/common/internal'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { TOKEN_ABIS } from '@bcos-ts/protocol/internal/abi'
import { Client, Contract, generateAccount, httpTransport, type Transport } from '@bcos-ts/sdk'
import { webSocketTransport } from '@bcos-ts/sdk/websocket'
import { reportFigures } from '../../../scripts/bench/figures/report.mjs'
import { TestAlliance } from '../test/members/fixture.ts'
import { GROUP, type Member, startMembers } from '../test/service/members.ts'

const { values: options } = parseArgs({
  allowPositionals: true,
  options: {
    payments: { type: 'string', default: '20000' },
    open: { type: 'string', default: '500' },
    batch: { type: 'string', default: '1' },
    'no-http': { type: 'boolean', default: false },
    rounds: { type: 'string', default: '3' },
  },
})

interface Route {
  readonly pay: () => Promise<unknown>
  /** Of one call. */
  readonly payments: number
}

async function rateOf({ pay, payments }: Route, count: number): Promise<number> {
  const startMs = monotonicClock.nowMs()
  let left = count
  const work = async (): Promise<void> => {
    while (left > 0) {
      left -= payments
      await pay()
    }
  }
  await Promise.all(Array.from({ length: Number(options.open) / payments }, work))
  return (1000 * (count - left)) / (monotonicClock.nowMs() - startMs)
}

const median = (all: readonly number[]): number =>
  all.toSorted((a, b) => a - b)[all.length >> 1] ?? 0

const alliance = await TestAlliance.open()
let members: Member[]
const clients: Client[] = []
try {
  members = await startMembers(alliance, ['bank'])
  const bank = members[0]!
  const { result } = await bank.write('assets', { name: 'usd', decimals: 2, isPublic: true }, 'usd')
  await bank.write('issues', { asset: 'usd', amount: '1000000000' }, 'issue')
  const shop: string = (await bank.write('accounts', { name: 'shop' }, 'shop')).result.address
  const { standard: suite } = await createNodeSuites()
  const account = generateAccount(suite)
  await bank.machine.do('account', 'register', account.address0x, '--label', 'program')
  await bank.write('payments', { to: 'bank/program', amount: '1000000', asset: 'usd' }, 'fund')

  const token = bank.localToken()
  const bySdk = (transport: Transport): Route => {
    const client = new Client({ transport, groupId: GROUP, suite })
    const contract = new Contract(result.address, { client, account, abi: TOKEN_ABIS.erc20 })
    clients.push(client)
    return { pay: () => contract.send('transfer', shop, 1), payments: 1 }
  }

  // With a timeout, the agent drops an idle connection before the server does.
  const agent = new Agent({ keepAlive: true, timeout: 60_000 })
  const [batch, payment] = [
    Number(options.batch),
    { to: 'bank/shop', amount: '0.01', asset: 'usd' },
  ]
  let keys = 0
  const batchOf = () => ({
    payments: Array.from({ length: batch }, () => ({ key: `payment-${keys++}`, ...payment })),
  })
  const byService = (): Promise<void> =>
    new Promise((resolve, reject) => {
      const headers = {
        Authorization: `Bearer ${bank.token}`,
        'Idempotency-Key': `payment-${keys++}`,
      }
      request(
        `${bank.url}/api/v1/groups/trade/${batch > 1 ? 'payment-batches' : 'payments'}`,
        { method: 'POST', agent, headers },
        (answer) => {
          answer
            .resume()
            .on('end', () =>
              answer.statusCode === 200
                ? resolve()
                : reject(new Error(`status ${answer.statusCode}`)),
            )
        },
      )
        .on('error', reject)
        .end(JSON.stringify(batch > 1 ? batchOf() : payment))
    })

  const routes = {
    service: { pay: byService, payments: batch },
    ...(!options['no-http'] && {
      'SDK over HTTP': bySdk(httpTransport({ url: bank.nodeUrl, token })),
    }),
    'SDK over WebSocket': bySdk(
      webSocketTransport({ url: bank.nodeUrl.replace('http', 'ws'), token }),
    ),
  }
  const rates = Object.keys(routes).map((): number[] => [])
  // This round only warms up.
  for (const pay of Object.values(routes)) await rateOf(pay, Number(options.payments) / 4)
  for (let round = 0; round < Number(options.rounds); round++) {
    for (const [at, pay] of Object.values(routes).entries())
      rates[at]!.push(await rateOf(pay, Number(options.payments)))
  }
  for (const [at, name] of Object.keys(routes).entries()) {
    for (const rate of rates[at]!) reportFigures({ [name]: rate })
    const ratio = median(rates[0]!.map((rate, round) => rate / rates[at]![round]!))
    stdout.write(
      `${name}: ${rates[at]!.map(Math.round).join(', ')} a second; the service reaches ${ratio.toFixed(2)} of it\n`,
    )
  }
  const peak = [bank.console?.pid, await bank.servicePid()]
    .map((pid) => /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1])
    .reduce((sum, kilobytes) => sum + Number(kilobytes), 0)
  stdout.write(`the web console and the service have used at most ${Math.round(peak / 1024)} MiB\n`)
  reportFigures({ memoryMiB: peak / 1024 })
  agent.destroy()
} finally {
  await Promise.all(clients.map((client) => client.close()))
  await alliance.dispose()
}
