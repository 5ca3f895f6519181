// @module-tag system
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytesToBigInt, silentLogger, systemTimers, toHex } from '@bcos-ts/common'
import { LANE_THREAD } from '@bcos-ts/fixtures/node/lane-thread'
import {
  assembled,
  type MemoryChain,
  memoryChain,
  suite,
} from '@bcos-ts/fixtures/node/memory-chain'
import { compiled } from '@bcos-ts/fixtures/node/solidity'
import { TransactionStatus as Status } from '@bcos-ts/protocol'
import { type AbiValue, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import type { Simulation, StateInspector } from '@bcos-ts/protocol/internal/ports'
import { withHistory } from '@bcos-ts/storage-crud/history'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { openCalls, openInspector } from '@bcos-ts/workers'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

const CODE = compiled(`pragma solidity ^0.6.0;
contract Box {
  uint public value;
  event Set(uint value);
  function set(uint next) public { value = next; emit Set(next); require(next != 13, "unlucky"); }
  function add(uint more) public { value += more; }
  function pass(Box other, uint next) public {
    emit Set(1);
    address(other).call(abi.encodeWithSignature("set(uint256)", 13));
    other.set(next);
    other.value();
    address(other).delegatecall(abi.encodeWithSignature("add(uint256)", 1));
    emit Set(2);
  }
  function forward(Box other) public { other.add(1); }
  function seen() public view returns (uint, uint) { return (block.number, now); }
  function spin(uint times) public view returns (uint sum) { for (uint i; i < times; i++) sum += value; }
}`).get('Box')!

const FROM = '12'.repeat(20)
const HISTORY = 4
const word = (value: bigint | number): string => `0x${value.toString(16).padStart(64, '0')}`

function call(signature: string, ...values: readonly AbiValue[]): Uint8Array {
  const types = /\((.*)\)/.exec(signature)![1]!.split(',').filter(Boolean)
  return Uint8Array.of(...selectorOf(signature, suite), ...encodeAbi(types, values))
}

describe.each([{ hasExtension: false }, { hasExtension: true }])(
  'the inspector, %o',
  ({ hasExtension }) => {
    const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-inspector-'))
    const path = join(folder, 'block')
    const storage = withHistory(createLevelStorage({ path, isShared: true }), {
      path: join(folder, 'history'),
      blocks: HISTORY,
    })
    let chain: MemoryChain
    let calls: ReturnType<typeof openCalls>
    let inspector: StateInspector
    let [box, other, sender] = ['', '', '']

    const simulation = (data: Uint8Array, more: Partial<Simulation> = {}): Simulation => ({
      block: chain.store.height(),
      from: FROM,
      to: box,
      value: 0n,
      data,
      ...more,
    })
    const numberOf = async (data: Uint8Array, more?: Partial<Simulation>): Promise<bigint> =>
      bytesToBigInt((await inspector.simulate(simulation(data, more))).output)

    // Block 3 sets 3, block 4 sets 4, block 5 adds 10 and 100, and block 6 passes 7 to the other box.
    beforeAll(async () => {
      chain = await memoryChain({
        storage,
        ethereum: hasExtension ? { chainId: 7, balances: [] } : undefined,
      })
      calls = openCalls(
        { thread: { suiteName: 'standard', path, isFreeStorage: false }, entry: LANE_THREAD },
        { ...chain, timers: systemTimers, logger: silentLogger },
      )
      inspector = calls.inspector!
      box = (await chain.send(undefined, CODE)).contractAddress
      other = (await chain.send(undefined, CODE)).contractAddress
      for (const value of [3n, 4n]) await chain.send(box, call('set(uint256)', value))
      const additions = [10n, 100n].map((more) =>
        chain.transaction(box, call('add(uint256)', more)),
      )
      await chain.mine(...additions)
      await chain.send(box, call('pass(address,uint256)', other, 7n))
      sender = additions[0]!.sender(suite)!
    })

    afterAll(async () => {
      await calls.stop()
      await storage.stop()
      rmSync(folder, { recursive: true })
    })

    it(
      'reads and calls at every block of the history, also on the other thread',
      { tags: 'long' },
      async () => {
        const blocks = [2, 3, 4, 5, 6]
        const values = [0n, 3n, 4n, 114n, 115n]
        expect(await Promise.all(blocks.map((block) => inspector.storage(box, 0n, block)))).toEqual(
          values,
        )
        for (const times of [1n, 30_000n]) {
          const sums = blocks.map((block) => numberOf(call('spin(uint256)', times), { block }))
          expect(await Promise.all(sums)).toEqual(values.map((value) => value * times))
        }
        expect(await inspector.account(sender, 2)).toMatchObject({ nonce: 2n, balance: 0n })
        expect((await inspector.account(box, 2)).code).toEqual(chain.store.codeOf(box))
        expect((await inspector.account('1000'.padStart(40, '0'), 2)).code).toHaveLength(1)
      },
    )

    it('names the oldest block for an older or a later one', async () => {
      const error = { code: 'EXECUTOR_NO_HISTORY', details: { oldest: 2, latest: 6 } }
      await expect(inspector.storage(box, 0n, 1)).rejects.toThrow(
        'the oldest block with state on this node is 2',
      )
      await expect(numberOf(call('value()'), { block: 1 })).rejects.toMatchObject(error)
      await expect(numberOf(call('value()'), { block: 7 })).rejects.toMatchObject(error)
      await expect(inspector.traceBlock(2, { name: 'callTracer' })).rejects.toMatchObject(error)
      const latestOnly = openInspector({
        ...chain.inspected!,
        storage: { select: storage.select.bind(storage) },
      })
      expect([latestOnly.oldestBlock(), await latestOnly.storage(box, 0n, 6)]).toEqual([6, 115n])
    })

    it('shows contracts their block, or the next one', async () => {
      const seen = async (more: Partial<Simulation>) =>
        (await inspector.simulate(simulation(call('seen()'), more))).output
      const unit = hasExtension ? 1000n : 1n
      const time = chain.store.header(3)!.timestamp / unit
      expect(await seen({ block: 3 })).toEqual(encodeAbi(['uint256', 'uint256'], [3n, time]))
      expect(await seen({ nextTimestamp: 9000n })).toEqual(
        encodeAbi(['uint256', 'uint256'], [7n, 9000n / unit]),
      )
    })

    it('creates, overrides, and answers nothing for an address without code', async () => {
      const code = chain.store.codeOf(box)
      const created = await inspector.simulate(simulation(CODE, { to: undefined }))
      expect(toHex(created.output)).toBe(toHex(code))
      const empty = await inspector.simulate(simulation(call('value()'), { to: FROM }))
      expect(empty).toMatchObject({ status: 0, output: new Uint8Array() })
      const [address, storage9] = ['34'.repeat(20), new Map([[0n, 9n]])]
      const overrides = [{ address, code, storage: storage9 }]
      expect(await numberOf(call('value()'), { to: address, overrides })).toBe(9n)
      const replaced = { address: box, storage: new Map([[1n, 1n]]) }
      expect(await numberOf(call('value()'), { overrides: [replaced] })).toBe(115n)
      expect(
        await numberOf(call('value()'), { overrides: [{ ...replaced, replacesStorage: true }] }),
      ).toBe(0n)
      const balance = [{ address, balance: 5n, code: assembled('30 31 600052 60206000f3') }]
      expect(await numberOf(new Uint8Array(), { to: address, overrides: balance })).toBe(5n)
    })

    it('estimates the lowest limit that succeeds, or gives the failure', async () => {
      for (const data of [call('forward(address)', other), call('set(uint256)', 0n)]) {
        const { gas } = await inspector.estimateGas(simulation(data))
        const statusWith = async (limit: bigint) =>
          (await inspector.simulate(simulation(data, { gas: limit }))).status
        expect(await statusWith(gas)).toBe(Status.none)
        expect(await statusWith(gas - 1n)).not.toBe(Status.none)
      }
      const failed = await inspector.estimateGas(simulation(call('set(uint256)', 13n)))
      expect(failed.status).toBe(Status.revertInstruction)
    })

    it('estimates enough for an inner call whose failure the contract ignores', async () => {
      // Calls the other contract with all its gas and its own input, and returns whether that has succeeded.
      const code = assembled(
        `36 6000 6000 37 6000 6000 36 6000 6000 73${other} 5a f1 600052 60206000f3`,
      )
      const more = { overrides: [{ address: box, code }] }
      const data = call('add(uint256)', 1n)
      const { gas } = await inspector.estimateGas(simulation(data, more))
      expect(await numberOf(data, { ...more, gas })).toBe(1n)
      expect(await numberOf(data, { ...more, gas: gas - 1n })).toBe(0n)
    })

    it('lists the accounts and slots that are cheaper in an access list', async () => {
      const { accessList } = await inspector.createAccessList(
        simulation(call('forward(address)', other)),
      )
      expect(accessList).toEqual(hasExtension ? [{ address: other, slots: [0n] }] : [])
    })

    it('traces the frames of a block', async () => {
      const [trace] = await inspector.traceBlock(6, { name: 'callTracer', withLog: true })
      const [from, to] = [`0x${box}`, `0x${other}`]
      const gas = { gas: expect.stringMatching(/^0x/), gasUsed: expect.stringMatching(/^0x/) }
      const frame = (type: string, input: Uint8Array) => ({
        type,
        from,
        to,
        input: `0x${toHex(input)}`,
        ...gas,
      })
      const log = (address: string, value: number, position: string, index: string) => ({
        address,
        topics: [expect.any(String)],
        data: word(value),
        index,
        position,
      })
      expect(trace).toEqual({
        ...frame('CALL', call('pass(address,uint256)', other, 7n)),
        from: `0x${sender}`,
        to: from,
        value: '0x0',
        gasUsed: `0x${chain.store.block(6)!.receipts[0]!.gasUsed.toString(16)}`,
        logs: [log(from, 1, '0x0', '0x0'), log(from, 2, '0x4', '0x2')],
        calls: [
          {
            ...frame('CALL', call('set(uint256)', 13n)),
            value: '0x0',
            error: 'execution reverted',
            revertReason: 'unlucky',
            output: expect.stringMatching(/^0x08c379a0/),
          },
          {
            ...frame('CALL', call('set(uint256)', 7n)),
            value: '0x0',
            logs: [log(to, 7, '0x0', '0x1')],
          },
          { ...frame('STATICCALL', call('value()')), output: word(7) },
          { ...frame('DELEGATECALL', call('add(uint256)', 1n)), value: '0x0' },
        ],
      })
      const [top] = await inspector.traceBlock(6, { name: 'callTracer', onlyTopCall: true })
      expect(top).toEqual({ ...trace, calls: undefined, logs: undefined })
      const creation = await inspector.traceCall(simulation(CODE, { to: undefined }), {
        name: 'callTracer',
      })
      expect(creation).toMatchObject({
        type: 'CREATE',
        to: expect.stringMatching(/^0x\w{40}$/),
        output: `0x${toHex(chain.store.codeOf(box))}`,
      })
    })

    it('traces the state before each transaction, and its changes', async () => {
      const account = {
        balance: '0x0',
        code: `0x${toHex(chain.store.codeOf(box))}`,
        codeHash: `0x${toHex(suite.hash(chain.store.codeOf(box)))}`,
        ...(hasExtension && { nonce: 1 }),
      }
      const before = (value: number) => ({ ...account, storage: { [word(0)]: word(value) } })
      const traces = await inspector.traceBlock(5, { name: 'prestateTracer' })
      expect(traces.map((trace) => trace[`0x${box}`])).toEqual([before(4), before(14)])
      expect(traces[0]?.[`0x${sender}`]).toEqual({ balance: '0x0', nonce: 2 })
      expect(await inspector.traceBlock(5, { name: 'prestateTracer', diffMode: true }, 1)).toEqual([
        {
          pre: { [`0x${box}`]: before(14) },
          post: { [`0x${box}`]: { storage: { [word(0)]: word(114) } } },
        },
      ])
    })

    it('traces steps whose positions and gas follow from each other', async () => {
      const [trace] = await inspector.traceBlock(6, { name: 'stepTracer' })
      const steps = trace!['structLogs'] as {
        pc: number
        op: string
        gas: number
        gasCost: number
        depth: number
      }[]
      const { code } = await inspector.account(box, 6)
      expect(trace).toMatchObject({
        failed: false,
        gas: Number(chain.store.block(6)!.receipts[0]!.gasUsed),
      })
      expect(steps.filter(({ pc, op }) => (code[pc] === 0x5b) !== (op === 'JUMPDEST'))).toEqual([])
      expect(
        steps.filter(
          ({ gas, gasCost, depth }, at) =>
            steps[at + 1]?.depth === depth && steps[at + 1]?.gas !== gas - gasCost,
        ),
      ).toEqual([])
      expect(
        steps
          .filter(({ op }) => /(?:CALL|REVERT)$/.test(op))
          .map(({ op, depth }) => `${op} ${depth}`),
      ).toEqual(['CALL 1', 'REVERT 2', 'CALL 1', 'STATICCALL 1', 'DELEGATECALL 1'])
    })

    it('cancels endless work, and refuses a trace that would fill the memory', async () => {
      const endless = simulation(call('spin(uint256)', 2n ** 60n))
      await expect(openInspector(chain.inspected!, 1).estimateGas(endless)).rejects.toMatchObject({
        code: 'EXECUTOR_CALL_TOO_LONG',
      })
      // Passes one megabyte to an empty account, again and again.
      const code = assembled('5b 6000 6000 62100000 6000 6000 61ffff 5a f1 50 600056')
      const flood = simulation(new Uint8Array(), { overrides: [{ address: box, code }] })
      await expect(
        openInspector(chain.inspected!, 60_000).traceCall(flood, { name: 'callTracer' }),
      ).rejects.toMatchObject({ code: 'EXECUTOR_TRACE_TOO_LARGE' })
    })

    it('gives the rows of each new block on a thread that has cached the old ones', async () => {
      const threads = openCalls(
        {
          thread: { suiteName: 'standard', path, isFreeStorage: false },
          entry: LANE_THREAD,
          hasInlineCalls: false,
        },
        { ...chain, timers: systemTimers, logger: silentLogger },
      )
      try {
        for (const blocks of [1, 1, 2, 2 * HISTORY]) {
          for (let i = 0; i < blocks; i++) await chain.send(box, call('add(uint256)', 1n))
          const block = chain.store.height()
          const value = await inspector.storage(box, 0n, block)
          const request = { from: FROM, to: box, value: 0n, data: call('value()') }
          const { output } = await threads.call(request)
          expect(bytesToBigInt(output)).toBe(value)
          expect(await threads.inspector!.storage(box, 0n, block - 1)).toBe(value - 1n)
        }
      } finally {
        await threads.stop()
      }
    })
  },
)
