// @module-tag system
/** Every scene comes to an end: none gives a loop more gas than it uses in seconds. */
import { RUNNER } from '@bcos-ts/fixtures/node/call-runner'
import { memoryChain, suite } from '@bcos-ts/fixtures/node/memory-chain'
import type { Receipt } from '@bcos-ts/protocol'
import { describe, expect, it } from 'vitest'
import type { PlannedTransaction, Scene } from './scene.ts'
import { SCENES } from './scenes.ts'

const NODE_ID = 'ab'.repeat(64)
/** A loop uses so much in seconds. */
const BEARABLE_GAS = 1_000_000_000n
/** Draws a gas limit above 2 ** 53 in the ninth block of `mixed`, unless the scene prevents it. */
const ENDLESS_SEED = 56_294_738

function open(name: string, seed: number, runner: string): Scene {
  const kind = SCENES[name]
  if (kind === undefined) throw new Error(`no scene ${name}`)
  return kind.open({ seed, suite, runner, nodeId: NODE_ID })
}

/** The texts that transactions offer as `tx_gas_limit`, read from their labels. */
function limitsIn(plan: readonly PlannedTransaction[]): readonly string[] {
  const setting = /tx_gas_limit(?:", "([^"]*)"| (\S+))/gi
  return plan.flatMap(({ label }) =>
    [...label.matchAll(setting)].map(([, quoted, plain]) => quoted ?? plain ?? ''),
  )
}

/** Without executing anything. */
function offeredLimits(name: string, seeds: number): ReadonlySet<string> {
  const offered = new Set<string>()
  for (let seed = 1; seed <= seeds; seed++) {
    const scene = open(name, seed, 'cd'.repeat(20))
    for (let plan = scene.next([]); plan !== undefined; plan = scene.next([])) {
      for (const limit of limitsIn(plan)) offered.add(limit)
    }
  }
  return offered
}

/** A chain refuses numbers from 2 ** 63 on. */
const isHuge = (text: string): boolean =>
  /^\+?\d+$/.test(text) && BigInt(text) > BEARABLE_GAS && BigInt(text) < 2n ** 63n

describe('values for tx_gas_limit', () => {
  const ODD = ['', '-1', '99999', '100000', '+300000000', '0300000000', '9223372036854775808', 'x']

  it('are odd but never huge beside random code', () => {
    const offered = [...offeredLimits('mixed', 20)]
    expect(offered).toEqual(expect.arrayContaining(ODD))
    expect(offered.filter(isHuge)).toEqual([])
  })

  it('are odd and huge where nothing loops', () => {
    expect([...offeredLimits('natives', 20)]).toEqual(
      expect.arrayContaining([...ODD, '9007199254740993', '9223372036854775807']),
    )
  })
})

it('never gives millions of rounds of BLAKE2 the gas of a whole transaction', () => {
  // Draws 251,658,252 rounds.
  const scene = open('ethereum', 20_261_226, 'cd'.repeat(20))
  const labels: string[] = []
  for (let plan = scene.next([]); plan !== undefined; plan = scene.next([])) {
    labels.push(...plan.map(({ label }) => label))
  }
  expect(labels.filter((label) => label.includes(' 9 0f00000c'))).toEqual([
    expect.stringMatching(/^run\{ call 9 \w+ with 200000 gas \}$/),
  ])
})

it.each([
  { name: 'mixed', hasLoops: true },
  { name: 'natives', hasLoops: false },
  { name: 'wide-gas', hasLoops: false },
])('executes the scene $name to its end', async ({ name, hasLoops }) => {
  const chain = await memoryChain()
  const { contractAddress: runner } = await chain.send(undefined, RUNNER)
  const scene = open(name, ENDLESS_SEED, runner)
  let receipts: readonly Receipt[] = []
  for (let plan = scene.next([]); plan !== undefined; plan = scene.next(receipts)) {
    // Fails before the block that would never end, because no timeout interrupts an execution.
    expect(hasLoops ? limitsIn(plan).filter(isHuge) : []).toEqual([])
    const { block } = await chain.mine(
      ...plan.map(({ to, data, signer, value }) => chain.transaction(to, data, signer, value)),
    )
    receipts = block.receipts
  }
  expect(chain.store.height()).toBe(26)
})
