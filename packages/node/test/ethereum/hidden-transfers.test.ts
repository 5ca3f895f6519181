// @module-tag long
import type { Party } from '@bcos-ts/fixtures/node/closed-chain'
import { callData, forwarder } from '@bcos-ts/fixtures/node/ethereum/code'
import { ALICE, BOB, Group, POOR, textOf } from '@bcos-ts/fixtures/node/ethereum/group'
import {
  createHiddenAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  HiddenWallet,
  issueHiddenAsset,
  publicViewingKey,
  TransferProofs,
} from '@bcos-ts/privacy'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import { type Receipt, withHiddenTransfers } from '@bcos-ts/protocol/internal'
import { expect, it } from 'vitest'

it('pays a hidden amount with transactions of both kinds', { tags: 'long' }, async () => {
  const group = await Group.open({ rules: withHiddenTransfers() })
  const client = (
    by: Party,
    kind: 'eth' | 'older',
    to = HIDDEN_ASSET_ADDRESS,
  ): HiddenAssetContract<Receipt> => ({
    account: by,
    async write({ signature, values }) {
      const receipt = await group.one(group[kind](by, { to, data: callData(signature, ...values) }))
      if (receipt.status !== 0) throw new Error(textOf(receipt))
      return receipt
    },
    async read({ signature, values, outputs }) {
      const call = {
        from: by.address,
        to: HIDDEN_ASSET_ADDRESS,
        value: 0n,
        data: callData(signature, ...values),
      }
      return decodeAbi(outputs, group.base.chain.executor.call(call).output)
    },
  })
  const proofs = new TransferProofs()
  const walletOf = (contract: HiddenAssetContract<Receipt>) =>
    new HiddenWallet({ contract, asset: 'euro', viewingKey: createViewingKey(), proofs })
  const [bank, alice, bob] = [
    client(POOR, 'eth'),
    walletOf(client(ALICE, 'eth')),
    walletOf(client(BOB, 'older')),
  ]
  await createHiddenAsset(bank, 'euro', publicViewingKey(createViewingKey()))
  for (const wallet of [alice, bob]) await wallet.open()
  await issueHiddenAsset(bank, 'euro', { to: ALICE.address, amount: 100n })
  await alice.collect()
  await alice.pay(BOB.address, 30n)
  await bob.collect()
  expect([await alice.balance(), await bob.balance()]).toEqual(
    [70n, 30n].map((available) => ({ available, pending: 0n })),
  )
  const delegating = client(
    POOR,
    'eth',
    await group.deploy(forwarder('delegate', HIDDEN_ASSET_ADDRESS)),
  )
  await expect(
    issueHiddenAsset(delegating, 'euro', { to: BOB.address, amount: 1n }),
  ).rejects.toThrow('a delegated call')
})
