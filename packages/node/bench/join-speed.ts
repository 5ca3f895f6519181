/**
 * Time until a new node of a long chain executes the next block, from a snapshot and by execution:
 *
 *     pnpm --filter @bcos-ts/node bench:join          100,000 blocks
 *     pnpm --filter @bcos-ts/node bench:join 10000    number of blocks
 *
 * Four members with one database serve the new node, all in one process. Every block has one transaction. The time of
 * execution is that of the first 5000 blocks, in proportion: the time for a block does not depend on the height.
 */
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { argv, stdout } from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { createLogger, systemClock } from '@bcos-ts/common'
import {
  membershipChange,
  mine,
  openTestChain,
  propose,
  testNodes,
  transaction,
} from '@bcos-ts/fixtures/ledger/chain-kit'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { newcomer, PEERS, shared, SnapshotGroup } from '../test/storage/snapshot-group.ts'

const blocks = Number(argv[2] ?? '100000')
const executed = Math.min(blocks, 5000)
const begunMs = systemClock.nowMs()
const write = (line: string): void => {
  const seconds = ((systemClock.nowMs() - begunMs) / 1000).toFixed(1)
  stdout.write(`${seconds.padStart(7)} ${line}\n`)
}

const logger = createLogger({
  isOn: (level) => level !== 'trace' && level !== 'debug',
  write: ({ message, fields }) => {
    if (/^(?:Download progress|Snapshot|Older)/.test(message))
      write(`  ${message} ${JSON.stringify(fields)}`)
  },
})

async function timed(what: string, job: () => Promise<void>): Promise<number> {
  const startMs = systemClock.nowMs()
  await job()
  const seconds = (systemClock.nowMs() - startMs) / 1000
  write(`${what}: ${seconds.toFixed(1)} s`)
  return seconds
}

// The members need no durable disk.
const memory = '/dev/shm'
const folder = mkdtempSync(join(existsSync(memory) ? memory : tmpdir(), 'bcos-ts-join-speed-'))
const storage = createLevelStorage({ path: join(folder, 'members') })
await storage.start()
const group = new SnapshotGroup(storage)
try {
  await timed(`making ${blocks} blocks`, async () => {
    const nodes = testNodes(PEERS)
    const chain = await openTestChain(nodes, shared(storage))
    await mine(chain, nodes, [membershipChange(newcomer.id, 'observer')])
    for (let number = 2; number <= blocks; number++) await mine(chain, nodes, [transaction()])
  })
  await timed('writing the snapshot', () => group.writeSnapshot())
  for (let index = 0; index < PEERS; index++) await group.startMember(index)
  let started = await group.startNew(1, logger)
  const bySnapshot = await timed('joining from the snapshot', async () => {
    await started.joined
    started = await group.startNew(1, logger)
    const { store, executor } = started.node.chain
    executor.execute(propose(store, [transaction()]))
  })
  await timed('downloading the older blocks in the background', async () => {
    while (started.node.chain.store.firstBlock() !== 1) await sleep(100)
  })
  await started.close()
  rmSync(group.database, { recursive: true })
  const byExecution = await timed(`executing ${executed} blocks`, async () => {
    const { node } = await group.startNew(blocks + 1, logger)
    while (node.chain.store.height() < executed) await sleep(100)
  })
  const ratio = (byExecution * blocks) / executed / bySnapshot
  write(`${ratio.toFixed(0)} times faster`)
} finally {
  await group.dispose()
  await storage.stop()
  rmSync(folder, { recursive: true, force: true })
}
