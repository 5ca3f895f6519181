import { bigIntToBytes, bytesToBigInt, EMPTY_BYTES, fromHex } from '@bcos-ts/common/internal'
import {
  createDeadline,
  type EthereumHost,
  type EthereumMachine,
  type VmFrame,
  type VmMessage,
  type VmStatus,
} from '@bcos-ts/protocol/internal/ports'
import { describe, expect, it } from 'vitest'

const [SELF, OTHER, DELEGATE] = ['0c', '0d', '0e'].map((byte) => byte.repeat(20)) as [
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
  sender: OTHER,
  recipient: SELF,
  codeAddress: SELF,
  value: 0n,
  data: EMPTY_BYTES,
}
/** Returns the top of the stack, for 13 gas with the first word of memory. */
const RETURN_TOP = '5f 52 6020 5f f3'

/** Code that leaves a value, that value, and its gas. */
const VALUES: readonly (readonly [name: string, code: string, value: bigint, gas: number])[] = [
  ['CLZ', '6001 1e', 255n, 8],
  ['TIMESTAMP of the host', '42', 21n, 2],
  ['CHAINID of the host', '46', 22n, 2],
  ['BASEFEE', '48', 3n, 2],
  ['BLOBHASH', '5f 49', 0n, 5],
  ['BLOBBASEFEE', '4a', 4n, 2],
  ['BLOCKHASH', '6006 40', 6n, 23],
  ['a cold and a warm BALANCE', '33 31 33 31 01', 22n, 2707],
  ['EXTCODESIZE of code that starts with 0xef00', '33 3b', 3n, 2602],
  ['a cold and a warm SLOAD', '6001 54 6001 54 01', 84n, 2209],
  ['TLOAD', '5f 5c', 8n, 102],
  ['MCOPY over known memory', '6007 5f 52 6001 601f 601e 5e 5f 51', 0x707n, 28],
]

/** The statuses that a receipt tells apart, whatever follows in the code. */
const FAILURES: readonly (readonly [string, string, VmStatus, Partial<VmMessage>?])[] = [
  ['an invalid instruction before a missing operand', 'fe 01', 'badInstruction'],
  ['a jump into the data of a PUSH', '6004 56 605b', 'badJump'],
  [
    'SSTORE without permission before a missing operand',
    '6001 5f 55 01',
    'permissionDenied',
    { recipient: OTHER },
  ],
  ['TSTORE in a static call', '5f 5f 5d', 'staticViolation', { isStatic: true }],
  ['too much init code', '6065 5f 5f f0', 'outOfGas'],
]

/** A host whose slot 1 is 42, and that lists what code changes. */
function createHost(effects: unknown[][]): EthereumHost {
  const warm = new Set<string>()
  const isCold = (key: string): boolean => !warm.has(key) && warm.add(key).has(key)
  const stored = (_: string, slot: bigint): bigint => (slot === 1n ? 42n : 0n)
  const note =
    (name: string) =>
    (...args: readonly unknown[]): void =>
      void effects.push([name, ...args])
  return {
    context: { origin: OTHER, gasPrice: 0n, blockNumber: 7, gasLimit: 0n, timestamp: 0n },
    block: { coinbase: OTHER, baseFee: 3n, blobBaseFee: 4n, prevRandao: 0n, initCodeBytesMax: 100 },
    getTimestamp: () => 21n,
    getChainId: () => 22n,
    warmAccount: isCold,
    warmSlot: (address, slot) => isCold(`${address} ${slot}`),
    getStorage: stored,
    getOriginalStorage: stored,
    mayWriteStorage: (address) => address === SELF,
    getTransient: () => 8n,
    getBalance: () => 11n,
    getDelegate: (address) => (address === OTHER ? DELEGATE : undefined),
    getCodeSize: () => 3,
    getCode: () => fromHex('ef0001'),
    getCodeHash: () => new Uint8Array(32),
    getBlockHash: (number) => bigIntToBytes(BigInt(number), 32),
    setStorage: note('write'),
    setTransient: note('transient'),
    emitLog: note('log'),
    addRefund: note('refund'),
    selfDestruct: note('destroy'),
  }
}

function finish(frame: VmFrame) {
  const turn = frame.run()
  if (turn.type === 'call') return { status: `a further ${turn.message.kind}` }
  const { status, gasLeft, output } = turn.result
  return { status, gas: GAS - gasLeft, output: bytesToBigInt(output) }
}

/**
 * What every `EthereumMachine` must do for an executor: its use of the host, the statuses that receipts tell apart, and the
 * limits of time and work. It does not replace the state tests of Ethereum.
 *
 * @example
 * ```ts
 * describeEthereumMachine('interpreter', createInterpreter({ hash }).ofEthereum!())
 * ```
 */
export function describeEthereumMachine(name: string, machine: EthereumMachine): void {
  const open = (code: string, message?: Partial<VmMessage>, host?: Partial<EthereumHost>) => {
    const effects: unknown[][] = []
    const vmCode = { bytes: fromHex(code.replaceAll(' ', '')), hash: code }
    const frame = machine.start(
      vmCode,
      { ...MESSAGE, ...message },
      { ...createHost(effects), ...host },
    )
    return { frame, effects }
  }

  describe(`EthereumMachine compliance: ${name}`, () => {
    it.each(VALUES)('computes and charges %s', (_, code, output, gas) => {
      // A machine may run known code in another way.
      for (let run = 0; run < 2; run++) {
        expect(finish(open(code + RETURN_TOP).frame)).toEqual({
          status: 'success',
          gas: gas + 13,
          output,
        })
      }
    })

    for (const [title, code, status, message] of FAILURES) {
      it(`ends with ${status} for ${title}, and changes nothing`, () => {
        const { frame, effects } = open(code, message)
        expect(finish(frame)).toMatchObject({
          status,
          gas: status === 'permissionDenied' ? 22_105 : GAS,
        })
        expect(effects).toEqual([])
      })
    }

    it('writes through its host, with net prices', () => {
      const { frame, effects } = open('5f 6001 55 6005 6002 5d 33 ff')
      expect(finish(frame)).toMatchObject({ status: 'success', gas: 12_713 })
      expect(effects).toEqual([
        ['refund', 4800],
        ['write', SELF, 1n, 0n],
        ['transient', SELF, 2n, 5n],
        ['destroy', SELF, OTHER],
      ])
    })

    it('makes a call whatever follows it', () => {
      const { frame } = open('5f 5f 5f 5f 33 611000 fa 01 01')
      expect(frame.run()).toMatchObject({
        message: { kind: 'staticcall', codeAddress: OTHER, gas: 4096, depth: 1 },
      })
    })

    it('creates from init code that starts with 0xef00, and passes on the data of every failure', () => {
      const { frame } = open(`61ef00 5f 52 6002 601e 5f f0 50 3d ${RETURN_TOP}`)
      expect(frame.run()).toMatchObject({ message: { kind: 'create', data: fromHex('ef00') } })
      frame.resume({ isSuccess: false, gasLeft: 0, returnData: new Uint8Array(5) })
      expect(finish(frame)).toMatchObject({ output: 5n })
    })

    it('reports the gas of its own instructions', () => {
      let work = 0
      const { frame } = open(
        '5f 5f 5f 5f 6001 33 611000 f1 6001 56',
        {},
        { countWork: (gas) => void (work += gas) },
      )
      frame.run()
      frame.resume({ isSuccess: true, gasLeft: 1000, returnData: EMPTY_BYTES })
      expect(finish(frame).status).toBe('badJump')
      expect(work).toBe(16 + 2 * 2600 + 9000 + 11)
    })

    it('is stopped by its deadline, and runs the next frame', () => {
      const deadline = createDeadline(1000, () => expect.fail('too long'))
      expect(() => open('5b 5f 56', { gas: 2 ** 50 }, { deadline }).frame.run()).toThrow('too long')
      expect(finish(open('00').frame).status).toBe('success')
    })
  })
}
