import { fromHex, toHex } from '@bcos-ts/common'
import { memoryChain, suite } from '@bcos-ts/fixtures/node/memory-chain'
import {
  auditHiddenAsset,
  createHiddenAsset,
  HIDDEN_ASSET_ADDRESS,
  hiddenAssetVersion,
  issueHiddenAsset,
  upgradeHiddenAsset,
  upgradeHiddenGroup,
} from '@bcos-ts/privacy/internal'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import { decodeTransaction, versionRules, withHiddenTransfers } from '@bcos-ts/protocol/internal'
import { describe, expect, it } from 'vitest'
import recorded from '../../vectors/hidden-assets-version-1.json' with { type: 'json' }
import {
  addressOf,
  ADMINISTRATOR,
  ALICE,
  ASSET,
  AUDITOR,
  AUDITOR_KEY,
  BANK,
  BOB,
  callOf,
  HiddenChain,
  routed,
} from './hidden-chain.ts'

const VERSION_1 = { version: 1, since: 0 }
const VERSION_2 = { version: 2, since: 0 }
const oldRules = expect.objectContaining({ code: 'PRIVACY_OLD_RULES' })

/** As contracts and older clients do it. */
const createAsset = (world: HiddenChain, name: string) =>
  world.send(BANK, HIDDEN_ASSET_ADDRESS, callOf('createAsset(string,bytes)', name, AUDITOR))

const versionOf = (world: HiddenChain, name: string) => hiddenAssetVersion(world.client(BOB), name)

/** An asset of version 1, in which Alice has this available amount. */
async function oldAsset(amount: bigint): Promise<HiddenChain> {
  const world = await HiddenChain.start()
  await createAsset(world, ASSET)
  for (const owner of [ALICE, BOB]) await world.wallet(world.client(owner)).open()
  await issueHiddenAsset(world.client(BANK), ASSET, { to: addressOf(ALICE), amount })
  await world.wallet(world.client(ALICE)).collect()
  return world
}

it.each(['2.9.0', '2.4.0'] as const)(
  'a chain of format %s with version 1 replays with the same hashes',
  async (format) => {
    const chain = await memoryChain({ rules: withHiddenTransfers(versionRules(format)) })
    for (const { what, transactions, hashes } of recorded.blocks) {
      await chain.mine(...transactions.map((raw) => decodeTransaction(fromHex(raw), suite)))
      expect(toHex(chain.store.headHash()), what).toBe(hashes[format])
    }
  },
)

describe('a new hidden asset has version 2', () => {
  it('when the client creates it, whatever the genesis says', async () => {
    const world = await HiddenChain.start()
    await createHiddenAsset(world.client(BANK), ASSET)
    await createAsset(world, 'old')
    expect(await versionOf(world, ASSET)).toEqual(VERSION_2)
    expect(await versionOf(world, 'old')).toEqual(VERSION_1)
    expect(await versionOf(world, '')).toEqual(VERSION_1)
  })

  it('when the genesis selects it', async () => {
    const world = await HiddenChain.start({ ...withHiddenTransfers(), hasHiddenAssetsV2: true })
    await createAsset(world, ASSET)
    expect(await versionOf(world, ASSET)).toEqual(VERSION_2)
  })

  it('also when an undone creation in its block has left tables open', async () => {
    const world = await HiddenChain.start()
    const creation = (name: string) => callOf('createAssetV2(string,bytes)', name, AUDITOR)
    await world.chain.mine(
      world.chain.transaction(world.agent, routed('revertAfter', creation('undone')), BOB),
      world.chain.transaction(HIDDEN_ASSET_ADDRESS, creation(ASSET), BANK),
    )
    expect(await versionOf(world, ASSET)).toEqual(VERSION_2)
    await expect(createAsset(world, ASSET)).rejects.toThrow('the asset exists')
  })

  it('or is not created, where the node does not know the function', async () => {
    const world = await HiddenChain.start()
    const unknown = callOf('aLaterFunction()')
    const client = { ...world.client(BANK), read: async () => world.read(unknown, ['uint256']) }
    await expect(createHiddenAsset(client, ASSET)).rejects.toEqual(oldRules)
  })
})

describe('an asset of version 1', () => {
  it('is upgraded by its issuer alone, and keeps its balances', async () => {
    const world = await oldAsset(1000n)
    const [bank, alice] = [world.client(BANK), world.wallet(world.client(ALICE))]
    const audit = () => auditHiddenAsset(bank, { asset: ASSET, viewingKey: AUDITOR_KEY })
    await alice.pay(addressOf(BOB), 30n)
    await expect(audit()).rejects.toEqual(oldRules)
    await expect(alice.history()).rejects.toEqual(oldRules)
    await expect(upgradeHiddenAsset(world.client(BOB), ASSET)).rejects.toThrow('only the issuer')
    await expect(upgradeHiddenAsset(world.client(BANK, 'delegate'), ASSET)).rejects.toThrow(
      'a delegated call',
    )

    await upgradeHiddenAsset(bank, ASSET)
    const since = world.chain.store.head().number
    await upgradeHiddenAsset(bank, ASSET)
    expect(await versionOf(world, ASSET)).toEqual({ version: 2, since })
    const order = { to: addressOf(BOB), amount: 1n }
    await expect(issueHiddenAsset(world.client(BANK, 'delegate'), ASSET, order)).rejects.toThrow(
      'a delegated call',
    )
    const collection = await world.prepare(world.client(BOB), (wallet) => wallet.collect())
    await alice.pay(addressOf(BOB), 4n)
    await world.send(BOB, HIDDEN_ASSET_ADDRESS, collection)
    expect(await world.wallet(world.client(BOB)).balance()).toEqual({ available: 30n, pending: 4n })
    expect(await audit()).toMatchObject([{ kind: 'payment', amount: 4n }])
  })

  it('is upgraded with its group, by an account that may change the configuration', async () => {
    const world = await HiddenChain.start()
    await createAsset(world, ASSET)
    for (const client of [world.client(BANK), world.client(ADMINISTRATOR, 'forward')]) {
      await expect(upgradeHiddenGroup(client)).rejects.toThrow('only an account that may change')
    }
    await expect(upgradeHiddenGroup(world.client(ADMINISTRATOR, 'delegate'))).rejects.toThrow(
      'a delegated call',
    )
    await upgradeHiddenGroup(world.client(ADMINISTRATOR))
    const since = world.chain.store.head().number
    await createAsset(world, 'later')
    expect(await versionOf(world, ASSET)).toEqual({ version: 2, since })
    expect(await versionOf(world, 'later')).toEqual(VERSION_2)
  })

  it('gives a large balance without a note back to an owner who knows it roughly', async () => {
    const amount = 2n ** 50n + 5n
    const world = await oldAsset(amount)
    const erasure = callOf(
      'collect(string,address,uint256,bytes)',
      ASSET,
      addressOf(ALICE),
      0,
      '0x',
    )
    await world.send(ALICE, world.agent, routed('delegate', erasure))
    const wallet = () => world.wallet(world.client(ALICE))
    await expect(wallet().balance()).rejects.toMatchObject({ code: 'PRIVACY_UNKNOWN_BALANCE' })
    await wallet().restore(amount - 1000n)
    expect(await wallet().balance()).toEqual({ available: amount, pending: 0n })
  })
})

it('an upgraded group limits the work of long arguments of 0x4001', async () => {
  const world = await HiddenChain.start()
  await upgradeHiddenGroup(world.client(ADMINISTRATOR))
  const successes = async (data: Uint8Array): Promise<number> => {
    const call = callOf('repeat(address,bytes,uint256)', '4001'.padStart(40, '0'), data, 300)
    return Number(decodeAbi(['uint256'], (await world.send(BOB, world.agent, call)).output)[0])
  }
  const points = new Uint8Array(5 * 33)
  expect(await successes(callOf('addEncrypted(bytes,bytes)', points, points))).toBe(0)
  const context = new Uint8Array(10 * 4096)
  expect(await successes(callOf('verifyTransfer(bytes,bytes,bytes)', context, '0x', '0x'))).toBe(
    200,
  )
})
