/** A development chain with a client and an account. */
import type { SuiteName } from '@bcos-ts/crypto'
import { startDevNode } from '@bcos-ts/node'
import { afterAll, beforeAll } from 'vitest'
import { type Account, Client, generateAccount, httpTransport } from '../src/index.ts'
import { suiteOf } from './test-chain.ts'

export const SUITES: readonly SuiteName[] = ['standard', 'guomi']

export interface DevChain {
  readonly url: string
  readonly client: Client
  readonly account: Account
}

/** One chain for the tests of a `describe`. The result has its members when they start. */
export function devChain(suite: SuiteName): DevChain {
  let node: Awaited<ReturnType<typeof startDevNode>>
  let client: Client
  beforeAll(async () => {
    node = await startDevNode({ isGuomi: suite === 'guomi', accountCount: 1 })
    client = new Client({ transport: httpTransport({ url: node.url }), pollMs: 20 })
  })
  afterAll(async () => {
    await client.close()
    await node.stop()
  })
  return {
    account: generateAccount(suiteOf(suite)),
    get url() {
      return node.url
    },
    get client() {
      return client
    },
  }
}
