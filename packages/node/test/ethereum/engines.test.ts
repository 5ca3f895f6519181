/** The interpreter, compiled code and ethereumjs give the same blocks and count the same work. */
import { toHex } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { createInterpreter } from '@bcos-ts/evm-adapter'
import { Cluster } from '@bcos-ts/fixtures/node/cluster'
import {
  at,
  callData,
  FACTORY,
  RETURN_TOP,
  SCRIPT,
  script,
} from '@bcos-ts/fixtures/node/ethereum/code'
import {
  ALICE,
  authorization,
  BOB,
  CHAIN_ID,
  ethereumjs,
  ethereumTransaction,
  Group,
  interpreter,
  POOR,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { assembled, deployer, suite } from '@bcos-ts/fixtures/node/memory-chain'
import { type Address, TransactionStatus as Status } from '@bcos-ts/protocol'
import type { VirtualMachine, VmStatus } from '@bcos-ts/protocol/ports'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

/** Instructions by the number of their operands. Those of the first list leave a value. */
const LEAVING = [
  '30 32 33 34 36 38 3a 3d 41 42 43 44 45 46 47 48 4a 58 59 5a 5f',
  '15 19 1e 31 35 3b 3f 40 49 51 54 5c',
  '01 02 03 04 05 06 07 0a 0b 10 12 14 16 1a 1b 1c 1d 20',
  '08 09 f0',
  'f5',
  '',
  'f4 fa',
  'f1 f2',
]
const TAKING = ['5b', '', '52 52 53 55 55 5d a0', '37 39 5e 5e a1', '3c a2']
const ENDS = [
  '00',
  '6040 5f f3',
  '6040 5f f3',
  '6021 5f fd',
  'fe',
  '33 ff',
  '30 ff',
  '6001 56',
  '6001 5f 5f 3e',
  '7f01',
]

const push = (value: bigint): string => `7f${value.toString(16).padStart(64, '0')}`

/** Code that calls, and asks about, these accounts. It folds every result into its memory and storage. */
function randomCode(accounts: readonly Address[]): fc.Arbitrary<string> {
  const account = fc.constantFrom(...accounts).map((one) => BigInt(`0x${one}`))
  const small = fc.constantFrom(0n, 0n, 1n, 2n, 31n, 32n, 64n, 255n)
  const any = fc.oneof(small, account, fc.bigInt(0n, 2n ** 256n - 1n))
  const operand = (opcode: string, index: number): fc.Arbitrary<bigint> => {
    if (/^f[124a]/.test(opcode) && index < 2)
      return index === 1 ? account : fc.constantFrom(0n, 2301n, 30_000n, 2n ** 70n)
    if (/^(31|3b|3c|3f)/.test(opcode) && index === 0) return account
    return opcode < '20'
      ? any
      : fc.oneof({ arbitrary: small, weight: 60 }, { arbitrary: any, weight: 1 })
  }
  const statements = (lists: readonly string[], after: string) =>
    lists.flatMap((list, count) =>
      (list.match(/\w+/g) ?? []).map((opcode) =>
        fc
          .tuple(...Array.from({ length: count }, (_, index) => operand(opcode, index)))
          .map((words) => `${words.toReversed().map(push).join(' ')} ${opcode} ${after}`),
      ),
    )
  const leaving = statements(LEAVING, '6020 51 6003 02 01 6020 52')
  const statement = fc.oneof(
    fc.oneof(...leaving),
    fc.oneof(...leaving.slice(-6)),
    fc.oneof(...statements(TAKING, '')),
  )
  return fc
    .tuple(fc.array(statement, { maxLength: 12, size: 'max' }), fc.constantFrom(...ENDS))
    .map(([list, end]) => `${list.join(' ')} 6020 51 6009 55 ${end}`)
}

const ORDERED: ReadonlySet<VmStatus> = new Set([
  'success',
  'revert',
  'badInstruction',
  'badJump',
  'permissionDenied',
])

/** Lists the work of each frame. A frame that has failed within a basic block may have reported the whole block. */
function recording(machine: VirtualMachine, works: (number | 'failed')[]): VirtualMachine {
  const inner = machine.ofEthereum!()
  const start: typeof inner.start = (code, message, host) => {
    let work = 0
    const get = (_: object, name: string) =>
      name === 'countWork' ? (gas: number) => (work += gas) : Reflect.get(host, name)
    const frame = inner.start(code, message, new Proxy<typeof host>(host, { get }))
    return {
      resume: (result) => frame.resume(result),
      run() {
        const turn = frame.run()
        if (turn.type === 'end') works.push(ORDERED.has(turn.result.status) ? work : 'failed')
        return turn
      },
    }
  }
  return {
    name: machine.name,
    start: () => expect.unreachable(),
    ofEthereum: () => ({ name: inner.name, start }),
  }
}

it('runs random contracts alike', { tags: 'long' }, async () => {
  const compiled = createInterpreter({ hash: suite.hash, compileAfter: 0 })
  const statuses = new Set<number>()
  for (let seed = 0; seed < Number(process.env['EVM_SEEDS'] ?? 12); seed++) {
    const group = await Group.open()
    const first = await group.deploy(`6001 5f 55 5a ${RETURN_TOP}`)
    const accounts = [
      first,
      BOB.address,
      POOR.address,
      ALICE.address,
      at(4),
      at(0x0b),
      at(0x1001),
      at(0x4003),
    ]
    const codes = (count: number) =>
      fc.sample(randomCode(accounts), { seed: 10 * seed + count, numRuns: count })
    const inner = await group.mine(
      ...(await codes(4)).map((code) => group.older(ALICE, { data: deployer(code), value: 2n })),
    )
    accounts.push(...inner.map(({ contractAddress }) => contractAddress))
    await group.one(
      group.eth(ALICE, {
        to: POOR.address,
        authorizations: [authorization(BOB, accounts.at(-1)!, 0n)],
      }),
    )
    const outer = await group.mine(
      ...(await codes(8)).map((code) => group.older(ALICE, { data: deployer(code), value: 300n })),
    )
    const nonce = group.nonceOf(ALICE.address)
    const calls = [...outer, ...outer].map(({ contractAddress: to }, index) =>
      group.eth(ALICE, {
        to,
        nonce: nonce + BigInt(index),
        gas: index < 8 ? 900_000n : 45_000n + 3000n * BigInt(index),
        accessList: [first],
      }),
    )
    const [expected, ...others] = [interpreter, compiled, compiled, ethereumjs].map((machine) => {
      const works: (number | 'failed')[] = []
      return {
        block: group.executorWith(recording(machine, works)).execute(group.proposal(calls)).block,
        works,
      }
    })
    for (const other of others) expect(other, `seed ${seed}`).toEqual(expected)
    for (const { status } of await group.mine(...calls)) statuses.add(status)
  }
  expect([...statuses]).toEqual(
    expect.arrayContaining([0, Status.outOfGas, Status.revertInstruction, Status.badInstruction]),
  )
})

describe.for([interpreter, ethereumjs])('a proposal on $name', (machine) => {
  const excess = (scope: string, index: number, limit: number) =>
    expect.objectContaining({ code: 'EXECUTOR_WORK_LIMIT', details: { scope, index, limit } })

  it('has a limit of work for each transaction, and one for the block', async () => {
    const group = await Group.open()
    // Uses as much memory as its input says, which costs gas and no time.
    const to = await group.deploy('5f 5f 35 52')
    const memory = (bytes: number) =>
      group.older(ALICE, { to, data: assembled(bytes.toString(16).padStart(64, '0')) })
    const propose = (...sizes: readonly number[]) =>
      group
        .executorWith(machine)
        .execute(group.proposal(sizes.map(memory)), { isWorkLimited: true })
    // Instructions may use all the gas of a transaction, but logs must fit into a block.
    expect(propose(0, 12_000_000).block.receipts).toMatchObject([{ status: 0 }, { status: 0 }])
    const logging = group.older(ALICE, { to: await group.deploy('62400000 5f a0') })
    expect(() =>
      group.executorWith(machine).execute(group.proposal([logging]), { isWorkLimited: true }),
    ).toThrow(excess('transaction', 0, 125_000_000))
    expect(() => propose(3e6, 3e6, 3e6)).toThrow(excess('block', 2, 120_000_000))
    // Memory that is refused is no work.
    expect(propose(2 ** 31).block.receipts[0]?.status).toBe(Status.outOfGas)
  })
})

it.each([
  ['instructions', '5b 5f 56'],
  ['calls of SHA-256', '5b 5f 5f 5f 5f 6002 5a fa 50 5f 56'],
  ['reads of new slots', '5f 5b 80 54 50 6001 01 6001 56'],
])('gives an endless loop of %s its receipt', async (_, code) => {
  const group = await Group.open()
  const loop = group.eth(ALICE, { to: await group.deploy(code), gas: 60_000_000n })
  const { block } = group
    .executorWith(interpreter)
    .execute(group.proposal([loop]), { isWorkLimited: true })
  expect(block.receipts).toMatchObject([{ status: Status.outOfGas }])
})

it('names a machine that knows only 2.x', async () => {
  const group = await Group.open()
  const older: VirtualMachine = { name: 'mine', start: (...frame) => interpreter.start(...frame) }
  expect(() => group.executorWith(older).execute(group.proposal([]))).toThrow(
    expect.objectContaining({
      code: 'EXECUTOR_OLDER_PART',
      message: expect.stringContaining('"mine"'),
    }),
  )
})

describe('tx_execute.evm=ethereumjs', () => {
  const withEngine = (text: string): string => `${text}\n[tx_execute]\n    evm=ethereumjs\n`

  it('stops the start of a group without the extension', async () => {
    const cluster = new Cluster({ size: 1, groups: { 1: [0] }, alterSettings: withEngine })
    await expect(cluster.start()).rejects.toThrow(
      /tx_execute.evm=ethereumjs needs a group with the extension/,
    )
    await cluster.stop()
  })

  it('lets a node agree with one on the interpreter on every hash', { tags: 'long' }, async () => {
    let position = 0
    const cluster = new Cluster({
      size: 2,
      groups: { 1: [0, 1] },
      alterGenesis: (text) =>
        `${text}\n[extensions]\n    ethereum=true\n    ethereum_chain_id=${CHAIN_ID}\n`,
      alterSettings: (text) => (position++ === 0 ? withEngine(text) : text),
    })
    await cluster.start()
    try {
      const groups = cluster.nodes.map((node) => node.running.service.group(1)!)
      let nonce = 0n
      const send = async (to: Address | undefined, data: Uint8Array) => {
        const transaction = ethereumTransaction(POOR, { to, data, nonce: nonce++ })
        groups[0]!.pool.submit(transaction)
        await until('both nodes have it', () =>
          groups.every(({ chain }) => chain.accountOf(POOR.address).nonce === nonce),
        )
        const { result } = await cluster.nodes[1]!.ask(
          'getTransactionReceipt',
          1,
          `0x${transaction.hashText}`,
        )
        expect(result).toMatchObject({ status: '0x0' })
        return String(Reflect.get(result as object, 'contractAddress')).slice(2)
      }
      const runner = await send(undefined, deployer(SCRIPT))
      const factory = await send(undefined, deployer(FACTORY))
      await send(
        runner,
        script(
          [factory, assembled('42 5f 55 41 6001 55 5f 5f a0')],
          [at(0x1001), callData('createTable(string,string,string)', 't', 'k', 'v')],
          [at(0x1001), callData('openTable(string)', 't')],
          [at(0x10001), callData('newEntry()')],
          [at(0x10001), callData('insert(string,address)', 'a', `0x${at(0x10002)}`)],
        ),
      )
      const height = Math.min(...cluster.nodes.map((node) => node.heightOf(1)))
      expect(cluster.nodes[0]!.hashAt(1, height)).toBe(cluster.nodes[1]!.hashAt(1, height))
      expect(toHex(groups[0]!.chain.codeOf(runner))).toBe(SCRIPT)
    } finally {
      await cluster.stop()
    }
  })
})
