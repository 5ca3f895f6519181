/** The newest block of an idle chain, at a node that hears only one sealer of four. */
import { equalBytes, toHex } from '@bcos-ts/common'
import { type TestChain, testEngine, testNodes } from '@bcos-ts/fixtures/ledger/chain-kit'
import { SimHub } from '@bcos-ts/fixtures/ledger/sim-network'
import { heightOf, SimGroup, type SimNodeInit } from '@bcos-ts/fixtures/ledger/sim-node'
import { DEFAULT_RULES, withHiddenTransfers } from '@bcos-ts/protocol/internal'
import { expect, it } from 'vitest'
import { World } from './world.ts'

type Deciding = NonNullable<SimNodeInit['deciding']>

/** Two claims decide, or a proof, which here is the hash itself. */
const deciding =
  ({ hasProof = false, rules = DEFAULT_RULES }): Deciding =>
  ({ store }: TestChain) => ({
    rules,
    proofs: { provesHead: (proof) => equalBytes(proof, store.headHash()) },
    consensus: {
      isBcosTsPeer: () => true,
      commitProof: (hash) =>
        hasProof && hash === toHex(store.headHash()) ? store.headHash() : undefined,
      checkSyncedBlock(block, hash, evidence) {
        const { claims, proof } = evidence
        const isDecided = claims.size > 1 || (proof !== undefined && equalBytes(proof, hash))
        const verdict = testEngine(store).checkSyncedBlock(block, hash, evidence)
        return verdict.refusal === undefined ? { ...verdict, isDecided } : verdict
      },
    },
  })

/** Its height after a minute. The sealer that it hears has no proof. */
async function heightOfLate(init: SimNodeInit, hasProof: boolean): Promise<number> {
  const world = new World(7)
  const group = new SimGroup(new SimHub(world), testNodes(4))
  const [far, late] = [group.identity(0).id, group.identity(2).id]
  group.hub.partition((a, b) => [a, b].includes(far) && [a, b].includes(late))
  const ahead = [
    await group.start(0, { deciding: deciding({ hasProof }) }),
    await group.start(1, { deciding: deciding({}) }),
  ]
  await group.mine(ahead)
  const node = await group.start(2, { deciding: deciding({}), ...init })
  for (let second = 0; second < 60; second++) await world.pass(1000)
  return heightOf(node)
}

const WITHOUT_LIMIT = { options: { blocks: { undecidedWaitMs: Infinity } } }
const WITH_EXTENSION = { deciding: deciding({ rules: withHiddenTransfers() }) }

it('arrives with a proof that its peer fetches for it', async () => {
  expect(await heightOfLate(WITHOUT_LIMIT, true)).toBe(1)
  expect(await heightOfLate(WITHOUT_LIMIT, false)).toBe(0)
})

it('is never accepted without evidence in a group with an extension, unless the operator sets a time', async () => {
  expect(await heightOfLate({}, false)).toBe(1)
  expect(await heightOfLate(WITH_EXTENSION, false)).toBe(0)
  const options = { isWaitExplicit: true }
  expect(await heightOfLate({ ...WITH_EXTENSION, options }, false)).toBe(1)
})

it('gets a proof for a client, which its node fetches from a peer', async () => {
  const world = new World(7)
  const group = new SimGroup(new SimHub(world), testNodes(4))
  const prover = await group.start(0, { deciding: deciding({ hasProof: true }) })
  const asked = await group.start(1, { deciding: deciding({}) })
  await group.mine([prover, asked])
  await world.pass(1000)
  const hash = asked.chain.store.headHash()
  expect(asked.sync.commitProof(toHex(hash))).toBeUndefined()
  await world.pass(1000)
  expect(asked.sync.commitProof(toHex(hash))).toEqual(hash)
})
