/** Where transactions of a group with the extension differ from those of Ethereum, which the state tests cover. */
import { bytesToBigInt, toHex } from '@bcos-ts/common'
import { leastGas } from '@bcos-ts/executor'
import {
  at,
  callData,
  FACTORY,
  forwarder,
  RETURN_TOP,
  withLabels,
} from '@bcos-ts/fixtures/node/ethereum/code'
import {
  ALICE,
  BOB,
  CHAIN_ID,
  COINBASE,
  ETHER,
  type EthereumFields,
  Group,
  MEMBER,
  POOR,
  SEALER,
  textOf,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { assembled, deployer } from '@bcos-ts/fixtures/node/memory-chain'
import { TransactionStatus as Status, ZERO_HASH } from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS, HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { describe, expect, it } from 'vitest'

const PAYEE = 'ab'.repeat(20)

describe('an Ethereum transaction', () => {
  it('that is invalid at its turn uses no gas and changes nothing', async () => {
    const group = await Group.open()
    await group.one(group.eth(ALICE, { to: PAYEE }))
    const cases: readonly (readonly [EthereumFields, number, string])[] = [
      [{ nonce: 0n }, Status.invalidNonce, 'nonce too low'],
      [{ nonce: 2n }, Status.invalidNonce, 'nonce too high'],
      [{ value: ETHER + 1n }, Status.notEnoughCash, 'insufficient funds for gas * price + value'],
      [{ chainId: 1 }, Status.invalidChainId, 'invalid chain id'],
      [{ chainId: null }, Status.invalidChainId, 'invalid chain id'],
      [{ chainId: null, to: undefined, value: 1n }, Status.invalidChainId, 'invalid chain id'],
      [{ gas: 20_999n }, Status.outOfGasIntrinsic, 'intrinsic gas too low'],
      [{ gas: 300_000_001n }, Status.blockGasLimitReached, 'exceeds block gas limit'],
      [
        { to: undefined, data: new Uint8Array(512 * 1024 + 1) },
        Status.invalidFormat,
        'max initcode size exceeded',
      ],
    ]
    const receipts = await group.mine(
      ...cases.map(([fields]) => group.eth(ALICE, { to: PAYEE, ...fields })),
    )
    expect(receipts.map((one) => [one.status, textOf(one), one.gasUsed])).toEqual(
      cases.map(([, status, text]) => [status, text, 0n]),
    )
    expect(group.store.head().stateRoot).toEqual(ZERO_HASH)
  })

  it('may create without a chain id, up to 256 KiB, with more gas than on Ethereum', async () => {
    const group = await Group.open()
    const create = (size: string) =>
      group.one(
        group.eth(POOR, {
          chainId: null,
          data: assembled(`62${size} 5f f3`),
          gas: 60_000_000n,
          fee: 10n ** 11n,
        }),
      )
    expect(await create('040000')).toMatchObject({ status: 0, output: new Uint8Array(0) })
    expect(await create('040001')).toMatchObject({ status: Status.outOfGas, gasUsed: 60_000_000n })
    expect(group.nonceOf(POOR.address)).toBe(2n)
  })

  it('makes a block invalid in a group without the extension', async () => {
    const group = await Group.open({ isLater: true })
    await expect(group.one(group.eth(ALICE, { to: PAYEE }))).rejects.toMatchObject({
      code: 'EXECUTOR_INVALID_BLOCK',
    })
    expect(await group.send(ALICE, BALANCES_ADDRESS, callData('totalSupply()'))).toMatch(
      /^Error address/,
    )
  })
})

it('shows contracts the block in the terms of Ethereum', async () => {
  const group = await Group.open()
  const seen = async (code: string): Promise<bigint> => {
    const to = await group.deploy(`${code} ${RETURN_TOP}`)
    return bytesToBigInt((await group.one(group.eth(POOR, { to, fee: 5n, tip: 5n }))).output)
  }
  expect(await seen('41')).toBe(BigInt(`0x${COINBASE}`))
  expect(await seen('42')).toBe(1_800_000_000n)
  expect(await seen('45')).toBe(300_000_000n)
  expect(await seen('46')).toBe(BigInt(CHAIN_ID))
  // GASPRICE, PREVRANDAO, BASEFEE and BLOBHASH are 0, and BLOBBASEFEE is 1.
  expect(await seen('3a 44 48 5f 49 4a 01 01 01 01')).toBe(1n)
  expect(await seen('611000 3b')).toBe(1n)
  // A native contract is warm.
  expect(await seen('5a 611000 31 50 5a 90 03')).toBe(107n)
})

it('has one counter for both kinds, and tables only for contracts', async () => {
  const group = await Group.open()
  await group.one(group.older(ALICE, { to: PAYEE, value: 7n }))
  expect([group.nonceOf(ALICE.address), group.balanceOf(PAYEE)]).toEqual([0n, 7n])
  await group.one(group.eth(ALICE, { to: PAYEE, value: 3n }))
  const factory = await group.deploy(FACTORY)
  expect([group.nonceOf(ALICE.address), group.balanceOf(PAYEE)]).toEqual([2n, 10n])
  const ask = toHex(callData('getStatus(address)', `0x${PAYEE}`)).slice(0, 8)
  const failing = [
    '6001 5f 55 5f 5f fd',
    '6001 5f 55 fe',
    '6001 5f 55 33 ff',
    // A native contract has seen its table.
    `63${ask} 5f 52 5f 5f 6024 601c 5f 611007 5a f1 5f 5f fd`,
  ]
  await group.mine(
    ...failing.map((code) => group.older(BOB, { to: factory, data: assembled(code) })),
  )
  expect([...(await group.tableNames())].filter((name) => name.startsWith('c_'))).toEqual([
    `c_${factory}`,
  ])
})

it('creates a contract where a creation of the same block has failed', async () => {
  const group = await Group.open()
  const factory = await group.deploy(FACTORY)
  // Calls a native contract, and succeeds only for Bob.
  const data = assembled(
    withLabels(
      `5f 5f 5f 5f 5f 611007 5a f1 50 32 73${BOB.address} 14 @ok 57 5f 5f fd :ok 6001 6040 f3`,
    ),
  )
  const receipts = await group.mine(
    ...[ALICE, BOB, BOB].map((by) => group.older(by, { to: factory, data })),
  )
  expect(receipts.map(({ status }) => status)).toEqual([22, 0, 22])
  expect(group.store.codeOf(toHex(receipts[1]!.output.subarray(12)))).toEqual(Uint8Array.of(0))
})

it('stores one status for failures whose order depends on the machine', async () => {
  const group = await Group.open()
  const cases = [
    ['fe 50', Status.badInstruction],
    ['6001 56', Status.badJumpDestination],
    ['50 fe', Status.outOfGas],
    ['5b 5f 5f 56', Status.outOfGas],
    ['6001 5f 5f 3e 50', Status.outOfGas],
    // ethereumjs would skip this creation, and keep the gas.
    ['61ef00 5f 52 6002 601e 5f f0 5a 620186a0 10 6016 57 00 00 5b fe', Status.none],
  ] as const
  const receipts = await group.mine(
    ...cases.map(([code], nonce) =>
      group.eth(ALICE, { data: assembled(code), nonce: BigInt(nonce) }),
    ),
  )
  expect(receipts.map(({ status }) => status)).toEqual(cases.map(([, status]) => status))
  expect(receipts[0]?.gasUsed).toBe(5_000_000n)
})

describe('with a gas price', () => {
  async function pricedGroup(): Promise<Group> {
    const group = await Group.open()
    await group.found()
    const data = callData('setGasPrice(uint256)', 100n)
    const receipts = await group.mine(
      group.older(MEMBER, { to: BALANCES_ADDRESS, data }),
      group.eth(POOR, { to: PAYEE }),
    )
    // It applies from the next block.
    expect(receipts.map(({ status }) => status)).toEqual([0, 0])
    expect(group.store.systemConfig('gas_price')?.value).toBe('100')
    return group
  }

  it('burns the price, and gives the tip to the sealer', async () => {
    const group = await pricedGroup()
    await group.mine(
      group.eth(ALICE, { to: PAYEE, fee: 105n, tip: 7n }),
      group.older(BOB, { to: PAYEE }),
    )
    expect([ALICE.address, BOB.address].map((one) => ETHER - group.balanceOf(one))).toEqual([
      105n * 21_000n,
      100n * 21_000n,
    ])
    expect(group.balanceOf(COINBASE)).toBe(5n * 21_000n)
    const refused = await group.mine(
      group.eth(ALICE, { to: PAYEE, fee: 99n }),
      group.eth(ALICE, { to: PAYEE, fee: 100n, tip: 101n }),
      group.eth(POOR, { to: PAYEE, fee: 100n }),
      group.older(POOR, { to: PAYEE }),
    )
    for (const receipt of refused) expect(receipt).toMatchObject({ status: 7, gasUsed: 0n })
  })

  it('gives a 2.x transaction the gas that its sender can afford', async () => {
    const group = await pricedGroup()
    const loop = await group.deploy('5b 5f 56')
    await group.one(group.older(ALICE, { to: POOR.address, value: 3_000_099n }))
    expect(await group.one(group.older(POOR, { to: loop }))).toMatchObject({
      status: Status.outOfGas,
      gasUsed: 30_000n,
    })
    expect(group.balanceOf(POOR.address)).toBe(99n)
  })

  it('keeps governance, rotation and heartbeats free, and nothing else', async () => {
    const group = await pricedGroup()
    const node = { keys: SEALER.nodeKeys }
    const setting = callData('setValueByKey(string,string)', 'tx_count_limit', '7')
    const relay = await group.deploy(forwarder('call', at(0x1000)))
    const receipts = await group.mine(
      group.older(node, { to: HEARTBEAT_ADDRESS }),
      group.older(node, { to: at(0x1011) }),
      group.older(MEMBER, { to: at(0x1000), data: setting }),
      group.older(node, { to: at(0x1000), data: setting }),
      group.older(POOR, { to: at(0x1011) }),
      group.older(POOR, { to: at(0x1008) }),
      group.older(MEMBER, { to: relay, data: setting }),
      group.older(MEMBER, { data: deployer('00') }),
      group.older(MEMBER, { to: BALANCES_ADDRESS, data: callData('setGasPrice(uint256)', 0n) }),
    )
    expect(receipts.map(({ status }) => status)).toEqual([0, 0, 0, 7, 7, 7, 7, 7, 0])
    expect(receipts[0]?.gasUsed).toBe(0n)
    expect((await group.one(group.older(POOR, { to: PAYEE }))).status).toBe(0)
  })

  it('takes no tip from a frozen account', async () => {
    const group = await pricedGroup()
    await group.send(MEMBER, at(0x1008), callData('freezeAccount(address)', `0x${ALICE.address}`))
    const transaction = group.eth(ALICE, { to: PAYEE, fee: 10n ** 9n, tip: 10n ** 9n })
    expect(await group.one(transaction)).toMatchObject({
      status: Status.accountFrozen,
      gasUsed: leastGas(transaction),
    })
    expect([group.balanceOf(ALICE.address), group.balanceOf(COINBASE)]).toEqual([
      ETHER - 2_100_000n,
      0n,
    ])
  })
})
