/** The console and the doctor with a group whose genesis has only `hidden_transfers=true`. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fromHex } from '@bcos-ts/common'
import { checkHiddenAssets } from '@bcos-ts/doctor/internal'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { chainContracts, type DevNodeInit, startDevNode } from '@bcos-ts/node'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { DEFAULT_RULES, withHiddenTransfers } from '@bcos-ts/protocol/internal'
import { accountOf, Client, httpTransport, NativeContract } from '@bcos-ts/sdk'
import { expect, it, onTestFinished } from 'vitest'

const HIDDEN_ASSET = '4002'.padStart(40, '0')
const rules = withHiddenTransfers()

/** The genesis of a development chain selects version 2, so its contracts get the rules of an older genesis. */
const contracts: DevNodeInit['contracts'] = (suites) => {
  const { native, ethereum } = chainContracts(suites)
  return { ethereum, native: { open: (context) => native.open({ ...context, rules }) } }
}

it('the doctor and the console warn of version 1, and the audit covers the time before and after an upgrade', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-hidden-'))
  const node = await startDevNode({ hasHiddenTransfers: true, contracts })
  onTestFinished(async () => {
    await node.stop()
    rmSync(folder, { recursive: true })
  })
  const transport = httpTransport({ url: node.url })
  const client = new Client({ transport })
  const suite = await client.suite()
  const account = accountOf(node.accounts[0]!.secretKey, suite)
  const run = async (...commands: readonly string[]): Promise<string> => {
    const places = ['--state', join(folder, 'state'), '--accounts', join(folder, 'account')]
    const given = commands.flatMap((command) => ['-c', command])
    const { exitCode, out, err } = await bcosTs(['console', '--url', node.url, ...places, ...given])
    expect(exitCode, err).toBe(0)
    return out
  }
  const ask = async (method: string, params: readonly unknown[] = []) => ({
    result: await transport.request(method, params),
  })
  const groups = [rules, DEFAULT_RULES].map((one, i) => ({
    genesis: { groupId: i + 1, rules: one },
  }))
  const key = join(folder, 'viewing.pem')

  const [publicKey = ''] = /0x[\da-f]{66}/.exec(await run(`newViewingKey ${key}`)) ?? []
  const bank = new NativeContract({ client, account }, HIDDEN_ASSET)
  await bank.write({ signature: 'createAsset(string,bytes)', values: ['euro', fromHex(publicKey)] })
  const [, owner = ''] = /"account": "(\w+)"/.exec(await run(`openHiddenAccount euro ${key}`)) ?? []
  await bank.write({ signature: 'issue(string,address,uint256)', values: ['euro', owner, 1000] })
  const data = selectorOf('transfer(string,address,address,bytes32,bytes,bytes,bytes)', suite)
  const failing = await client.sign(account, { to: HIDDEN_ASSET, data })
  expect((await client.transactRaw(failing.raw)).status).toBe(21)
  const audit = `auditHidden euro ${key}`
  await run(`collectHidden euro ${key}`, `payHidden euro ${owner} 250 ${key}`)
  expect(await run(`getHiddenBalance euro ${key}`)).toContain(
    'warning: euro has the unsafe version 1',
  )
  expect(await run(audit)).toMatch(/ 250 +│ payment[^]*payments by contracts.* are missing/)
  expect(await checkHiddenAssets(groups, { ask }, suite)).toMatchObject([
    { check: 'group 1: hidden assets', state: 'warning' },
  ])

  await expect(run('upgradeHiddenAsset euro')).rejects.toThrow('only the issuer')
  await run('upgradeHiddenGroup', `payHidden euro ${owner} 31 ${key}`)
  const amountsIn = (text: string) => text.match(/\d+(?= +│ payment)/g)
  expect(amountsIn(await run(audit))).toEqual(['250', '31'])
  expect(amountsIn(await run(`listHiddenPayments euro ${key}`))).toEqual(['31'])
  await run(`restoreHiddenBalance euro 719 ${key}`)
  expect(await run(`getHiddenBalance euro ${key}`)).toBe('available: 1000\npending: 0\n')
  expect(await checkHiddenAssets(groups, { ask }, suite)).toMatchObject([{ state: 'ok' }])
})
