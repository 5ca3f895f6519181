// @module-tag system
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Cns, generateAccount } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { MESSENGER_ABI } from '../src/abi.ts'
import { callOf, creationOf, trustIn } from '../src/end-steps.ts'
import { ChannelControl } from '../src/index.ts'
import {
  acceptInvitation,
  connectEnds,
  decodeInvitation,
  digestOf,
  copyRelaySettings,
  type Member,
  openManagedRelays,
  openTransfersOf,
  Partner,
  reachableUrl,
} from '../src/partners/index.ts'
import { encodeInvitation } from '../src/partners/invitation.ts'
import { announce } from '../src/partners/notices.ts'
import { once } from '../src/partners/steps.ts'
import { NO_WAIT, LONG_WAIT, Side, TwoChains } from './partner-sides.ts'

const chains = new TwoChains()
const points = { name: 'points', supply: 1000n }
let bank: Side
let shop: Side

beforeAll(async () => {
  await chains.start()
  ;[bank, shop] = await chains.exchangeLines()
})
afterAll(() => chains.stop())

describe('two partners', { concurrent: false }, () => {
  it('refuse damaged lines, their own, and addresses without TLS', async () => {
    const text = await bank.line()
    const line = decodeInvitation(` ${text.replace(/.{60}/g, '$&\n')}`)
    for (const wrong of [
      '',
      text.slice(0, -9),
      encodeInvitation({ ...line, account: 'x' }),
      encodeInvitation({ ...line, token: 'a&b' }),
    ])
      expect(() => decodeInvitation(wrong)).toThrow('paste all of it')
    expect(digestOf({ ...line, url: 'https://other.example' })).not.toBe(digestOf(line))
    await expect(bank.use((one) => acceptInvitation(one, line))).rejects.toThrow('your own line')
    for (const url of ['http://node.example', 'https://node.example?token=1', 'node.example:8545'])
      expect(() => reachableUrl(url, '--url')).toThrow('with TLS')
    await expect(Partner.read(bank.member, '../shop')).rejects.toThrow('small letters')
  })

  it('connect at different times, and deploy nothing twice', async () => {
    const { client } = await bank.use((one) => one.here())
    expect(await bank.connect(NO_WAIT)).toBe(false)
    const height = await client.getBlockNumber()
    await bank.line()
    expect(await bank.connect(NO_WAIT)).toBe(false)
    expect(await client.getBlockNumber()).toBe(height)
    await expect(bank.token({ ...points, isIssuer: true })).rejects.toThrow('there is no channel')
    expect(await Promise.all([bank.connect(), shop.connect()])).toEqual([true, true])
    const there = await bank.use((one) => one.there())
    await expect(new ChannelControl(there, 0).pause()).rejects.toMatchObject({
      code: 'RELAY_READ_ONLY',
    })
  })

  it('agree on the supply of a token, whatever a stranger announces', async () => {
    const here = await bank.use((one) => one.here())
    const stranger = { client: here.client, account: generateAccount(await here.client.suite()) }
    const forged = await here.client.send(
      stranger.account,
      await creationOf(here, 'BridgedToken', ['points', 1000, here.messenger, 0]),
    )
    const name = `relay-${here.account.address}`
    await new Cns(stranger).registerCns({
      name,
      version: forged.transactionHash,
      address: forged.contractAddress,
      abi: '[]',
    })
    expect(await shop.token({ ...points, isIssuer: false }, NO_WAIT)).toBe(false)
    expect(await bank.token({ ...points, isIssuer: true }, NO_WAIT)).toBe(false)
    for (const terms of [
      { ...points, isIssuer: true },
      { ...points, supply: 100n, isIssuer: false },
    ])
      await expect(shop.token(terms)).rejects.toMatchObject({ code: 'RELAY_PARTNER_DIFFERS' })
    await expect(bank.token({ ...points, supply: 5n, isIssuer: true })).rejects.toThrow(
      '--issue 1000',
    )
    await expect(bank.send(1n)).rejects.toThrow('complete "bcos-ts relay token" first')
    await Promise.all([
      bank.token({ ...points, isIssuer: true }),
      shop.token({ ...points, isIssuer: false, dailyLimit: 100n }),
    ])
    expect([await bank.balance(), await shop.balance()]).toEqual([1000n, 0n])
  })

  it('send once, also from the backup that was made before the transaction', async () => {
    const [file, copy] = [
      join(bank.member.folder, 'partners/shop.json'),
      join(chains.root, 'backup.json'),
    ]
    bank.onBackUp = () => {
      throw new Error('no backup')
    }
    await expect(bank.send(25n)).rejects.toThrow('no backup')
    expect(await bank.balance()).toBe(1000n)
    bank.onBackUp = () => cpSync(file, copy)
    expect(await bank.send(25n, NO_WAIT)).toMatchObject({ isDelivered: false, message: 'bank/0/0' })
    bank.onBackUp = () => {}
    cpSync(copy, file)
    expect(await bank.use((one) => Promise.resolve(openTransfersOf(one)))).toHaveLength(1)
    expect(await bank.send(25n, NO_WAIT)).toMatchObject({ isContinued: true, message: 'bank/0/0' })
    expect(await bank.balance()).toBe(975n)
  })

  it('send nothing to an address without a key', async () => {
    const [here, there] = await bank.use((one) => Promise.all([one.here(), one.there()]))
    const tokens = await Promise.all(
      [bank, shop].map((side) =>
        side.use((one) => Promise.resolve(one.state.tokens['points']!.address!)),
      ),
    )
    for (const to of [
      '0'.repeat(40),
      '1003'.padStart(40, '0'),
      here.messenger,
      there.messenger,
      ...tokens,
    ])
      await expect(bank.send(1n, NO_WAIT, { to })).rejects.toThrow('nobody could spend')
    expect(await bank.balance()).toBe(975n)
  })

  it('copy the keys of a relay.json into the folder', async () => {
    const { member } = new Side(chains.root, 'keeper', bank.member.nodeUrl, 'none')
    const [place, file] = [
      join(chains.root, 'outside'),
      join(chains.root, 'outside/partners/relay.json'),
    ]
    cpSync(bank.member.folder, place, { recursive: true })
    writeFileSync(file, readFileSync(join(place, 'partners/shop.json')))
    await copyRelaySettings(member, file)
    rmSync(place, { recursive: true })
    const accountsOf = async (one: Member) =>
      (await openManagedRelays(one, () => {})).flatMap((init) =>
        init.chains.map(({ account }) => account.address),
      )
    expect(await accountsOf(member)).toEqual(await accountsOf(bank.member))
  })

  it('refuse an end whose light client trusts other sealers', async () => {
    const [one, other] = await chains.exchangeLines()
    await other.use(async (partner) => {
      const [here, there] = [await partner.here(), await partner.there()]
      const [[height, hash], [, , sealers]] = [await trustIn(there), await trustIn(here)]
      const forged = Uint8Array.from(sealers, (byte, at) => (at === 9 ? byte ^ 1 : byte))
      const client = await once(partner, 'client', () =>
        creationOf(here, 'LightClient', [height, hash, forged, false]),
      )
      const messenger = { address: here.messenger, abi: MESSENGER_ABI }
      await announce(here, client)
      await announce(
        here,
        await once(partner, 'open', () =>
          callOf(here, messenger, 'open', [client.address, there.messenger]),
        ),
      )
    })
    await expect(one.use((partner) => connectEnds(partner, {}, LONG_WAIT))).rejects.toThrow(
      'does not follow your chain',
    )
  })
})
