/**
 * How the cost of a native transfer grows: executor and storage, in one process, without signatures.
 *
 *     pnpm --filter @bcos-ts/node bench:growth block|length|transactions|groups [largest]
 *
 * `bench:state` measures the size of the state.
 */
import { randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type BenchChain, benchChain } from '@bcos-ts/fixtures/node/bench-chain'
import { addUsers, type Transfer, transferMaker } from '@bcos-ts/fixtures/node/transfers'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { WriteBatch } from '@bcos-ts/protocol/ports'
import { cachedStorage } from '@bcos-ts/storage-crud'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'

const write = (line: string): void => void process.stdout.write(`${line}\n`)
const status = (text: string): void => void process.stderr.write(`\r\u001b[K${text}`)

const USERS = 20_000
const BLOCK = 1000
const MEASURED = 40_000
const THOUSAND = 1000
const TENTHS = 10
const HASH_BYTES = 32

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-bench-'))
const chains: BenchChain[] = []
let nonces = 0

/** A chain with some users, in the database and behind the cache that a node has. */
async function openChain(): Promise<Subject> {
  const path = join(folder, String(chains.length))
  const chain = await benchChain(cachedStorage(createLevelStorage({ path })))
  chains.push(chain)
  await addUsers(chain, { from: 0, to: USERS })
  const subject = { chain, users: USERS, transfer: transferMaker(chain) }
  await measure(subject, BLOCK)
  return subject
}

interface Subject {
  readonly chain: BenchChain
  readonly users: number
  readonly transfer: ReturnType<typeof transferMaker>
}

/** Users far apart from each other: a large state has to be looked up. */
function nextTransfer(users: number): Transfer {
  nonces += 1
  const from = (nonces * 7919) % users
  return { nonce: nonces, from, to: (from + Math.floor(users / 2)) % users }
}

/** CPU and wall time of a transfer, µs. */
interface Cost {
  readonly cpuUs: number
  readonly wallUs: number
}

async function measure(
  { chain, users, transfer }: Subject,
  block: number,
  count = MEASURED,
): Promise<Cost> {
  const blocks = Math.ceil(count / block)
  let [cpuUs, wallUs] = [0, 0]
  for (let done = 0; done < blocks; done++) {
    const transactions = Array.from({ length: block }, () => transfer(nextTransfer(users)))
    const cpu = process.cpuUsage()
    const startMs = performance.now()
    const { block: mined } = await chain.mine(transactions)
    const { user, system } = process.cpuUsage(cpu)
    cpuUs += user + system
    wallUs += THOUSAND * (performance.now() - startMs)
    if (mined.receipts.some(({ status: code }) => code !== 0)) throw new Error('a transfer failed')
  }
  return { cpuUs: cpuUs / (blocks * block), wallUs: wallUs / (blocks * block) }
}

function report(what: string, { cpuUs, wallUs }: Cost): void {
  status('')
  const rss = process.memoryUsage().rss / 2 ** 20
  write(
    `${what.padStart(24)}  ${cpuUs.toFixed(1).padStart(7)} µs CPU  ${wallUs.toFixed(1).padStart(7)} µs  ${rss.toFixed(0).padStart(5)} MiB`,
  )
}

function placesOf(blockNumber: number): WriteBatch {
  const hashes = randomBytes(HASH_BYTES * BLOCK)
  const writes = Array.from({ length: BLOCK }, (_, index) => {
    const key = hashes.toString('hex', HASH_BYTES * index, HASH_BYTES * (index + 1))
    const fields = new Map()
      .set('value', `${blockNumber}`)
      .set('index', `${index}`)
      .set('hash', key)
    const row = { id: BLOCK * blockNumber + index, blockNumber, isRemoved: false, fields }
    return { table: SystemTableName.txHashToBlock, key, rows: [row] }
  })
  return { blockNumber, writes }
}

const powersOfTen = (from: number, to: number): number[] =>
  from > to ? [] : [from, ...powersOfTen(10 * from, to)]

const GROWTHS: Readonly<Record<string, (largest: number | undefined) => Promise<void>>> = {
  async block(largest = 10_000) {
    const subject = await openChain()
    for (const size of powersOfTen(1, largest)) {
      report(`blocks of ${size}`, await measure(subject, size, Math.min(MEASURED, THOUSAND * size)))
    }
  },
  async length(largest = 100_000) {
    const subject = await openChain()
    for (const height of powersOfTen(THOUSAND, largest)) {
      while (subject.chain.store.height() < height) {
        await subject.chain.mine([subject.transfer(nextTransfer(USERS))])
        if (subject.chain.store.height() % THOUSAND === 0) {
          status(`height ${subject.chain.store.height()}`)
        }
      }
      report(`height ${height}`, await measure(subject, BLOCK))
    }
  },
  /** Only the places of transactions, which are what grows in the database of a busy chain. */
  async transactions(largest = 20_000_000) {
    const storage = createLevelStorage({ path: join(folder, 'places') })
    await storage.start()
    const blocks = Math.ceil(largest / BLOCK / TENTHS)
    for (let tenth = 1; tenth <= TENTHS; tenth++) {
      const cpu = process.cpuUsage()
      const startMs = performance.now()
      for (let number = (tenth - 1) * blocks; number < tenth * blocks; number++) {
        await storage.commit(placesOf(number))
      }
      const { user, system } = process.cpuUsage(cpu)
      const count = blocks * BLOCK
      const wallUs = (THOUSAND * (performance.now() - startMs)) / count
      report(`${tenth * count} transactions`, { cpuUs: (user + system) / count, wallUs })
    }
    await storage.stop()
  },
  async groups(largest = 16) {
    const subjects: Subject[] = []
    for (let count = 1; count <= largest; count *= 4) {
      while (subjects.length < count) subjects.push(await openChain())
      const parts: Cost[] = []
      for (const subject of subjects) parts.push(await measure(subject, BLOCK, MEASURED / count))
      const mean = (of: keyof Cost): number =>
        parts.reduce((sum, part) => sum + part[of], 0) / parts.length
      report(`${count} groups`, { cpuUs: mean('cpuUs'), wallUs: mean('wallUs') })
    }
  },
}

const [name = '', largest] = process.argv.slice(2)
const grow = GROWTHS[name]
if (grow === undefined) {
  write(`give one of: ${Object.keys(GROWTHS).join(', ')}`)
  process.exitCode = 2
} else {
  await grow(largest === undefined ? undefined : Number(largest))
}
for (const { storage } of chains) await storage.stop()
rmSync(folder, { recursive: true })
