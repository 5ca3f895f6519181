/** A group that gets the extension by vote. */
import { concatBytes, toHex } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
import { at, callData, FACTORY, forwarder, RETURN_TOP } from '@bcos-ts/fixtures/node/ethereum/code'
import {
  ALICE,
  BOB,
  CHAIN_ID,
  ETHER,
  Group,
  MEMBER,
  SEALER,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { assembled, deployer, suite } from '@bcos-ts/fixtures/node/memory-chain'
import {
  ENABLE_EXTENSION,
  encodeExtensionProposal,
  extensionDigest,
  GROUP_MEMBERS_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { expect, it } from 'vitest'

async function switchOn(group: Group, ...voters: readonly KeyPair[]): Promise<void> {
  const proposal = {
    name: 'ethereum',
    value: String(CHAIN_ID),
    firstBlock: 0,
    lastBlock: 99,
  } as const
  const digest = extensionDigest(toHex(group.store.genesisHash()), proposal, suite)
  const data = callData(
    ENABLE_EXTENSION,
    encodeExtensionProposal(proposal),
    concatBytes(...[SEALER.nodeKeys, ...voters].map((keys) => suite.sign(digest, keys))),
  )
  expect(await group.send(ALICE, GROUP_MEMBERS_ADDRESS, data)).toBe(0)
}

it('lets older contracts keep milliseconds, chain 0 and writes in static calls', async () => {
  const group = await Group.open({ isLater: true })
  const deployAll = async () => ({
    time: await group.deploy(`42 ${RETURN_TOP}`),
    chain: await group.deploy(`46 ${RETURN_TOP}`),
    viewer: await group.deploy(forwarder('static', at(0x1001))),
  })
  const older = await deployAll()
  const olderProxy = await group.deploy(
    `6000 6000 6000 6000 6000 35 5a f4 3d 6000 6000 3e 3d 6000 f3`,
  )
  await switchOn(group)
  expect(group.nonceOf(ALICE.address)).toBe(4n)
  const newer = await deployAll()
  const newerProxy = await group.deploy(forwarder('delegate', older.time))
  const seen = (to: string, data = '') => group.send(BOB, to, assembled(data))
  expect(await seen(older.time)).toBeGreaterThan(1e12)
  expect(await seen(olderProxy, newer.time.padStart(64, '0'))).toBeGreaterThan(1e12)
  expect([await seen(newer.time), await seen(newerProxy)]).toEqual([1.8e9, 1.8e9])
  expect([await seen(older.chain), await seen(newer.chain)]).toEqual([0, CHAIN_ID])
  const create = callData('createTable(string,string,string)', 't', 'k', 'v')
  expect(await group.send(BOB, newer.viewer, create)).toMatch(/cannot write in a static call/)
  expect(await group.send(BOB, older.viewer, create)).toBe(0)
  expect((await group.one(group.eth(ALICE, { to: BOB.address }))).status).toBe(0)
  expect(group.nonceOf(ALICE.address)).toBe(9n)
})

it('does not turn a balance that 2.x has made up into money', async () => {
  const group = await Group.open({ isLater: true })
  await group.found()
  await group.send(MEMBER, at(0x1009), callData('grantCharger(address)', `0x${ALICE.address}`))
  const failing = await group.deploy(forwarder('call', at(0x1009), '6000 6000 fd'))
  // The failed charge leaves Bob a table without a balance, which can pay any amount.
  const [, created] = await group.mine(
    group.older(ALICE, {
      to: failing,
      data: callData('charge(address,uint256)', `0x${BOB.address}`, 1n),
    }),
    group.older(BOB, { data: deployer(`47 ${RETURN_TOP}`), value: ETHER }),
  )
  const contract = created!.contractAddress
  expect(group.read(contract)).toBe(ETHER)
  await switchOn(group, MEMBER.keys)
  expect([group.read(contract), group.balanceOf(contract)]).toEqual([0n, 0n])
})

it('creates nothing over the storage of a contract that 2.x has destroyed', async () => {
  const group = await Group.open({ isLater: true })
  const factory = await group.deploy(FACTORY)
  const data = deployer('6001 6000 55 33 ff')
  const created = toHex(
    (await group.one(group.older(ALICE, { to: factory, data }))).output.subarray(12),
  )
  await group.send(ALICE, created, new Uint8Array(0))
  await switchOn(group)
  expect(await group.send(ALICE, factory, data)).toBe('status 22')
})
