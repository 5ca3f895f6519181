/**
 * The cost of a native transfer with each database: executor and storage, in one process, without signatures. The
 * database servers run on the same machine.
 *
 *     pnpm --filter @bcos-ts/node bench:databases
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type BenchChain, benchChain, suite } from '@bcos-ts/fixtures/node/bench-chain'
import { addUsers, transferMaker } from '@bcos-ts/fixtures/node/transfers'
import {
  cachedStorage,
  type CachedTableStorage,
  RowPrefetcher,
} from '@bcos-ts/storage-crud/internal'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { createMysqlStorage } from '@bcos-ts/storage-sql/mysql'
import { createPostgresStorage } from '@bcos-ts/storage-sql/postgres'
import { type DatabaseServer, startDatabaseServer } from '@bcos-ts/testing/servers'

const write = (line: string): void => void process.stdout.write(`${line}\n`)

const USERS = 20_000
const BLOCK = 1000
const BLOCKS = 20
const CACHE = { bytesMax: 32 * 2 ** 20 }

interface Subject {
  readonly name: string
  open(): { readonly storage: CachedTableStorage; readonly finder?: RowPrefetcher }
}

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-bench-'))
const servers: DatabaseServer[] = []

async function withServer(system: 'mysql' | 'postgres'): Promise<Subject> {
  const server = await startDatabaseServer(system)
  servers.push(server)
  const { host, port, user, password } = server
  const create = system === 'mysql' ? createMysqlStorage : createPostgresStorage
  const address = { host, port, user, password, database: 'bench' }
  return {
    name: system,
    open: () => {
      const finder = new RowPrefetcher(create({ ...address, owner: 'bench' }))
      return { storage: cachedStorage(finder, { ...CACHE, keepsWrites: true }), finder }
    },
  }
}

let nonces = 0

/** Returns transfers per second. */
async function measure(chain: BenchChain, blocks: number): Promise<number> {
  const transfer = transferMaker(chain)
  const work = Array.from({ length: blocks }, () =>
    Array.from({ length: BLOCK }, () => {
      nonces += 1
      const from = (nonces * 7919) % USERS
      return transfer({ nonce: nonces, from, to: (from + USERS / 2) % USERS })
    }),
  )
  const startMs = performance.now()
  for (const transactions of work) {
    const { block } = await chain.mine(transactions)
    if (block.receipts.some(({ status }) => status !== 0)) throw new Error('a transfer failed')
  }
  return (1000 * blocks * BLOCK) / (performance.now() - startMs)
}

async function open(subject: Subject): Promise<BenchChain> {
  const { storage, finder } = subject.open()
  return benchChain(storage, {
    readStorage: finder?.tablesOn(storage),

    wrap: (executor) => finder?.executor(executor, { suite }) ?? executor,
  })
}

async function run(subject: Subject): Promise<void> {
  const first = await open(subject)
  await addUsers(first, { from: 0, to: USERS })
  await first.storage.stop()
  const chain = await open(subject)
  const cold = await measure(chain, 3)
  // Until the rows of all users are in memory.
  await measure(chain, USERS / BLOCK)
  const warm = await measure(chain, BLOCKS)
  await chain.storage.stop()
  write(
    `${subject.name.padStart(10)}  ${warm.toFixed(0).padStart(6)} transfers/s, ${cold.toFixed(0)} after a restart`,
  )
}

await run({
  name: 'leveldb',
  open: () => ({
    storage: cachedStorage(createLevelStorage({ path: join(folder, 'level') }), CACHE),
  }),
})
for (const system of ['mysql', 'postgres'] as const) await run(await withServer(system))
for (const server of servers) await server.dispose()
rmSync(folder, { recursive: true })
