import { readFileSync } from 'node:fs'
import { textToBytes, toHex } from '@bcos-ts/common'
import { keccak256 } from '@bcos-ts/crypto'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { World } from '@bcos-ts/fixtures/precompiled/world'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { describe, expect, it } from 'vitest'
import { nativeAddress } from '../../src/index.ts'
import { Calls } from '../calls.ts'

interface Case {
  readonly name: string
  readonly expect: {
    readonly bool?: boolean
    readonly string?: string
    readonly int256?: number
    readonly revert?: string
  }
  readonly output?: string
  readonly outputKeccak?: string
  readonly precompiledGas?: number
}

interface SignatureCase extends Case {
  readonly signature: string
  readonly message: string
}

interface Vectors {
  readonly paillier: {
    readonly add: readonly (Case & { readonly cipher1: string; readonly cipher2: string })[]
  }
  readonly ring: { readonly verify: readonly (SignatureCase & { readonly paramInfo: string })[] }
  readonly group: {
    readonly groups: readonly {
      readonly gpk: string
      readonly param: string
      readonly cases: readonly (SignatureCase & {
        readonly gpkInfo?: string
        readonly pbcParams?: string
      })[]
    }[]
  }
}

const vectors: Vectors = JSON.parse(
  readFileSync(fileOf('privacy', 'vectors/contracts.json'), 'utf8'),
)

const world = await new World().start()
const calls = new Calls(world.open(), world.suite)

/** Compares output and gas of a call with the recorded ones. */
function expectAnswer(
  address: number,
  signature: string,
  { args, ...one }: Case & { readonly args: readonly string[] },
): void {
  const outcome = calls.raw(nativeAddress(address), calls.input(signature, args))
  if (one.expect.revert !== undefined) {
    expect(outcome).toEqual({ type: 'failed', text: one.expect.revert })
    return
  }
  const output = outcome.type === 'done' ? outcome.output : textToBytes(outcome.text)
  if (one.output !== undefined) expect(toHex(output)).toBe(one.output)
  if (one.outputKeccak !== undefined) expect(toHex(keccak256(output))).toBe(one.outputKeccak)
  if (one.expect.string !== undefined) {
    expect(toHex(output)).toBe(toHex(encodeAbi(['string'], [one.expect.string])))
  }
  expect(outcome).toMatchObject({ type: 'done', gas: one.precompiledGas })
}

describe('the contracts for privacy answer as the libraries of 2.9.1', () => {
  it.each(vectors.paillier.add)('Paillier: $name', ({ cipher1, cipher2, ...one }) => {
    expectAnswer(0x5003, 'paillierAdd(string,string)', { ...one, args: [cipher1, cipher2] })
  })

  it.each(vectors.ring.verify)('RingSig: $name', ({ signature, message, paramInfo, ...one }) => {
    const args = [signature, message, paramInfo]
    expectAnswer(0x5005, 'ringSigVerify(string,string,string)', { ...one, args })
  })

  const groupCases = vectors.group.groups.flatMap(({ gpk, param, cases }) =>
    cases.map(({ gpkInfo = gpk, pbcParams = param, signature, message, ...one }) => ({
      ...one,
      args: [signature, message, gpkInfo, pbcParams],
    })),
  )
  it.each(groupCases)('GroupSig: $name', (one) => {
    expectAnswer(0x5004, 'groupSigVerify(string,string,string,string)', one)
  })
})
