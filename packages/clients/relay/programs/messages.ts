// Messages between two chains while relays are killed: pnpm --filter @bcos-ts/relay messages [COUNT] [KILLS]
import { performance } from 'node:perf_hooks'
import { numbersOf, sendMessages, startTwoChains } from '@bcos-ts/fixtures/relay/message-run'

const [count = 10_000, kills = 10] = process.argv.slice(2).map(Number)
const setting = await startTwoChains()
const startMs = performance.now()
let last = ''
await sendMessages(setting, {
  count: Math.ceil(count / 2),
  kills,
  onProgress: (text) => {
    if (text !== last) process.stdout.write(`${text}\n`)
    last = text
  },
})
const seconds = (performance.now() - startMs) / 1000
for (const chain of setting.chains) {
  const numbers = await numbersOf(chain)
  process.stdout.write(`chain ${chain.name}: ${JSON.stringify(numbers)}\n`)
  if (numbers['disorder'] !== 0) process.exitCode = 1
}
process.stdout.write(`${(count / seconds).toFixed(1)} messages per second\n`)
await setting.stop()
process.exit()
