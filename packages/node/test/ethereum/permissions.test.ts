/** Permissions, freezing, closed groups, tables and money, for both kinds of transactions. */
import { bytesToBigInt, toHex } from '@bcos-ts/common'
import { leastGas } from '@bcos-ts/executor'
import type { Party } from '@bcos-ts/fixtures/node/closed-chain'
import {
  at,
  callData,
  FACTORY,
  forwarder,
  RETURN_TOP,
  SCRIPT,
  script,
} from '@bcos-ts/fixtures/node/ethereum/code'
import {
  ALICE,
  authorization,
  BOB,
  ETHER,
  type Fields,
  Group,
  MEMBER,
  POOR,
  SEALER,
  textOf,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { assembled, deployer, suite } from '@bcos-ts/fixtures/node/memory-chain'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import {
  type Address,
  GROUP_MEMBERS_ADDRESS,
  ResultCode,
  type Transaction,
  TransactionStatus as Status,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { describe, expect, it } from 'vitest'

const [TABLES, PERMISSION, LIFE_CYCLE, GOVERNANCE] = [
  at(0x1001),
  at(0x1005),
  at(0x1007),
  at(0x1008),
]
const COUNTER = `6000 54 6001 01 80 6000 55 ${RETURN_TOP}`
const hex = (address: Address): string => `0x${address}`

describe.for(['eth', 'older'] as const)('a transaction of the kind %s', (kind) => {
  async function open() {
    const group = await Group.open()
    const make = (by: Party, fields: Fields): Transaction => group[kind](by, fields)
    return { group, run: (by: Party, fields: Fields) => group.one(make(by, fields)) }
  }

  it('needs the permission to deploy, also through a contract', async () => {
    const { group, run } = await open()
    const factory = await group.deploy(FACTORY)
    const ignoring = await group.deploy(forwarder('call', factory, COUNTER))
    await group.found()
    await group.send(MEMBER, GOVERNANCE, callData('grantOperator(address)', hex(ALICE.address)))
    const data = deployer('00')
    const refused = await run(BOB, { data })
    expect(refused).toMatchObject({
      status: Status.permissionDenied,
      gasUsed: leastGas({ data, to: undefined }),
    })
    expect(group.nonceOf(BOB.address)).toBe(kind === 'eth' ? 1n : 0n)
    expect(textOf(await run(BOB, { to: factory, data }))).toBe(
      `Account 0x${BOB.address} has no permission to deploy`,
    )
    // Only the frame of the creation fails.
    expect(bytesToBigInt((await run(BOB, { to: ignoring, data })).output)).toBe(1n)
    expect((await run(ALICE, { to: factory, data })).status).toBe(0)
  })

  it('obeys the access list and the freezing of a contract', async () => {
    const { group, run } = await open()
    const to = await group.deploy(COUNTER)
    const library = await group.deploy(forwarder('delegate', to))
    await group.send(
      ALICE,
      PERMISSION,
      callData('grantWrite(address,address)', hex(to), hex(ALICE.address)),
    )
    const refused = await run(BOB, { to })
    expect(refused.status).toBe(Status.permissionDenied)
    expect(textOf(refused)).toBe(`Account 0x${BOB.address} has no permission to write to 0x${to}`)
    expect(refused.gasUsed).toBeLessThan(50_000n)
    expect((await run(ALICE, { to })).status).toBe(0)
    await run(ALICE, { to: LIFE_CYCLE, data: callData('freeze(address)', hex(to)) })
    expect((await run(ALICE, { to, value: 1n })).status).toBe(Status.contractFrozen)
    expect(textOf(await run(ALICE, { to: library }))).toBe(`Frozen contract:${to}`)
    expect(group.balanceOf(to)).toBe(0n)
  })

  it('cannot come from a frozen account, which can still be paid', async () => {
    const { group, run } = await open()
    await group.found()
    const vote = (name: string) =>
      group.send(MEMBER, GOVERNANCE, callData(`${name}(address)`, hex(BOB.address)))
    expect(await vote('unfreezeAccount')).toBe(ResultCode.accountAvailable)
    expect(await vote('freezeAccount')).toBe(1)
    expect((await run(BOB, { to: ALICE.address, value: 1n })).status).toBe(Status.accountFrozen)
    expect((await run(ALICE, { to: BOB.address, value: 1n })).status).toBe(0)
    expect(await vote('unfreezeAccount')).toBe(1)
    expect((await run(BOB, { to: ALICE.address, value: ETHER + 1n })).status).toBe(0)
  })

  it('needs a registered account in a closed group, whose sealers vote on money', async () => {
    const group = await Group.open({ isOpen: false })
    const run = (by: Party, fields: Fields) => group.one(group[kind](by, fields))
    const refused = await run(ALICE, { to: BOB.address, value: 1n })
    expect(refused).toMatchObject({
      status: Status.permissionDenied,
      gasUsed: kind === 'eth' ? 21_000n : 0n,
    })
    await group.send(
      SEALER,
      GROUP_MEMBERS_ADDRESS,
      callData('setAccounts(string,string)', ALICE.address, 'write'),
    )
    const grant = {
      to: BALANCES_ADDRESS,
      data: callData('grantMinter(address)', hex(ALICE.address)),
    }
    expect(textOf(await run(ALICE, grant))).toMatch(/its sealers decide this by vote/)
    expect(group.base.resultOf(await run(SEALER, grant))).toBe(1)
    await run(ALICE, {
      to: BALANCES_ADDRESS,
      data: callData('mint(address,uint256)', hex(POOR.address), 5n),
    })
    expect(group.balanceOf(POOR.address)).toBe(5n)
    for (const price of [ETHER, 0n]) {
      expect(
        await group.send(SEALER, BALANCES_ADDRESS, callData('setGasPrice(uint256)', price)),
      ).toBe(1)
    }
  })
})

describe('a delegation', () => {
  it('has its own storage, and does not let an account escape freezing', async () => {
    const group = await Group.open()
    const counter = await group.deploy(COUNTER)
    await group.found()
    const delegate = (to: Address) =>
      group.one(
        group.eth(ALICE, {
          to: BOB.address,
          authorizations: [authorization(BOB, to, group.nonceOf(BOB.address))],
        }),
      )
    expect(bytesToBigInt((await delegate(counter)).output)).toBe(1n)
    expect([group.read(BOB.address), group.read(counter)]).toEqual([2n, 1n])
    expect(
      await group.send(MEMBER, GOVERNANCE, callData('freezeAccount(address)', hex(BOB.address))),
    ).toBe(1)
    expect(await group.send(BOB, BOB.address, new Uint8Array(0))).toMatch(/^Frozen account/)
    expect(
      await group.send(ALICE, LIFE_CYCLE, callData('unfreeze(address)', hex(BOB.address))),
    ).toBe(ResultCode.notContract)
    expect((await delegate(ZERO_ADDRESS)).status).toBe(Status.accountFrozen)
    expect(toHex(group.store.codeOf(BOB.address))).toBe(`ef0100${counter}`)
  })

  it('needs the permission to deploy, unless it is removed', async () => {
    const group = await Group.open()
    await group.found()
    await group.send(MEMBER, GOVERNANCE, callData('grantOperator(address)', hex(ALICE.address)))
    const delegate = (by: Party, to: Address) =>
      group.one(
        group.eth(by, {
          to: POOR.address,
          authorizations: [authorization(POOR, to, group.nonceOf(POOR.address))],
        }),
      )
    expect((await delegate(BOB, BALANCES_ADDRESS)).status).toBe(Status.permissionDenied)
    // A delegation to a native contract runs nothing.
    expect(await delegate(ALICE, BALANCES_ADDRESS)).toMatchObject({
      status: 0,
      output: new Uint8Array(0),
    })
    expect((await delegate(BOB, ZERO_ADDRESS)).status).toBe(0)
    expect(group.nonceOf(POOR.address)).toBe(2n)
  })
})

describe('native contracts', () => {
  const create = callData('createTable(string,string,string)', 't', 'k', 'v')
  const [TABLE, FIRST, SECOND, THIRD] = [at(0x10001), at(0x10002), at(0x10003), at(0x10004)]
  const open = [TABLES, callData('openTable(string)', 't')] as const
  const set = (entry: Address, value: string) =>
    [entry, callData('set(string,string)', 'v', value)] as const
  const insert = [
    open,
    [TABLE, callData('newEntry()')],
    set(FIRST, 'kept'),
    [TABLE, callData('insert(string,address)', 'a', hex(FIRST))],
  ] as const
  const select = [
    open,
    [TABLE, callData('newCondition()')],
    [TABLE, callData('select(string,address)', 'a', hex(FIRST))],
    [SECOND, callData('get(int256)', 0n)],
  ] as const
  const get = script(...select, [THIRD, callData('getString(string)', 'v')])

  it('refuse value, and writes in a static call', async () => {
    const group = await Group.open()
    const runner = await group.deploy(SCRIPT)
    const viewer = await group.deploy(forwarder('static', runner))
    expect(textOf(await group.one(group.eth(ALICE, { to: TABLES, data: create, value: 1n })))).toBe(
      'A native contract takes no value',
    )
    const refusal = 'A native contract cannot write in a static call'
    expect(await group.send(ALICE, viewer, script([TABLES, create]))).toBe(refusal)
    expect(await group.send(ALICE, TABLES, create)).toBe(0)
    expect(await group.send(ALICE, viewer, script(...insert))).toBe(refusal)
    // This query would create the table of votes.
    expect(
      await group.send(ALICE, viewer, script([GOVERNANCE, callData('queryThreshold()')])),
    ).toBe(50)
    expect(await group.tableNames()).not.toContain('_sys_committee_votes_')
  })

  it('change no row through an entry, and forget objects after a transaction', async () => {
    const group = await Group.open()
    const runner = await group.deploy(SCRIPT)
    const viewer = await group.deploy(forwarder('static', runner))
    await group.send(ALICE, TABLES, create)
    const receipts = await group.mine(
      group.older(ALICE, {
        to: runner,
        data: script(...insert, set(FIRST, 'after its insertion')),
      }),
      group.older(BOB, { to: viewer, data: script(...select, set(THIRD, 'in a static call')) }),
      group.older(POOR, { to: viewer, data: get }),
    )
    expect(receipts.map(({ status }) => status)).toEqual([0, 0, 0])
    expect(decodeAbi(['string'], receipts[2]!.output)).toEqual(['kept'])
  })

  it('leave no table of a failed frame', async () => {
    const group = await Group.open()
    const runner = await group.deploy(SCRIPT)
    const failing = await group.deploy(forwarder('call', runner, '6000 6000 fd'))
    const other = callData('createTable(string,string,string)', 't', 'other', 'fields')
    const receipts = await group.mine(
      group.older(BOB, {
        to: runner,
        data: script([failing, script([TABLES, other], open)], ...insert.slice(1)),
      }),
      group.older(POOR, { to: TABLES, data: open[1] }),
      group.older(ALICE, { to: runner, data: script([TABLES, create], ...insert) }),
    )
    expect(receipts.map((one) => group.base.resultOf(one))).toEqual([ResultCode.noAuthorized, 0, 1])
  })

  it('see a contract that the transaction is creating', async () => {
    const group = await Group.open()
    const selector = toHex(
      callData('grantWrite(address,address)', hex(BOB.address), hex(BOB.address)).subarray(0, 4),
    )
    const grant = `63${selector} 5f 52 30 6020 52 32 6040 52 5f 5f 6044 601c 5f 611005 5a f1 50`
    const { contractAddress: to } = await group.one(
      group.eth(ALICE, { data: assembled(`${grant} 64 60015f5500 5f 52 6005 601b f3`) }),
    )
    const receipts = await group.mine(group.eth(BOB, { to }), group.eth(ALICE, { to }))
    expect(receipts.map(({ status }) => status)).toEqual([Status.permissionDenied, 0])
  })
})

describe('the contract for balances', () => {
  const mint = (to: Address, amount: bigint) => callData('mint(address,uint256)', hex(to), amount)
  const grant = (to: Address) => callData('grantMinter(address)', hex(to))

  it('mints for minters whom the committee has named, and burns', async () => {
    const group = await Group.open()
    const send = (by: Party, data: Uint8Array) => group.send(by, BALANCES_ADDRESS, data)
    expect(await send(ALICE, grant(ALICE.address))).toMatch(/no member of the committee/)
    await group.found()
    await group.send(
      MEMBER,
      GOVERNANCE,
      callData('grantCommitteeMember(address)', hex(BOB.address)),
    )
    expect(await send(MEMBER, grant(ALICE.address))).toBe(0)
    expect(await send(ALICE, mint(POOR.address, 1n))).toMatch(/is no minter/)
    expect(await send(BOB, grant(ALICE.address))).toBe(1)
    const { logs } = await group.one(
      group.eth(ALICE, { to: BALANCES_ADDRESS, data: mint(POOR.address, 9n) }),
    )
    expect(logs.map(({ topics }) => topics.map(toHex))).toEqual([
      [
        toHex(suite.hash(new TextEncoder().encode('Minted(address,address,uint256)'))),
        ...[ALICE, POOR].map(({ address }) => address.padStart(64, '0')),
      ],
    ])
    expect(await send(POOR, callData('burn(uint256)', 10n))).toBe('The amount exceeds the balance')
    expect(await send(POOR, callData('burn(uint256)', 4n))).toBe(0)
    expect(group.balanceOf(POOR.address)).toBe(5n)
    expect(group.read(BALANCES_ADDRESS, callData('totalSupply()'))).toBe(2n * ETHER + 5n)
    expect(await send(ALICE, mint(POOR.address, 2n ** 256n - ETHER))).toMatch(/exceed 256 bits/)
    for (const by of [MEMBER, BOB])
      await send(by, callData('revokeMinter(address)', hex(ALICE.address)))
    expect(await send(ALICE, mint(POOR.address, 1n))).toMatch(/is no minter/)
  })

  it('lets no contract act in the name of its caller', async () => {
    const group = await Group.open()
    await group.found()
    await group.send(MEMBER, BALANCES_ADDRESS, grant(ALICE.address))
    const calling = await group.deploy(forwarder('call', BALANCES_ADDRESS))
    const delegating = await group.deploy(forwarder('delegate', BALANCES_ADDRESS))
    const failing = await group.deploy(forwarder('call', calling, '6000 6000 fd'))
    expect(await group.send(ALICE, calling, mint(POOR.address, 1n))).toMatch(/is no minter/)
    expect(await group.send(MEMBER, calling, grant(calling))).toMatch(/^Contracts cannot vote/)
    for (const data of [mint(POOR.address, 1n), callData('burn(uint256)', 1n), grant(calling)]) {
      expect(await group.send(ALICE, delegating, data)).toMatch(/^A delegated call/)
    }
    await group.send(MEMBER, BALANCES_ADDRESS, grant(calling))
    for (const to of [calling, failing]) await group.send(BOB, to, mint(POOR.address, 1n))
    expect(group.balanceOf(POOR.address)).toBe(1n)
    expect(group.read(BALANCES_ADDRESS, callData('totalSupply()'))).toBe(2n * ETHER + 1n)
  })
})
