import { bytesToBigInt, toHex } from '@bcos-ts/common'
import { keccak256 as hash, sha256, sm3 } from '@bcos-ts/crypto'
import { describe, expect, it } from 'vitest'
import { hardforkOf } from './hardfork-of.ts'
import { runCode } from './run-code.ts'

/** Returns the word on top of the stack. */
const RETURN = '60005260206000f3'
/** Adds the first word of the call data to slot 0, and emits an empty log. */
const ADD = '6000356000540160005560006000a0'
const FIVE = '5'.padStart(64, '0')

describe('code without a chain', () => {
  it('returns its output and the remaining gas', () => {
    const { status, output, gasLeft } = runCode(`0x602a${RETURN}`, { hash, gas: 100 })
    expect([status, bytesToBigInt(output), gasLeft]).toEqual(['success', 42n, 82])
    expect(runCode(`602a${RETURN}`, { hash, gas: 17 }).status).toBe('outOfGas')
  })

  it('sees its sender, its block and the hash function', () => {
    const sender = `0x${'aB'.repeat(20)}`
    const wordOf = (code: string) =>
      runCode(code + RETURN, { hash: sm3, sender, context: { blockNumber: 7 } }).output
    expect(['33', '32', '43'].map((code) => bytesToBigInt(wordOf(code)))).toEqual([
      BigInt(sender),
      BigInt(sender),
      7n,
    ])
    expect(toHex(wordOf('6000600020'))).toBe(toHex(sm3(new Uint8Array())))
  })

  it('continues with the storage of an earlier run', () => {
    const first = runCode(ADD, { hash, data: FIVE })
    const second = runCode(ADD, { hash, data: FIVE, storage: first.storage })
    expect([first.storage.get(0n), second.storage.get(0n), second.logs.length]).toEqual([
      5n,
      10n,
      1,
    ])
  })

  it('leaves neither writes nor logs after a revert', () => {
    const storage = new Map([[0n, 1n]])
    const result = runCode(`${ADD}60006000fd`, { hash, data: FIVE, storage })
    expect([result.status, [...result.storage], result.logs]).toEqual(['revert', [[0n, 1n]], []])
  })

  it('reports a call, which fails', () => {
    const { output, calls } = runCode(`${'6000'.repeat(5)}6099610100f1${RETURN}`, { hash })
    expect(bytesToBigInt(output)).toBe(0n)
    expect(calls).toMatchObject([{ kind: 'call', recipient: '99'.padStart(40, '0') }])
  })

  it.each([
    ['hash is undefined', ['00']],
    ['code is 42 (number)', [42, { hash }]],
    ['gas is 100 (bigint)', ['00', { hash, gas: 100n }]],
    ['storage is 0 (number)', ['00', { hash, storage: new Map([[0, 7]]) }]],
    ['storage is -1 (bigint)', ['00', { hash, storage: new Map([[0n, -1n]]) }]],
    ['give a Map', ['00', { hash, storage: { 0: 7 } }]],
    ['context.blockNumber is -1', ['00', { hash, context: { blockNumber: -1 } }]],
    ['context.timestamp is 5 (number)', ['00', { hash, context: { timestamp: 5 } }]],
  ])('says: %s', (message, args) => {
    expect(() => Reflect.apply(runCode, undefined, args)).toThrow(message)
  })

  it.each([
    ['zz', {}, 'COMMON_INVALID_HEX'],
    ['00', { gas: -1 }, 'PROTOCOL_INVALID_OPTION'],
    ['00', { sender: '0x12' }, 'PROTOCOL_INVALID_OPTION'],
  ])('refuses %s with %j', (code, options, error) => {
    expect(() => runCode(code, { hash, ...options })).toThrow(
      expect.objectContaining({ code: error }),
    )
  })
})

describe('runCode with a hardfork', () => {
  /** Returns the SHA-256 of nothing, and reverts when the call fails. */
  const DIGEST = '0x602060006000600060025afa601357600080fd5b60206000f3'

  it('runs the instructions of Osaka, which it otherwise names with the remedy', () => {
    const code = '0x425f5d5f5c5f555f5fa0'
    const options = { hash, storage: new Map([[1n, 2n]]), context: { timestamp: 7n } }
    const { status, storage, logs } = runCode(code, { ...options, hardfork: hardforkOf('osaka') })
    expect([status, logs.length, storage.get(0n), storage.get(1n)]).toEqual(['success', 1, 7n, 2n])
    expect(runCode(code, options).advice).toMatch(/PUSH0.*hardfork "osaka"/)
    expect(runCode(code, { ...options, hardfork: hardforkOf('2.x') }).advice).toMatch(/PUSH0/)
  })

  it.each(['osaka', '2.x'] as const)('connects the precompiled contracts of %s', (hardfork) => {
    const { output, calls } = runCode(DIGEST, { hash, hardfork: hardforkOf(hardfork) })
    expect([output, calls.length]).toEqual([sha256(new Uint8Array()), 1])
    expect(runCode(DIGEST, { hash }).advice).toMatch(/precompiled.*hardfork/)
  })

  it.each(['0x', '0x602a600055', '0x60006000fd', '0xfe', '0x5b600056', '0x600160005533ff'])(
    'gives %s the same result under the rules of 2.x as without a hardfork',
    (code) => {
      const options = { hash, gas: 50_000, storage: new Map([[1n, 2n]]) }
      expect(runCode(code, { ...options, hardfork: hardforkOf('2.x') })).toEqual(
        runCode(code, options),
      )
    },
  )
})
