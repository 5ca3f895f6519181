// @module-tag system
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/crypto'
import {
  createSoftToken,
  HAS_OPENSC,
  SOFTHSM,
  SOFTHSM_HINT,
} from '@bcos-ts/fixtures/crypto/soft-token'
import { GROUP as group, startMembers } from '@bcos-ts/fixtures/service/members'
import { expectBalance, write } from '@bcos-ts/fixtures/service/set-up'
import { expect, it, onTestFinished } from 'vitest'
import { Connection } from '../src/chain/connection.ts'
import { createdAssets, publishViewingKeys } from '../src/chain/new-assets.ts'
import { Keys } from '../src/store/keys.ts'

it.skipIf(SOFTHSM === undefined || !HAS_OPENSC)(
  `an HSM that is down stops only its own account, also after a restart${SOFTHSM_HINT}`,
  async () => {
    const [token, members] = [createSoftToken(), await startMembers(['bank', 'shop'])]
    onTestFinished(() => members.stop().finally(() => token.dispose()))
    const accounts = join(members.initOf('bank').folder, 'keys', 'service')
    mkdirSync(accounts, { recursive: true })
    writeFileSync(join(accounts, 'vault.pem'), token.generateKey('vault'))
    let [bank, shop] = [members.open('bank'), members.open('shop')]
    await write(shop, 'openAccount', { name: 'main' })
    await write(bank, 'openAccount', { name: 'vault' })
    await write(bank, 'createAsset', { name: 'usd', decimals: 0, isPublic: true })
    await write(bank, 'issue', { asset: 'usd', amount: '100' })
    await write(bank, 'pay', { asset: 'usd', amount: '50', to: 'bank/vault' })

    for (const restarts of [false, true]) {
      token.setPresent(false)
      if (restarts) await bank.gateway.close()
      if (restarts) bank = members.open('bank')
      const [request, key] = [
        { asset: 'usd', amount: '1', to: 'shop', account: 'vault' },
        `${restarts}`,
      ]
      let cause: string | undefined
      await until('the payment shows why it waits', async () => {
        cause = (await bank.call('pay', { group, ...request, wait: 0 }, { key })).problem?.message
        return cause !== undefined
      })
      expect(cause).toMatch(/PKCS#11 module/)
      await write(bank, 'pay', { asset: 'usd', amount: '10', to: 'shop' })
      expect((await bank.call('listBalances', { group, asset: 'usd' })).items).toHaveLength(2)
      token.setPresent(true)
      await write(bank, 'pay', { ...request, retry: true }, key)
    }
    await expectBalance(shop, 'usd', '22')

    // The agent publishes a viewing key, with which the account reads references.
    const agent = new Connection(members.initOf('bank'), 'http')
    await createdAssets(await agent.group(1))
    await publishViewingKeys(await agent.group(1), new Set())
    await agent.close()
    await write(shop, 'pay', { asset: 'usd', amount: '2', to: 'bank/vault', reference: 'change' })
    const { movements } = await bank.call('getStatement', {
      group,
      asset: 'usd',
      account: 'vault',
      since: '2020-01-01',
    })
    expect(movements.at(-1)?.reference).toBe('change')
    expect((await bank.call('listBalances', { group })).items).toHaveLength(2)
  },
)

it.skipIf(SOFTHSM === undefined || !HAS_OPENSC)(
  `creates the accounts in the HSM of the root key, and never a file while that is down${SOFTHSM_HINT}`,
  async () => {
    const [token, members] = [createSoftToken(), await startMembers(['bank', 'shop'])]
    onTestFinished(() => members.stop().finally(() => token.dispose()))
    const { folder } = members.initOf('bank')
    mkdirSync(join(folder, 'cert'), { recursive: true })
    writeFileSync(join(folder, 'cert', 'ca.key'), token.generateKey('root'))
    const [bank, shop] = [members.open('bank'), members.open('shop')]
    await write(shop, 'openAccount', { name: 'main' })
    await write(bank, 'createAsset', { name: 'usd', decimals: 0, isPublic: true })
    await write(bank, 'issue', { asset: 'usd', amount: '100' })
    await write(bank, 'openAccount', { name: 'payroll' })
    await write(bank, 'pay', { asset: 'usd', amount: '50', to: 'bank/payroll' })
    await write(bank, 'pay', { asset: 'usd', amount: '7', to: 'shop', account: 'payroll' })
    await expectBalance(shop, 'usd', '7')

    token.setPresent(false)
    const created = new Keys(members.initOf('bank')).createAccount('late', standardSuite)
    await expect(created).rejects.toThrow('needs the HSM of the root key')
    token.setPresent(true)
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    const texts = files
      .filter((path) => /^(?:accounts|keys.service).*\.pem$/.test(path))
      .map((path) => readFileSync(join(folder, path), 'utf8').slice(0, 7))
    expect(texts).toEqual(['pkcs11:', 'pkcs11:', 'pkcs11:'])
  },
)

it.skipIf(SOFTHSM === undefined || !HAS_OPENSC)(
  `a key that the HSM has lost stops only its own account, also without the local files${SOFTHSM_HINT}`,
  async () => {
    const [token, members] = [createSoftToken(), await startMembers(['bank'])]
    onTestFinished(() => members.stop().finally(() => token.dispose()))
    const init = members.initOf('bank')
    const file = join(init.folder, 'keys', 'service', 'vault.pem')
    mkdirSync(join(file, '..'), { recursive: true })
    const uri = token.generateKey('vault')
    writeFileSync(file, uri)
    let bank = members.open('bank')
    await write(bank, 'openAccount', { name: 'vault' })
    await write(bank, 'createAsset', { name: 'usd', decimals: 0, isPublic: true })
    await bank.gateway.close()

    writeFileSync(file, uri.replace('object=vault', 'object=lost'))
    rmSync(join(init.folder, 'service', 'local'), { recursive: true })
    expect(() => new Keys(init).assertHsmsReached()).not.toThrow()
    bank = members.open('bank')
    await write(bank, 'issue', { asset: 'usd', amount: '100' })
    const { items, gaps } = await bank.call('listBalances', { group, asset: 'usd' })
    expect(items).toMatchObject([{ account: 'main', amount: '100' }])
    expect(gaps).toEqual([expect.stringContaining('the HSM lacks the key of the account vault')])

    writeFileSync(join(file, '../other.pem'), uri.replace('token=', 'token=other'))
    expect(() => new Keys(init).assertHsmsReached()).toThrow('does not open')
  },
)
