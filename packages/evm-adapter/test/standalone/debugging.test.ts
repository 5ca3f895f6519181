import { compile } from '@bcos-ts/fixtures/evm-adapter/standalone/compile'
import { describe, expect, it, vi } from 'vitest'
import { createEvm, formatTrace, type StateSource } from '../../src/index.ts'
import { Runner } from '../../src/standalone/runner.ts'

const artifact = compile(
  `contract Vault { mapping(uint => uint) public slots; event Put(uint key); error Full(uint most);
    function put(uint n) public returns (uint) { if (n > 20) revert Full(20); for (uint i; i < n; i++) slots[i] = i + 1; emit Put(n); return n; }
    function fill(uint n) public { for (uint i; i < n; i++) slots[i] = i + 1; }
    function clear(uint n) public { for (uint i; i < n; i++) delete slots[i]; }
    function clock() public view returns (uint, uint) { return (block.number, block.timestamp); } }
  contract Clerk { event Began(string note); Vault public vault = new Vault();
    function put(uint n) public { emit Began("hi"); vault.put(1); vault.put(n); }
    function deep(uint depth) public { if (depth == 0) vault.fill(20); else this.deep(depth - 1); }
    function attempt() public { try vault.fill(20) {} catch {} } }`,
  'istanbul',
)
const ALICE = `0x${'a1'.repeat(20)}`

describe.each(['osaka', '2.x'] as const)('under the rules of %s', (hardfork) => {
  function open() {
    const evm = createEvm({ hardfork })
    const clerk = evm.deploy(artifact('Clerk'))
    return {
      evm,
      clerk,
      vault: evm.at(artifact('Vault').abi, clerk.read('vault') as string, 'Vault'),
    }
  }

  it('a trace has the calls, events, results and reasons in their order', () => {
    const { evm, clerk } = open()
    const call = { to: clerk.address, data: clerk.encode('put', [21]) }
    const { trace, ...result } = evm.simulate({ ...call, trace: true })
    expect(result).toEqual(evm.simulate(call))
    expect(formatTrace(trace).split('\n')).toEqual([
      'Clerk.put(n: 21) failed: Full(most: 20)',
      '  emit Began(note: "hi")',
      '  Vault.put(n: 1) returned 1',
      '    emit Put(key: 1)',
      '  Vault.put(n: 21) failed: Full(most: 20)',
    ])
    expect(trace?.gasUsed).toBe(result.gasUsed)
    expect(trace?.calls[1]).toMatchObject({ from: clerk.address, error: { args: { most: 20n } } })
  })

  it('a trace shows creations, and calls that never start', () => {
    const { evm, clerk } = open()
    const { deployment } = evm.deploy(artifact('Clerk'), [], { trace: true, name: 'Second' })
    expect(formatTrace(deployment?.trace)).toBe('create Second\n  create Vault')
    const refused = evm.send({ to: clerk.address, data: '0x01', gas: 10, trace: true })
    expect(formatTrace(refused.trace)).toMatch(/^Clerk\(0x01\) failed: out of gas/)
    expect(() => formatTrace(evm.send({ to: clerk.address }).trace)).toThrow('trace: true')
  })

  it('an estimate takes at most three runs', () => {
    const { evm, clerk, vault } = open()
    vault.send('fill', [20])
    for (const call of [
      { to: clerk.address, data: clerk.encode('deep', [12]) },
      { to: clerk.address, data: clerk.encode('put', [3]) },
      { to: vault.address, data: vault.encode('clear', [20]) },
      { to: vault.address, data: vault.encode('fill', [20]) },
    ]) {
      using run = vi.spyOn(Runner.prototype, 'run')
      evm.estimateGas(call)
      expect(run.mock.calls.length).toBeLessThanOrEqual(3)
    }
  })

  it('an estimate is the lowest limit that works, after refunds and in deep calls', () => {
    const { evm, clerk, vault } = open()
    for (const call of [
      { to: clerk.address, data: clerk.encode('deep', [12]) },
      { to: vault.address, data: vault.encode('clear', [20]) },
    ]) {
      const gas = evm.estimateGas(call)
      expect(evm.simulate({ ...call, gas: gas - 1 }).status).not.toBe('success')
      const { status, gasUsed } = evm.send({ ...call, gas })
      expect([status, gasUsed < gas]).toEqual(['success', true])
    }
    expect(() => clerk.estimateGas('put', [21])).toThrow('put(uint256) failed: Full(most: 20)')
  })

  it('an estimate lets no inner call fail that a contract would catch', () => {
    const { evm, clerk, vault } = open()
    const before = evm.save()
    const gas = clerk.estimateGas('attempt')
    expect(evm.save()).toEqual(before)
    clerk.send('attempt', [], { gas })
    expect(vault.read('slots', [19])).toBe(20n)
  })

  it('the block stays once it is set, also in snapshots and saved states', () => {
    const { evm, vault } = open()
    evm.setBlock({ timestamp: 1000 })
    evm.setBlock({ blockNumber: 7 })
    expect(vault.read('clock', [], { timestamp: 5 })).toEqual([7n, 5n])
    const snapshot = evm.snapshot()
    evm.setBlock({ blockNumber: 2n ** 53n - 1n, timestamp: 2n ** 63n - 1n })
    const replica = createEvm({ hardfork })
    replica.load(evm.save())
    expect([replica.block, replica.save()]).toEqual([evm.block, evm.save()])
    evm.restore(snapshot)
    expect(vault.read('clock')).toEqual([7n, 1000n])
    expect(() => evm.setBlock({ timestamp: -1 })).toThrow('timestamp')
  })

  it('setNonce chooses the address of the next contract', () => {
    const [evm, other] = [createEvm({ hardfork }), createEvm({ hardfork })]
    evm.deploy(artifact('Vault'), [], { from: ALICE })
    other.setNonce(ALICE, 1)
    const [one, two] = [evm, other].map((at) => at.deploy(artifact('Vault'), [], { from: ALICE }))
    expect(two?.address).toBe(one?.address)
    expect(() => evm.setNonce(ALICE, 2n ** 64n)).toThrow('nonce')
  })

  describe('a source of state', () => {
    function fork(wrap: <T>(answer: T) => T | Promise<T>) {
      const base = open()
      base.vault.send('fill', [3])
      const asked: unknown[] = []
      const state: StateSource = {
        account(address) {
          asked.push(address)
          return wrap({ code: base.evm.getCode(address), nonce: base.evm.getNonce(address) })
        },
        storage(address, slot) {
          asked.push(address + slot)
          return wrap(base.evm.getStorage(address, slot))
        },
      }
      const evm = createEvm({ hardfork, state })
      return { base, asked, evm, vault: evm.at(artifact('Vault').abi, base.vault.address) }
    }

    it('is asked once for each value, and a written 0 hides its value', () => {
      const { base, asked, evm, vault } = fork((answer) => answer)
      const snapshot = evm.snapshot()
      expect(vault.send('clear', [2]).gasUsed).toBe(base.vault.send('clear', [2]).gasUsed)
      expect([vault.read('slots', [1]), vault.read('slots', [2])]).toEqual([0n, 3n])
      evm.restore(snapshot)
      expect(vault.read('slots', [1])).toBe(2n)
      expect(new Set(asked).size).toBe(asked.length)
      expect(() => evm.save()).toThrow('Use snapshot and restore')
    })

    it('may answer later, and the calls then take effect once', async () => {
      const { base, evm, vault } = fork(async (answer) => answer)
      expect(() => vault.read('slots', [1])).toThrow('await evm.fetching')
      const work = (of: typeof base.evm) => {
        const clerk = of.at(artifact('Clerk').abi, base.clerk.address)
        const gas = [clerk.send('put', [5]).gasUsed, clerk.send('deep', [2]).gasUsed]
        return [gas, of.deploy(artifact('Vault')).address]
      }
      const [result, caught] = await Promise.all([
        evm.fetching(() => work(evm)),
        evm.fetching(() => {
          try {
            return vault.read('slots', [2])
          } catch {
            return 'caught'
          }
        }),
      ])
      expect([result, caught]).toEqual([work(base.evm), 3n])
      await expect(evm.fetching(async () => 1)).rejects.toThrow('without await')
    })

    it('that fails changes nothing, and is asked again', async () => {
      let failure: Error | undefined = new Error('offline')
      const { evm, vault } = fork(async (answer) => {
        if (failure !== undefined && typeof answer === 'bigint') throw failure
        return answer
      })
      const clear = () => evm.fetching(() => vault.send('clear', [1]))
      await expect(clear()).rejects.toMatchObject({
        code: 'EVM_STATE_SOURCE_FAILED',
        cause: failure,
      })
      failure = undefined
      expect(await evm.fetching(() => vault.read('slots', [0]))).toBe(1n)
      await clear()
      expect(vault.read('slots', [0])).toBe(0n)
    })
  })
})

it.each([null, 'text', { balance: -1 }, { nonce: '12' }, { code: 'xyz' }, { bytecode: '0x' }])(
  'refuses the account %j of a source',
  (answer) => {
    const state = { account: () => JSON.parse(JSON.stringify(answer)), storage: () => 0 }
    expect(() => createEvm({ state }).getBalance(ALICE)).toThrow(
      `the option "state" has not supplied the account ${ALICE}`,
    )
  },
)
