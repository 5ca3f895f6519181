import { join } from 'node:path'
import { concatBytes, utf8 } from '@bcos-ts/common'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { World } from '@bcos-ts/fixtures/precompiled/world'
import {
  createHiddenAsset,
  createHiddenTransferVerifier,
  createViewingKey,
  issueHiddenAsset,
  linkablePublicKey,
  publicViewingKey,
  readHiddenPayment,
  signLinkable,
  TransferProofs,
} from '@bcos-ts/privacy/internal'
import { withHiddenTransfers } from '@bcos-ts/protocol/internal'
import { beforeEach, describe, expect, it } from 'vitest'
import { hiddenTransferContracts, nativeAddress, solidityOf } from '../../src/index.ts'
import { Calls } from '../calls.ts'
import { AssetWorld, OWNERS } from '../hidden-assets.ts'
import { compareTransfers } from '../random-transfers.ts'

const [ALICE, BOB, CAROL] = OWNERS
const GOLD = 'gold'
const proofs = new TransferProofs()
const auditor = createViewingKey()

let world: AssetWorld

beforeEach(async () => {
  world = await AssetWorld.start(proofs)
  await createHiddenAsset(world.client(ALICE), GOLD, publicViewingKey(auditor))
  for (const owner of OWNERS) await world.wallet(owner, GOLD).open()
})

const refusal = (text: string) => expect.objectContaining({ message: text })

describe('a hidden asset', () => {
  it('is issued, paid, collected and withdrawn', async () => {
    const [alice, bob] = [world.wallet(ALICE, GOLD), world.wallet(BOB, GOLD)]
    const large = 2n ** 40n
    await issueHiddenAsset(world.client(ALICE), GOLD, { to: ALICE, amount: 3n * large + 5n })
    expect(await alice.balance()).toEqual({ available: 0n, pending: 3n * large + 5n })
    await alice.collect()
    await alice.pay(BOB, large + 7n)
    expect(readHiddenPayment(world.lastData, access('auditor', auditor))?.amount).toBe(large + 7n)
    await alice.pay(BOB, 1n)
    expect(await alice.balance()).toEqual({ available: 2n * large - 3n, pending: 0n })
    expect(await bob.balance()).toEqual({ available: 0n, pending: large + 8n })
    await bob.collect()
    await bob.withdraw(large)
    expect(await bob.balance()).toEqual({ available: 8n, pending: 0n })
    expect(await world.supplyOf(GOLD)).toBe(2n * large + 5n)
  })

  it('keeps the sum of all balances', { tags: 'long' }, async () => {
    await expect(compareTransfers(1, 25)).resolves.toBe(25)
  })

  it('refuses replays and transfers for others', async () => {
    const alice = world.wallet(ALICE, GOLD)
    await issueHiddenAsset(world.client(ALICE), GOLD, { to: ALICE, amount: 9n })
    await alice.collect()
    await alice.pay(BOB, 3n)
    const data = world.lastData
    await expect(world.send(ALICE, data)).rejects.toEqual(refusal('the proof is invalid'))
    await expect(world.send(CAROL, data)).rejects.toEqual(
      refusal('only the owner of the account can do this'),
    )
    expect(await alice.balance()).toEqual({ available: 6n, pending: 0n })
  })

  it('has an issuer, and a supply below 2^64', async () => {
    const issue = (owner: string, amount: bigint): Promise<unknown> =>
      issueHiddenAsset(world.client(owner), GOLD, { to: BOB, amount })
    await expect(issue(BOB, 1n)).rejects.toEqual(refusal('only the issuer can do this'))
    await issue(ALICE, 2n ** 64n - 1n)
    await expect(issue(ALICE, 1n)).rejects.toEqual(refusal('the supply is below 2^64'))
    await expect(issue(ALICE, 2n ** 256n - 1n)).rejects.toEqual(refusal('the supply is below 2^64'))
    await expect(createHiddenAsset(world.client(BOB), GOLD)).rejects.toEqual(
      refusal('the asset exists'),
    )
  })

  it('does not let a proof withdraw another amount', async () => {
    const alice = world.wallet(ALICE, GOLD)
    await issueHiddenAsset(world.client(ALICE), GOLD, { to: ALICE, amount: 9n })
    await alice.collect()
    world.change = (values) => values.with(2, 8n)
    await expect(alice.withdraw(2n)).rejects.toEqual(refusal('the proof is for another amount'))
    expect(await alice.balance()).toEqual({ available: 9n, pending: 0n })
  })

  it('runs payments between different accounts side by side', async () => {
    const alice = world.wallet(ALICE, GOLD)
    await issueHiddenAsset(world.client(ALICE), GOLD, { to: ALICE, amount: 9n })
    await alice.collect()
    await alice.pay(BOB, 1n)
    const fields = world.criticalFields(world.lastData)
    expect(fields).toHaveLength(2)
    expect(fields?.[0]).toContain(ALICE)
    expect(fields?.[1]).toContain(BOB)
  })
})

describe('the contracts for hidden transfers', () => {
  it('exist only where the genesis switches them on', async () => {
    const extra = hiddenTransferContracts(createHiddenTransferVerifier())
    const usual = await new World({ builtIn: extra }).start()
    const extended = await new World({ builtIn: extra, rules: withHiddenTransfers() }).start()
    for (const { address } of extra) {
      expect(usual.open().session.isNative(nativeAddress(address))).toBe(false)
      expect(extended.open().session.isNative(nativeAddress(address))).toBe(true)
    }
  })

  it('have the Solidity interface that the console ships', async () => {
    const extra = hiddenTransferContracts(createHiddenTransferVerifier())
    await expect(solidityOf(...extra)).toMatchFileSnapshot(
      join(folderOf('solidity'), 'contracts/HiddenTransfers.sol'),
    )
  })

  it('verify the signature of a ring', async () => {
    const [contract] = hiddenTransferContracts(createHiddenTransferVerifier())
    const extended = new World({ builtIn: [contract!], rules: withHiddenTransfers() })
    const calls = new Calls((await extended.start()).open(), extended.suite)
    const keys = [createViewingKey(), createViewingKey()]
    const ring = keys.map(linkablePublicKey)
    const statement = { scope: utf8('vote 1'), ring, message: utf8('yes') }
    const { tag, signature } = signLinkable(statement, keys[1]!)
    const verify = (message: string): unknown =>
      calls.contract(contract!, 'verifyRingSignature(bytes,bytes,bytes,bytes,bytes)', [
        statement.scope,
        concatBytes(...ring),
        utf8(message),
        tag,
        signature,
      ])
    expect(verify('yes')).toBe(true)
    expect(verify('no')).toBe(false)
  })
})

function access(as: 'auditor', viewingKey: Uint8Array) {
  return { as, viewingKey, suite: world.suite }
}
