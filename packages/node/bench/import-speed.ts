/**
 * Time and peak memory of the import of a C++ node, for N/10 and N transfers, beside synchronising them:
 *
 *     pnpm --filter @bcos-ts/node bench:import            1,000,000 transfers; needs a build
 *     pnpm --filter @bcos-ts/node bench:import 200000
 *     pnpm --filter @bcos-ts/node bench:import 200000 --tenth-only
 *
 * The source has the keys and values of a C++ node in LevelDB's files, which have the same blocks as those of RocksDB.
 * Synchronising means decoding, recovering senders on all cores, executing and committing, without a network. It is measured
 * on N/10: the time for a block does not depend on the height. Each measurement has a process of its own.
 */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { performance } from 'node:perf_hooks'
import {
  argv,
  cpuUsage,
  execArgv,
  execPath,
  memoryUsage,
  resourceUsage,
  stdout,
} from 'node:process'
import { importFormerNode } from '@bcos-ts/chain-data'
import { assert, equalBytes } from '@bcos-ts/common'
import { createNodeSuites, createSignatureBatches } from '@bcos-ts/crypto/node'
import { entryOf } from '@bcos-ts/fixtures/chain-data/former-files'
import { benchChain } from '@bcos-ts/fixtures/node/bench-chain'
import { addUsers, transferMaker } from '@bcos-ts/fixtures/node/transfers'
import { openBlockStore } from '@bcos-ts/ledger'
import { chainContracts, openChain } from '@bcos-ts/node'
import { GENESIS_DEFAULTS, recoverSenders } from '@bcos-ts/protocol/internal'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { cachedStorage } from '@bcos-ts/storage-crud'
import { createLevelByteStore } from '@bcos-ts/storage-crud/bytes'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { reportFigures } from '../../../scripts/bench/figures/report.mjs'

const BLOCK = 1000
const genesis = { ...GENESIS_DEFAULTS, groupId: 1, sealers: ['ab'.repeat(64)], epochSealerCount: 1 }
const suites = await createNodeSuites()
const suite = suites.standard

/** One user for every ten transfers. */
async function make(folder: string, count: number): Promise<void> {
  const former = createLevelByteStore({ path: join(folder, 'block/RocksDB') })
  await former.start()
  const own = cachedStorage(createLevelStorage({ path: join(folder, 'made') }))
  const storage: TableStorage = {
    start: () => own.start(),
    stop: () => own.stop(),
    select: (table, key) => own.select(table, key),
    scan: () => own.scan(),
    committedBlock: () => own.committedBlock(),
    commit: async (batch) => {
      await Promise.all([former.write(batch.writes.map(entryOf)), own.commit(batch)])
    },
  }
  const chain = await benchChain(storage, { genesis })
  const users = Math.max(2 * BLOCK, 2 * Math.floor(count / 20))
  await addUsers(chain, { from: 0, to: users })
  const transfer = transferMaker(chain)
  for (let done = users; done < count; done += BLOCK) {
    await chain.mine(
      Array.from({ length: BLOCK }, (_, i) => {
        const from = (2 * (done + i)) % users
        return transfer({ nonce: done + i, from, to: from + 1 })
      }),
    )
  }
  await storage.stop()
  await former.stop()
}

async function synchronise(folder: string): Promise<void> {
  const source = createLevelStorage({ path: join(folder, 'made') })
  const storage = cachedStorage(createLevelStorage({ path: join(folder, 'synchronised') }))
  await Promise.all([source.start(), storage.start()])
  const peer = openBlockStore({ storage: source, suite })
  const { store, executor } = await openChain({
    suite,
    storage,
    genesis,
    ...chainContracts(suites),
  })
  const signatures = createSignatureBatches(suite, { threads: availableParallelism() - 1 })
  for (let number = 1; number <= peer.height(); number++) {
    const block = peer.block(number)!
    await recoverSenders(block.transactions, signatures)
    const executed = executor.execute(block)
    assert(equalBytes(executed.hash, peer.hashOf(number)!), 'the block has the same result')
    await store.commit(executed, [])
  }
  await Promise.all([signatures.close(), source.stop(), storage.stop()])
}

interface Cost {
  readonly seconds: number
  readonly processorSeconds: number
  readonly megabytes: number
  /** Megabytes of the program before its work. */
  readonly loaded: number
}

function measure(job: string, folder: string, count: number): Cost {
  const args = [...execArgv, import.meta.filename, job, folder, String(count)]
  const cost: Cost = JSON.parse(execFileSync(execPath, args, { encoding: 'utf8' }))
  const { seconds, processorSeconds, megabytes } = cost
  stdout.write(
    `${job.padEnd(12)}${String(count).padStart(9)} transactions ${seconds.toFixed(1).padStart(7)} s ` +
      `${(count / seconds).toFixed(0).padStart(7)}/s  processor ${processorSeconds.toFixed(1)} s  peak ${megabytes} MB, from ${cost.loaded}\n`,
  )
  if (job !== 'make')
    reportFigures({ perSecond: count / seconds, growthMiB: megabytes - cost.loaded }, job)
  return cost
}

const [job = '1000000', given, givenCount] = argv.slice(2).filter((word) => word !== '--tenth-only')
if (given === undefined) {
  const count = Number(job)
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-import-speed-'))
  try {
    const [small, large] = [join(folder, 'small'), join(folder, 'large')]
    measure('make', small, count / 10)
    const synchronised = measure('synchronise', small, count / 10)
    measure('import', small, count / 10)
    if (!argv.includes('--tenth-only')) {
      measure('make', large, count)
      const ratio = (10 * synchronised.seconds) / measure('import', large, count).seconds
      stdout.write(`${ratio.toFixed(1)} times as fast as synchronising\n`)
    }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
} else {
  const loaded = Math.round(memoryUsage.rss() / 2 ** 20)
  const [startMs, before] = [performance.now(), cpuUsage()]
  if (job === 'make') await make(given, Number(givenCount))
  else if (job === 'synchronise') await synchronise(given)
  else await importFormerNode({ dataFolder: given, genesis, suite })
  const { user, system } = cpuUsage(before)
  const seconds = (performance.now() - startMs) / 1000
  const megabytes = Math.round(resourceUsage().maxRSS / 1024)
  stdout.write(
    JSON.stringify({ seconds, processorSeconds: (user + system) / 1e6, megabytes, loaded }),
  )
}
