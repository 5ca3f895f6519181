// Gas and time of messages between two chains of four sealers: pnpm --filter @bcos-ts/relay costs
import { performance } from 'node:perf_hooks'
import { startTwoChains } from '@bcos-ts/fixtures/relay/message-run'
import type { Client } from '@bcos-ts/sdk'
import { ChainPort } from '../src/chain-port.ts'
import { relay } from '../src/relay-round.ts'
import { findRoutes } from '../src/routes.ts'

/** The gas that a chain uses during some work. */
async function gasOf(client: Client, work: () => Promise<unknown>): Promise<number> {
  const before = await client.getBlockNumber()
  await work()
  let gas = 0
  for (let block = await client.getBlockNumber(); block > before; block--) {
    const { receipts } = await client.getBatchReceiptsByBlockNumberAndRange(block)
    for (const { gasUsed } of receipts) gas += Number(gasUsed)
  }
  return gas
}

const setting = await startTwoChains(4)
const [one, other] = setting.chains
const routes = await findRoutes(setting.chains.map((chain) => new ChainPort(chain)))
const there = routes.find(({ source }) => source.port.name === 'one')
const back = routes.find(({ source }) => source.port.name === 'other')
if (there === undefined || back === undefined) throw new Error('the chains are connected')

for (const count of [1, 1, 1, 200]) {
  const startMs = performance.now()
  const sent = await gasOf(one.client, () => one.recorder.send('send', count))
  const delivered = await gasOf(other.client, () => relay(there))
  const arrivedMs = performance.now()
  const answered = await gasOf(one.client, async () => {
    for (let left = count; left > 0;) left -= (await relay(back)).answers
  })
  const endMs = performance.now()
  const seconds = [arrivedMs - startMs, endMs - startMs].map((ms) => (ms / 1000).toFixed(1))
  process.stdout.write(
    `${count} messages: gas to send ${sent}, to deliver ${delivered}, to answer ${answered}; ` +
      `arrived after ${seconds[0]} s, answered after ${seconds[1]} s\n`,
  )
}
await setting.stop()
process.exit()
