import { toHex } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { TableScript } from './table-script.ts'

const LIMIT = 2n ** 63n - 1n
/** Answers with its gas, which it looks at first of all. */
const TELLS_GAS = '5a 6000 52 6020 6000 f3'
const BASE = 21_000n + 16n

const number = (bytes: Uint8Array): bigint => BigInt(`0x${toHex(bytes)}`)

describe('a chain whose transactions may use more gas than a double counts', () => {
  it('tells contracts to the unit what they have, and burns what a failed call was given', async () => {
    const script = await TableScript.start()
    const [teller = '', failing = ''] = await script.deploy(TELLS_GAS, 'fe')
    await script.block(['0x1000', 'setValueByKey(string,string)', 'tx_gas_limit', String(LIMIT)])
    const data = new Uint8Array(4)
    const { receipts } = await script.block(
      { to: teller, data },
      script.run([
        { to: failing, data },
        { to: teller, data },
      ]),
    )
    expect(number(receipts[0]!.output)).toBe(LIMIT - BASE - 2n)
    // One 64th is left for all that follows, and of that again all but one 64th.
    const left = LIMIT / 64n
    const told = number(receipts[1]!.output)
    expect(told).toBeLessThan(left - left / 64n)
    expect(told).toBeGreaterThan(left - left / 64n - 10_000n)
    expect(receipts[1]!.gasUsed).toBeGreaterThan(LIMIT - left)
  })
})
