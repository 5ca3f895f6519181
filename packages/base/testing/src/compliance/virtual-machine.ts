import { bigIntToBytes, bytesToBigInt, EMPTY_BYTES, fromHex, toHex } from '@bcos-ts/common/internal'
import { DEFAULT_RULES, type VersionRules } from '@bcos-ts/protocol/internal'
import {
  createDeadline,
  type NestedResult,
  type VirtualMachine,
  type VmFrame,
  type VmHost,
  type VmMessage,
  type VmStatus,
} from '@bcos-ts/protocol/ports'
import { describe, expect, it } from 'vitest'
import { simulatedHash } from '../simulator/suite.ts'

/** What the suite gives a machine. It is an `InterpreterInit` of `@bcos-ts/evm-adapter`. */
export interface VirtualMachineTestInit {
  /** The hash of the chain, for SHA3. */
  readonly hash: (message: Uint8Array) => Uint8Array
  readonly isFreeStorage: boolean
  readonly rules: VersionRules
}

const [ORIGIN, SENDER, SELF, OTHER] = ['0a', '0b', '0c', '0d'].map((byte) => byte.repeat(20)) as [
  string,
  string,
  string,
  string,
]
const GAS = 100_000
const MESSAGE: VmMessage = {
  kind: 'call',
  isStatic: false,
  depth: 0,
  gas: GAS,
  sender: SENDER,
  recipient: SELF,
  codeAddress: SELF,
  value: 5n,
  data: Uint8Array.of(0xab),
}
const ALL_ONES = 2n ** 256n - 1n
const LOOP = '5b 6000 56'
/** Returns the top of the stack, for 15 gas with the first word of memory. */
const RETURN_TOP = '6000 52 6020 6000 f3'

const word = (value: bigint): string => toHex(bigIntToBytes(value, 32))

/** Code that leaves a value, that value, and its gas. */
const VALUES: readonly (readonly [name: string, code: string, value: bigint, gas: number])[] = [
  ['ADD', '6002 6003 01', 5n, 9],
  ['SUB below zero', '6001 6000 03', ALL_ONES, 9],
  ['MUL beyond 256 bits', '6002 6000 19 02', ALL_ONES - 1n, 14],
  ['DIV by zero', '6000 6007 04', 0n, 11],
  ['SDIV', '6002 6003 19 05', ALL_ONES - 1n, 14],
  ['MULMOD without overflow', '600c 6000 19 80 09', 9n, 20],
  ['EXP', '6003 6002 0a', 8n, 66],
  ['SLT', '6000 6000 19 12', 1n, 12],
  ['SAR', '6000 19 6001 1d', ALL_ONES, 12],
  ['JUMPI', '6001 6006 57 fe 5b 6009', 9n, 20],
  ['SHA3 of the chain', '6020 6000 20', bytesToBigInt(simulatedHash(new Uint8Array(32))), 42],
  ['ADDRESS', '30', BigInt(`0x${SELF}`), 2],
  ['ORIGIN', '32', BigInt(`0x${ORIGIN}`), 2],
  ['CALLER', '33', BigInt(`0x${SENDER}`), 2],
  ['CALLVALUE', '34', 5n, 2],
  ['CALLDATALOAD beyond the data', '6000 35', 0xabn << 248n, 6],
  ['GASPRICE', '3a', 3n, 2],
  ['TIMESTAMP in milliseconds', '42', 1_600_000_000_123n, 2],
  ['NUMBER', '43', 7n, 2],
  ['GAS', '5a', BigInt(GAS - 2), 2],
  ['BLOCKHASH', '6006 40', 6n, 23],
  ['BALANCE', '30 31', 11n, 702],
  ['EXTCODESIZE', '30 3b', 1n, 702],
  ['SLOAD at the price of the chain', '6001 54', 42n, 203],
]

const FAILURES: readonly (readonly [string, string, VmStatus, Partial<VmMessage>?])[] = [
  ['an endless loop', LOOP, 'outOfGas'],
  ['memory that it cannot pay', '6000 63ffffff00 52', 'outOfGas'],
  ['an invalid instruction', 'fe', 'badInstruction'],
  ['a jump into the data of a PUSH', '6004 56 605b', 'badJump'],
  ['too few operands', '01', 'stackUnderflow'],
  ['more than 1024 values', '5b 6000 6000 56', 'stackOverflow'],
  ['a copy beyond the return data', '6001 6000 6000 3e', 'invalidMemoryAccess'],
  ['SSTORE in a static call', '6001 6000 55', 'staticViolation', { isStatic: true }],
  ['LOG in a static call', '6000 6000 a0', 'staticViolation', { isStatic: true }],
  ['CREATE in a static call', '6000 6000 6000 f0', 'staticViolation', { isStatic: true }],
  ['SSTORE without permission', '6001 6000 55', 'permissionDenied', { recipient: OTHER }],
]

/** Each asks for 4096 gas and one word of output. */
const CALLS: readonly (readonly [code: string, message: Partial<VmMessage>, gas: number])[] = [
  [`6000 73${OTHER} 611000 f1`, { kind: 'call', sender: SELF, recipient: OTHER, value: 0n }, 724],
  [`6000 73${OTHER} 611000 f2`, { kind: 'callcode', sender: SELF, recipient: SELF }, 724],
  [
    `73${OTHER} 611000 f4`,
    { kind: 'delegatecall', sender: SENDER, recipient: SELF, value: 5n },
    721,
  ],
  [`73${OTHER} 611000 fa`, { kind: 'staticcall', recipient: OTHER, isStatic: true }, 721],
]
const CALL_AREAS = '6020 6000 6000 6000'

/** A host whose slot 1 is 42, and that lists what code changes. */
function createHost(effects: unknown[][]): VmHost {
  const context = { origin: ORIGIN, gasPrice: 3n, blockNumber: 7, gasLimit: 0n }
  return {
    context: { ...context, timestamp: 1_600_000_000_123n },
    getStorage: (address, slot) => (address === SELF && slot === 1n ? 42n : 0n),
    mayWriteStorage: (address) => address === SELF,
    setStorage: (...write) => void effects.push(['write', ...write]),
    getBalance: () => 11n,
    getCodeSize: () => 1,
    getCode: () => Uint8Array.of(0),
    getCodeHash: () => simulatedHash(Uint8Array.of(0)),
    getBlockHash: (number) => bigIntToBytes(BigInt(number), 32),
    emitLog: ({ address, topics, data }) =>
      void effects.push(['log', address, ...[...topics, data].map((bytes) => toHex(bytes))]),
    addRefund: (gas) => void effects.push(['refund', gas]),
    selfDestruct: (...accounts) => void effects.push(['destroy', ...accounts]),
  }
}

/** The end of a frame, in a form that is easy to compare. */
function finish(frame: VmFrame) {
  const turn = frame.run()
  if (turn.type === 'call') return { status: `a further ${turn.message.kind}` }
  const { status, gasLeft, output } = turn.result
  return { status, gas: GAS - gasLeft, output: toHex(output) }
}

const returning = (returnData: Uint8Array, gasLeft: number): NestedResult => ({
  isSuccess: true,
  gasLeft,
  returnData,
})

/**
 * What every `VirtualMachine` must do for an executor: samples of each kind of instruction with the gas prices of 2.9,
 * every status, calls in turns, and the limits of time and work. It does not replace the state tests of Ethereum.
 *
 * @example
 * ```ts
 * describeVirtualMachine('interpreter', createInterpreter)
 * ```
 */
export function describeVirtualMachine(
  name: string,
  create: (init: VirtualMachineTestInit) => VirtualMachine,
): void {
  const open = (isFreeStorage = false) => {
    const machine = create({ hash: simulatedHash, isFreeStorage, rules: DEFAULT_RULES })
    const effects: unknown[][] = []
    const start = (code: string, message?: Partial<VmMessage>, host?: Partial<VmHost>): VmFrame => {
      const bytes = fromHex(code.replaceAll(' ', ''))
      // Init code has no hash.
      const vmCode =
        message?.kind === 'create' ? { bytes } : { bytes, hash: toHex(simulatedHash(bytes)) }
      return machine.start(vmCode, { ...MESSAGE, ...message }, { ...createHost(effects), ...host })
    }
    return { start, effects }
  }

  describe(`VirtualMachine compliance: ${name}`, () => {
    it.each(VALUES)('computes and charges %s', (_, code, value, gas) => {
      const expected = { status: 'success', gas: gas + 15, output: word(value) }
      const { start } = open()
      // A machine may run known code in another way.
      for (let run = 0; run < 2; run++) expect(finish(start(code + RETURN_TOP))).toEqual(expected)
    })

    for (const [title, code, status, message] of FAILURES) {
      it(`ends with ${status} for ${title}, and changes nothing`, () => {
        const { start, effects } = open()
        expect(finish(start(code, message)).status).toBe(status)
        expect(effects).toEqual([])
      })
    }

    it('returns data and unused gas with a revert', () => {
      const frame = open().start('6009 6000 52 6020 6000 fd')
      expect(finish(frame)).toEqual({ status: 'revert', gas: 18, output: word(9n) })
    })

    it('writes storage through its host, at the prices of the chain', () => {
      const { start, effects } = open()
      expect(finish(start('6009 6000 55')).gas).toBe(20_006)
      expect(finish(start('6009 6001 55')).gas).toBe(5006)
      expect(effects.splice(0)).toEqual([0n, 1n].map((slot) => ['write', SELF, slot, 9n]))
      expect(finish(start('6000 6001 55')).gas).toBe(5006)
      expect(effects).toContainEqual(['refund', 15_000])
      expect(finish(open(true).start('6009 6000 55')).gas).toBe(1206)
    })

    it('passes logs and self-destruction to its host', () => {
      const { start, effects } = open()
      expect(finish(start('6009 6001 6000 a1')).gas).toBe(770)
      expect(finish(start(`73${OTHER} ff`)).status).toBe('success')
      expect(effects).toEqual([
        ['log', SELF, word(9n), '00'],
        ['destroy', SELF, OTHER],
      ])
    })

    for (const [code, message, gas] of CALLS) {
      it(`returns a ${message.kind} to the executor, and continues with its result`, () => {
        const { start } = open()
        const frame = start(`${CALL_AREAS} ${code} 6020 52 6040 6000 f3`)
        expect(frame.run()).toMatchObject({
          type: 'call',
          message: { ...message, depth: 1, gas: 4096, codeAddress: OTHER },
        })
        // The callee runs while its caller waits. They share neither stack nor memory.
        expect(finish(start(`6007 ${RETURN_TOP}`)).output).toBe(word(7n))
        frame.resume(returning(bigIntToBytes(8n, 32), 1000))
        const output = word(8n) + word(1n)
        expect(finish(frame)).toEqual({ status: 'success', gas: gas + 3096 + 15, output })
      })
    }

    it('gives a creation all but one 64th of its gas, and pushes the new address', () => {
      const frame = open().start(`6001 6000 6000 f0 ${RETURN_TOP}`)
      const left = GAS - 32_012
      const gas = left - Math.floor(left / 64)
      const message = { kind: 'create', sender: SELF, depth: 1, gas, data: Uint8Array.of(0) }
      expect(frame.run()).toMatchObject({ type: 'call', message })
      frame.resume({ ...returning(EMPTY_BYTES, gas), createdAddress: OTHER })
      expect(finish(frame).output).toBe(word(BigInt(`0x${OTHER}`)))
    })

    it('gives init code no call data, and does not confuse two of them', () => {
      const { start } = open()
      expect(finish(start(`36 ${RETURN_TOP}`, { kind: 'create' })).output).toBe(word(0n))
      expect(finish(start(`43 ${RETURN_TOP}`, { kind: 'create' })).output).toBe(word(7n))
    })

    it('lets a call at depth 1024 fail without a turn', () => {
      const frame = open().start(`${CALL_AREAS} ${CALLS[0]?.[0]} ${RETURN_TOP}`, { depth: 1024 })
      expect(finish(frame)).toMatchObject({ status: 'success', output: word(0n) })
    })

    it('checks the deadline, and lets its error through', () => {
      const late = new Error('late')
      let checks = 0
      const deadline = createDeadline(GAS / 10, () => {
        if (++checks === 3) throw late
      })
      const frame = open().start(LOOP, { gas: 100 * GAS }, { deadline })
      expect(() => frame.run()).toThrow(late)
    })

    it('reports its gas as work, also before a long frame ends', () => {
      const reports: number[] = []
      const countWork = (work: number): void => void reports.push(work)
      const { start } = open()
      finish(start(`6002 6003 01 ${RETURN_TOP}`, {}, { countWork }))
      expect(reports.splice(0).reduce((sum, work) => sum + work, 0)).toBe(24)
      finish(start(LOOP, { gas: 5_000_000 }, { countWork }))
      expect(reports.length).toBeGreaterThan(1)
    })
  })
}
