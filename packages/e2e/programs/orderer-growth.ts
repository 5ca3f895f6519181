/**
 * Measures the memory, the start and the store of an orderer after many values and after ten times as many. Needs a build:
 *
 *     pnpm --filter @bcos-ts/e2e orderer-growth [--values 100000]
 */
import { Buffer } from 'node:buffer'
import { createHash, generateKeyPairSync, sign, verify } from 'node:crypto'
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { memoryUsage, stdout } from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { createOrderer, type Replica } from '@bcos-ts/consensus/orderer'
import { wholeNumber } from '@bcos-ts/shell/internal'
import { openRecordStore } from '@bcos-ts/storage-crud/level'
import { keyValues, writeOf } from '../test/consensus/orderer/key-values.ts'

/** A start delivers the log since the last snapshot. So the figures are means over stops that cover two such logs. */
const STOPS = 16
const VALUES_BETWEEN_STOPS = 3400
const MIB = 1 << 20

const { values } = parseArgs({ options: { values: { type: 'string', default: '100000' } } })
const smaller = wholeNumber('--values', values.values, { max: 10_000_000 })
const folder = mkdtempSync(join(tmpdir(), 'orderer-growth-'))
const keys = [0, 1, 2, 3].map(() => generateKeyPairSync('ed25519'))
const members = keys.map(({ publicKey }) => publicKey.export({ type: 'spki', format: 'der' }))
const running: Replica[] = []
let ordered = 0

async function startMember(self: number): Promise<() => Promise<void>> {
  const store = await openRecordStore(join(folder, String(self)))
  const orderer = createOrderer({
    ...keyValues(),
    members,
    self,
    store,
    hash: (bytes) => createHash('sha256').update(bytes).digest(),
    sign: (digest) => sign(null, digest, keys[self]!.privateKey),
    verify: (signature, digest, key) =>
      verify(null, digest, { key: Buffer.from(key), type: 'spki', format: 'der' }, signature),
    send: (to, message) => void setImmediate(() => running[to]?.receive(message, self)),
  })
  running[self] = orderer
  await orderer.start()
  return () => orderer.stop().then(() => store.close())
}

async function orderUpTo(count: number): Promise<void> {
  while (ordered < count) {
    const end = Math.min(count, ordered + VALUES_BETWEEN_STOPS)
    while (ordered < end) running[ordered % 3]!.submit(Buffer.from(writeOf(ordered++)))
    while (running.some((member) => member.status().position < end)) await sleep(2)
  }
}

function storeMib(): number {
  const path = join(folder, '0')
  const sizeOf = (name: string) => statSync(join(path, name), { throwIfNoEntry: false })?.size ?? 0
  return readdirSync(path).reduce((sum, name) => sum + sizeOf(name), 0) / MIB
}

/** Only member 3 restarts, so the memory is that of members that have seen every value. */
async function measureAt(count: number): Promise<number[]> {
  const sums = [0, 0, 0, 0]
  for (let stop = 0; stop < STOPS; stop++) {
    await orderUpTo(count + stop * VALUES_BETWEEN_STOPS)
    await stops[3]!()
    globalThis.gc!()
    await sleep(50)
    globalThis.gc!()
    const { heapUsed, external, rss } = memoryUsage()
    const startMs = performance.now()
    stops[3] = await startMember(3)
    const figures = [
      (heapUsed + external) / MIB,
      rss / MIB,
      performance.now() - startMs,
      storeMib(),
    ]
    figures.forEach((figure, i) => (sums[i]! += figure / STOPS))
  }
  return sums
}

const row = (cells: readonly string[]): void => void stdout.write(`| ${cells.join(' | ')} |\n`)
const stops = await Promise.all([0, 1, 2, 3].map(startMember))
row(['values', 'heap and buffers, MiB', 'process, MiB', 'start, ms', 'store of a member, MiB'])
row(['--:', '--:', '--:', '--:', '--:'])
const results: number[][] = []
for (const count of [smaller, 10 * smaller]) {
  const figures = await measureAt(count)
  results.push(figures)
  row([count.toLocaleString('en'), ...figures.map((figure) => figure.toFixed(1))])
}
row(['ratio', ...results[1]!.map((figure, i) => (figure / results[0]![i]!).toFixed(2))])
await Promise.all(stops.map((stop) => stop()))
rmSync(folder, { recursive: true })
