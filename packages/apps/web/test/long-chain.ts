/**
 * A chain of one node whose blocks are written before its start, for lists that a network would need hours for.
 * @module
 */
import { join } from 'node:path'
import { databaseOf } from '@bcos-ts/chain-data/internal'
import { type Startable, startAll, stopAll } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { benchChain } from '@bcos-ts/fixtures/node/bench-chain'
import { addUsers, transferMaker } from '@bcos-ts/fixtures/node/transfers'
import { FileGroupRegistry, memoryNodes } from '@bcos-ts/node/internal'
import { HttpServer } from '@bcos-ts/rpc/http'
import { cachedStorage } from '@bcos-ts/storage-crud'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'

/** Users, who are added by the first block. */
export const USERS = 1000

export interface LongChain extends Pick<Startable, 'stop'> {
  readonly url: string
}

/** `sizes`: transactions of the blocks after the first one. */
export async function startLongChain(folder: string, sizes: Iterable<number>): Promise<LongChain> {
  const suites = await createNodeSuites()
  const https: HttpServer[] = []
  const [prepared] = memoryNodes({
    folder,
    size: 1,
    suites,
    suite: suites.standard,
    groups: { 1: [0] },
    servers: ({ rpc, logger }) => {
      const http = new HttpServer({ host: '127.0.0.1', port: 0 }, { rpc, logger })
      https.push(http)
      return [http]
    },
    onFailure: (error) => {
      throw error
    },
  })
  if (prepared === undefined) throw new Error('there is one node')
  await writeBlocks(prepared.folder, sizes)
  const nodes = [prepared.create()]
  await startAll(nodes)
  return { url: `http://127.0.0.1:${https[0]?.port}`, stop: () => stopAll(nodes) }
}

async function writeBlocks(folder: string, sizes: Iterable<number>): Promise<void> {
  const registry = new FileGroupRegistry({
    config: join(folder, 'conf'),
    data: join(folder, 'data'),
  })
  const { genesis, dataFolder } = registry.read(1)
  const storage = cachedStorage(createLevelStorage({ path: databaseOf(dataFolder) }))
  const chain = await benchChain(storage, { genesis })
  await addUsers(chain, { from: 0, to: USERS })
  const transfer = transferMaker(chain)
  let nonce = 0
  for (const size of sizes) {
    const transactions = Array.from({ length: size }, () => {
      nonce += 1
      const from = (2 * nonce) % USERS
      return transfer({ nonce, from, to: from + 1 })
    })
    await chain.mine(transactions)
  }
  await storage.stop()
}
