import { Emitter, toHex } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import type { Transaction } from '@bcos-ts/protocol'
import type { BlockCommitted } from '@bcos-ts/protocol/internal/ports'
import { expect, it } from 'vitest'
import { World } from '../test/world.ts'
import { createIdleBlocks, type IdleBlocksInit } from './idle-blocks.ts'

const HOUR_MS = 3_600_000
const keys = standardSuite.keyPair(new Uint8Array(32).fill(1))
const self = toHex(keys.publicKey)

/** Hours in virtual time, with a block for each transaction. `ethereum-group.test.ts` has real groups. */
async function sealer(hasExtension = true) {
  const time = new World()
  const commits = new Emitter<BlockCommitted>()
  let height = 0
  const commit = (...transactions: readonly object[]): void => {
    height += 1
    commits.emit({ block: { transactions } } as BlockCommitted)
  }
  const parts = {
    chain: {
      height: () => height,
      head: () => ({ timestamp: 0n }),
      headHash: () => new Uint8Array(32),
      membership: () => ({ workingSealers: [self] }),
      systemConfig: () => (hasExtension ? {} : undefined),
      onCommit: commits.on.bind(commits),
    },
    // With the rotation of rPBFT, which is no transaction of a user.
    pool: {
      size: () => 0,
      submit: (one: Transaction) =>
        time.after(10, () => commit(one, { to: '1011'.padStart(40, '0') })),
    },
  } as unknown as Pick<IdleBlocksInit, 'chain' | 'pool'>
  const suite = { ...standardSuite, sign: () => new Uint8Array(65) }
  const idle = createIdleBlocks({
    ...parts,
    self,
    keys,
    suite,
    timers: time,
    clock: time,
    chainId: 1,
    groupId: 1,
  })
  await idle.start()
  /** The number of blocks in two hours. */
  const poll = async (askerAt?: (ms: number) => string | undefined): Promise<number> => {
    const before = height
    for (let ms = 0; ms < 2 * HOUR_MS; ms += 4000) {
      if (askerAt !== undefined) void idle.wantBlock(askerAt(ms))
      await time.pass(4000)
    }
    return height - before
  }
  return { poll, pay: () => commit({ ethereum: {} }) }
}

it('confirms five times, and up to 64 times while somebody watches', async () => {
  const { poll, pay } = await sealer()
  pay()
  expect([await poll(), await poll(() => undefined), await poll(() => undefined)]).toEqual([
    5, 59, 0,
  ])
})

it('gives pollers a limited number of blocks until the next transaction', async () => {
  const { poll, pay } = await sealer()
  expect([await poll(), await poll(() => 'a'), await poll(() => 'b')]).toEqual([0, 16, 16])
  expect([await poll(String), await poll(() => 'c')]).toEqual([224, 0])
  pay()
  expect(await poll(() => 'a')).toBe(64 + 16)
})

it('makes none without the extension', async () => {
  expect(await (await sealer(false)).poll(String)).toBe(0)
})
