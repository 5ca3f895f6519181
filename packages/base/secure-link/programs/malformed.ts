/**
 * Damages the messages of links over national TLS, for both protocols and both roles:
 *
 *     pnpm --filter @bcos-ts/secure-link malformed 100000        100,000 links, from seed 1
 *     pnpm --filter @bcos-ts/secure-link malformed 1000 5000001  from another seed
 *
 * Ends with code 1 when a side throws, hangs, or does not report a failure.
 */
import { argv, exit, stdout } from 'node:process'
import { messageOf } from '@bcos-ts/common/internal'
import { converse } from '../test/malformed/conversation.ts'

const SLOW_MS = 2000
const [links = '10000', first = '1'] = argv.slice(2)
const write = (line: string): void => void stdout.write(`${line}\n`)

let [opened, failed, problems, slowest] = [0, 0, 0, 0]
const startMs = performance.now()
for (let seed = Number(first); seed < Number(first) + Number(links); seed++) {
  const beganMs = performance.now()
  try {
    const { hasOpened, hasFailed } = converse(seed)
    if (hasOpened) opened += 1
    if (hasFailed) failed += 1
  } catch (error) {
    problems += 1
    write(`seed ${seed}: ${messageOf(error)}`)
  }
  const tookMs = performance.now() - beganMs
  slowest = Math.max(slowest, tookMs)
  if (tookMs < SLOW_MS) continue
  problems += 1
  write(`seed ${seed} took ${Math.round(tookMs)} ms`)
}
const seconds = (performance.now() - startMs) / 1000
write(
  `${links} links in ${seconds.toFixed(0)} s: ${failed} ended with a failure, ${opened} completed their handshake, ` +
    `${problems} problems, slowest ${Math.round(slowest)} ms`,
)
exit(problems === 0 ? 0 : 1)
