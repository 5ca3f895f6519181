import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { to0x } from '@bcos-ts/common'
import { guomiSuite, sm3 } from '@bcos-ts/crypto'
import { compileContracts } from '@bcos-ts/fixtures/evm-adapter/standalone/contracts'
import { describe, expect, expectTypeOf, it } from 'vitest'
import { createEvm } from '../../src/index.ts'

const today = compileContracts()
const istanbul = compileContracts('istanbul')
const ALICE = `0x${'a1'.repeat(20)}`
const low = (number: number): string => `0x${number.toString(16).padStart(40, '0')}`
const coded = (code: string): unknown => expect.objectContaining({ code })

describe.each([
  ['osaka', today],
  ['2.x', istanbul],
] as const)('an EVM with the rules of %s', (hardfork, { Shop, Token, Doubler, Linked, Empty }) => {
  function open() {
    const evm = createEvm({ hardfork })
    const shop = evm.deploy(Shop)
    return { evm, shop, token: evm.at(Token.abi, shop.read('token') as string) }
  }

  it('runs contracts that create and call each other, and decodes their events', () => {
    const { shop, token } = open()
    const paid = shop.send('pay', [ALICE, 30])
    const args = { from: shop.address, to: ALICE, amount: 30n }
    expect(paid.events).toEqual([{ address: token.address, name: 'Transfer', args }])
    expect(token.events('Transfer', paid)).toEqual(paid.events)
    expect(token.events('Transfer', shop.deployment!)).toHaveLength(1)
    expect(token.send('transfer', [shop.address, 5n], { from: ALICE }).result).toBe(true)
    expect(token.read('balanceOf', [ALICE])).toBe(25n)
  })

  it('undoes a failed inner call, a read and a simulation', () => {
    const { evm, shop } = open()
    expect(shop.send('attempt', [ALICE, 101])).toMatchObject({ result: false, logs: [] })
    const before = evm.save()
    expect(shop.read('attempt', [ALICE, 1])).toBe(true)
    const data = shop.encode('make', [new Uint8Array(32)])
    expect(evm.simulate({ to: shop.address, data }).status).toBe('success')
    expect(evm.save()).toEqual(before)
    expect(shop.read('attempts')).toBe(0n)
  })

  it('names each kind of failure', () => {
    const { evm, shop } = open()
    expect(() => shop.send('pay', [ALICE, 101])).toThrow(
      'pay(address,uint256) failed: TooPoor(has: 100, needs: 101)',
    )
    expect(() => shop.read('divide', [1, 0])).toThrow(/division or modulo by zero/)
    expect(evm.send({ to: shop.address, data: shop.encode('ask', [ALICE, '0x']) })).toMatchObject({
      status: 'revert',
      reason: 'no answer',
      error: { name: 'Error' },
    })
    const spin = { to: shop.address, data: shop.encode('spin') }
    expect(evm.send({ ...spin, gas: 100_000 }).status).toBe('outOfGas')
    expect(evm.send({ ...spin, gas: 5 }).status).toBe('outOfGas')
    expect(evm.send({ data: '0xfe' }).status).toBe('badInstruction')
    expect(evm.send({ data: '0x00', value: 1 }).status).toBe('insufficientFunds')
    expect(evm.send({ to: low(8), data: '0x01' }).status).toBe('invalidInput')
    expect(() => evm.at(Empty.abi, ALICE).send('run')).toThrow(/has no code/)
    expect(() => shop.read('ask', [low(0x1001), '0x'])).toThrow(/Native contracts/)
  })

  it('has the precompiled contracts', () => {
    const expected = to0x(createHash('sha256').update('abc').digest())
    expect(open().shop.read('digest', ['0x616263'])).toBe(expected)
  })

  it('shows the sender and the block, and no clock', () => {
    const { evm, shop } = open()
    const chainId = hardfork === 'osaka' ? 1337n : 0n
    expect(shop.read('context')).toEqual([evm.defaultSender, 0n, 0n, 0n, chainId])
    evm.setBalance(ALICE, 10)
    const options = { from: ALICE, value: 3, blockNumber: 8, timestamp: 1234 }
    expect(shop.send('context', [], options).result).toEqual([ALICE, 3n, 8n, 1234n, chainId])
    expect(evm.getBalance(shop.address)).toBe(hardfork === 'osaka' ? 3n : 0n)
  })

  it('takes structs, overloads and libraries', () => {
    const { evm, shop } = open()
    expect(shop.read('swap', [{ left: 1, right: 'r' }])).toHaveProperty('left', 2n)
    expect(shop.read('pick(bool)', [true])).toBe(2n)
    expect([shop.read('pick', [1]), shop.read('pick', [true])]).toEqual([1n, 2n])
    expect(() => shop.read('pick', ['1'])).toThrow(/ambiguous.*pick\(bool\)/)
    expect(() => evm.deploy(Linked)).toThrow(/needs the library Doubler/)
    const libraries = { Doubler: evm.deploy(Doubler).address }
    expect(evm.deploy(Linked, [], { libraries }).read('twice', [4])).toBe(8n)
  })

  it('returns to snapshots in any order, and more than once', () => {
    const { evm, shop, token } = open()
    const first = evm.snapshot()
    shop.send('pay', [ALICE, 1])
    const second = evm.snapshot()
    for (const [snapshot, balance] of [
      [first, 0n],
      [second, 1n],
      [first, 0n],
      [second, 1n],
    ] as const) {
      shop.send('pay', [ALICE, 10])
      evm.restore(snapshot)
      expect(token.read('balanceOf', [ALICE])).toBe(balance)
    }
    expect(() => createEvm().restore(first)).toThrow(coded('PROTOCOL_INVALID_OPTION'))
  })

  it('refuses wrong arguments, and changes nothing', () => {
    const { evm, shop } = open()
    const before = evm.save()
    const wrongCalls: object[] = [
      { sender: ALICE },
      { from: '0x12' },
      { from: null },
      { from: undefined },
      { to: undefined },
      { value: -1 },
      { gas: 1.5 },
      { timestamp: '1' },
      { blockNumber: 2n ** 53n },
    ]
    for (const wrong of wrongCalls) {
      expect(() => shop.send('pay', [ALICE, 1], wrong)).toThrow(coded('PROTOCOL_INVALID_OPTION'))
      expect(() => evm.send({ to: ALICE, ...wrong })).toThrow(coded('PROTOCOL_INVALID_OPTION'))
    }
    expect(() => shop.send('pay', [ALICE])).toThrow(coded('PROTOCOL_INVALID_ABI'))
    expect(() => shop.send('toString')).toThrow(/is unknown; the ABI has: .*pay\(/)
    expect(() => evm.deploy(Empty)).toThrow(/interface/)
    for (const artifact of [null, '0x00', {}, { abi: [] }, { abi: [], bytecode: 'xyz' }])
      expect(() => evm.deploy(Object(artifact))).toThrow(coded('COMMON_INVALID_ARGUMENT'))
    expect(evm.save()).toEqual(before)
  })
})

describe('code for other rules', () => {
  it('fails under those of 2.x with the remedy, also in an inner call', () => {
    const evm = createEvm({ hardfork: '2.x' })
    expect(() => evm.deploy(today.Token, [1])).toThrow(/PUSH0.*hardfork "osaka".*evmVersion/)
    const shop = evm.deploy(istanbul.Shop)
    evm.setCode(ALICE, '0x6001600060005e00')
    expect(() => shop.read('ask', [ALICE, '0x'])).toThrow(/no answer.*MCOPY/)
    expect(() => shop.read('ask', [low(0x100), '0x'])).toThrow(
      /lack the precompiled contract 0x100/,
    )
    expect(() => shop.read('divide', [1, 0])).toThrow(/\(panic 0x12\)$/)
  })

  it('hashes with SM3 in the national suite, and refuses code for the other', () => {
    const evm = createEvm({ suite: guomiSuite })
    evm.setCode(ALICE, '0x5f5f205f5260205ff3')
    expect(evm.send({ to: ALICE }).output).toEqual(sm3(new Uint8Array()))
    expect(() => evm.deploy(today.Token, [1])).toThrow(/SM3/)
  })
})

it('loads the curves of Osaka at their first use', () => {
  // Node.js loads them itself, so this needs the built package.
  const program = `import { createEvm } from '@bcos-ts/evm-adapter'
    const { status, output } = createEvm().send({ to: '${low(0x0b)}', data: new Uint8Array(256) })
    console.log(status, String(output.length))`
  const options = { cwd: import.meta.dirname, input: program, encoding: 'utf8' } as const
  expect(execFileSync(process.execPath, ['--input-type=module'], options)).toBe('success 128\n')
})

it('derives types from an ABI', () => {
  const amount = { name: 'supply', type: 'uint256' } as const
  const owner = { name: 'owner', type: 'address' } as const
  const abi = [
    { type: 'constructor', inputs: [amount] },
    { type: 'function', name: 'balanceOf', inputs: [owner], outputs: [amount] },
  ] as const
  const token = createEvm().deploy({ ...today.Token, abi }, [5], { from: ALICE })
  expectTypeOf(token.read('balanceOf', [ALICE])).toEqualTypeOf<bigint>()
  // @ts-expect-error -- the argument is missing
  expect(() => token.read('balanceOf')).toThrow(/0 values/)
  // @ts-expect-error -- the name is unknown
  expect(() => token.read('other', [ALICE])).toThrow(/unknown/)
})
