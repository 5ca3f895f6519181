import { concatBytes } from '@bcos-ts/common'
import { memoryChain, suite } from '@bcos-ts/fixtures/node/memory-chain'
import { TransactionStatus } from '@bcos-ts/protocol'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { expect, it } from 'vitest'

const RING = '5005'.padStart(40, '0')
const VERIFY = 'ringSigVerify(string,string,string)'

/** A call with a ring whose numbers have this many hexadecimal digits. Its signature is invalid. */
function verification(members: number, digits: number): Uint8Array {
  const number = `${'f'.repeat(digits)}h`
  const text = (entries: readonly (readonly [string, string])[]): string =>
    btoa(JSON.stringify(Object.fromEntries(entries)))
  const ring = Array.from({ length: members }, (_, i) => [
    [`pk${i}`, number] as const,
    [`s${i}`, number] as const,
  ]).flat()
  const signature = text([['C', '1.'], ['Y', '2.'], ['num', String(members)], ...ring])
  const parameters = text([
    ['g', '2.'],
    ['p', number],
    ['q', number],
  ])
  const values = encodeAbi(['string', 'string', 'string'], [signature, 'message', parameters])
  return concatBytes(selectorOf(VERIFY, suite), values)
}

it('refuses signatures whose check would stop the group', async () => {
  const chain = await memoryChain()
  const small = await chain.send(RING, verification(4, 256))
  expect(small.status).toBe(TransactionStatus.none)
  // Their check would take minutes, for 20,000 gas.
  const large = await chain.send(RING, verification(200, 2048))
  expect(large.status).toBe(TransactionStatus.precompiledError)
})
