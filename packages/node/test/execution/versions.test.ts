import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fromHex, toHex } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { chainContracts, openChain } from '@bcos-ts/node'
import {
  decodeTransaction,
  versionRules,
  GENESIS_DEFAULTS,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { describe, expect, it } from 'vitest'

/** One script, sent to a chain of each version; `origin` in the file says how. */
interface StateRoots {
  readonly chains: readonly {
    readonly suite: 'standard' | 'guomi'
    readonly sealer: string
    readonly steps: readonly {
      readonly name: string
      readonly timestamp: number
      readonly transactions: readonly string[]
    }[]
    readonly versions: readonly {
      readonly supportedVersion: string
      readonly isParallel: boolean
      readonly roots: Readonly<Record<string, string>>
    }[]
  }[]
}

const file = join(import.meta.dirname, '..', '..', 'vectors', 'state-roots.json')
const { chains }: StateRoots = JSON.parse(readFileSync(file, 'utf8'))
const suites = await createNodeSuites()
const contracts = chainContracts(suites)

describe.each(chains)('the same transactions on a $suite chain', ({ suite: name, ...chain }) => {
  it.each(chain.versions)(
    'have the state roots of $supportedVersion, parallel: $isParallel',
    async ({ supportedVersion, isParallel, roots }) => {
      const suite = suites[name]
      const storage = createMemoryStorage()
      await storage.start()
      const genesis = {
        ...GENESIS_DEFAULTS,
        groupId: 1,
        sealers: [chain.sealer],
        epochSealerCount: 1,
        rules: versionRules(supportedVersion),
      }
      const isWithoutPlan = !isParallel
      const { store, executor } = await openChain({
        suite,
        storage,
        genesis,
        isWithoutPlan,
        ...contracts,
      })
      const found: Record<string, string> = {}
      for (const { name: step, timestamp, transactions } of chain.steps) {
        const executed = executor.execute({
          header: {
            ...store.head(),
            number: store.height() + 1,
            parentHash: store.headHash(),
            timestamp: BigInt(timestamp),
            transactionsRoot: ZERO_HASH,
            extraData: [],
          },
          transactions: transactions.map((raw) => decodeTransaction(fromHex(raw), suite)),
          receipts: [],
          signatures: [],
        })
        if (step in roots) found[step] = toHex(executed.block.header.stateRoot)
        await store.commit(executed, [])
      }
      expect(found).toEqual(roots)
    },
  )
})
