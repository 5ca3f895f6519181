import { expect, it } from 'vitest'
import { isChainSettings } from '../src/across/chain-settings.ts'
import { Chains, Cns, Contract, generateAccount } from '../src/index.ts'
import { NOTES_ABI, notesCode, setup } from './support.ts'
import { suiteOf } from './test-chain.ts'

it('one form of address leads to the contracts of all chains', async () => {
  const users = await Promise.all(
    (['standard', 'guomi'] as const).map(async (name) => {
      const { client } = await setup('http', { suite: name })
      return { name, client, account: generateAccount(suiteOf(name)) }
    }),
  )
  const chains = new Chains(users)
  for (const user of users) {
    const deployed = await Contract.deploy({ ...user, abi: NOTES_ABI }, notesCode(user.name))
    const entry = { name: 'Notes', address: deployed.address, abi: JSON.stringify(NOTES_ABI) }
    for (const version of ['1.0', '2.0']) await new Cns(user).registerCns({ ...entry, version })

    for (const address of ['Notes', 'Notes:1.0']) {
      const notes = await chains.contract(`${user.name}.1.${address}`)
      expect((await notes.send('note', 1, 5)).values).toEqual([5n])
      expect(await notes.call('note', 1, 6)).toEqual([6n])
    }
    const typed = await chains.contract(`${user.name}.1.0x${deployed.address}`, NOTES_ABI)
    expect((await typed.send('note', 1, 7)).events[0]?.args.value).toBe(7n)
  }

  for (const [address, reason] of [
    ['Notes', /write chain\.group\.contract/],
    ['gold.1.Notes', /no chain gold; the settings have standard, guomi/],
    ['guomi.2.Notes', /has the groups 1$/],
    ['guomi.1.Orders', /Orders is not registered/],
    ['guomi.1.Notes:3.0', /has the versions 1\.0, 2\.0/],
    [`guomi.1.0x${'12'.repeat(20)}`, /no contract at this address/],
    [`guomi.1.0x${'1001'.padStart(40, '0')}`, /needs the ABI/],
  ] as const) {
    await expect(chains.contract(address)).rejects.toMatchObject({
      code: 'SDK_UNKNOWN_ADDRESS',
      message: expect.stringMatching(reason),
    })
  }
})

it('settings of another form are recognised', () => {
  const chain = { name: 'shop', url: 'http://127.0.0.1:8545', group: 1, account: 'shop.pem' }
  expect(isChainSettings({ chains: [chain] })).toBe(true)
  for (const wrong of [
    null,
    {},
    { chains: [{ ...chain, group: '1' }] },
    { chains: [{ ...chain, remoteAccounts: { bank: 5 } }] },
  ]) {
    expect(isChainSettings(wrong)).toBe(false)
  }
})
