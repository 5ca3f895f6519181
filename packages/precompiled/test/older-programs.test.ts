/** Programs in the style of earlier releases. The type check is part of each test. */
import { helloWorld, native, type NativeFrame, refuse } from '@bcos-ts/precompiled'
import { versionRules, ZERO_HASH } from '@bcos-ts/protocol'
import { expect, it } from 'vitest'
import { GasMeter, STANDARD_PRICES } from '../src/framework/gas-meter.ts'
import { ALICE } from './calls.ts'
import { World } from './world.ts'

/** A frame without `rules` and `mayWork`. */
async function olderFrame() {
  const world = await new World().start()
  return {
    self: undefined,
    tables: world.open().tables,
    suite: world.suite,
    blockNumber: 1,
    parentHash: ZERO_HASH,
    origin: ALICE,
    sender: ALICE,
    gas: new GasMeter(STANDARD_PRICES),
    objects: { add: () => refuse('no objects'), get: () => refuse('no objects') },
  }
}

const termsOf = ({ rules, mayWork }: NativeFrame): string => `${rules.supported} ${mayWork(1)}`
const terms = native('terms() view returns (string)', { run: (call) => termsOf(call) })

it('calls a built-in function with a frame without `rules` and `mayWork`', async () => {
  const frame = await olderFrame()
  const [get, set] = helloWorld.functions
  expect(set?.run(frame, ['Hello!'])).toBe(1)
  expect(get?.run(frame, [])).toBe('Hello!')
})

it('reads `rules` and `mayWork` in a function, whatever frame it is called with', async () => {
  const frame = await olderFrame()
  expect(terms.run(frame, [])).toBe('2.9.0 true')
  expect(terms.run({ ...frame, rules: versionRules('2.4.0') }, [])).toBe('2.4.0 true')
  expect(terms.run({ ...frame, mayWork: () => false }, [])).toBe('2.9.0 false')
})
