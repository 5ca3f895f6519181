// @module-tag system
/** The hidden money of a retired account, and the disputes about it, on a whole node. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '@bcos-ts/common'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { type DevNodeInit, startDevNode } from '@bcos-ts/node'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { hiddenAssetsOf } from '@bcos-ts/provision/internal'
import { accountOf, Client, httpTransport, NativeContract } from '@bcos-ts/sdk'
import { readBody, serveHttp } from '@bcos-ts/secure-link/internal/http'
import { expect, it, onTestFinished } from 'vitest'

async function start(extensions: DevNodeInit['extensions'] & {}, hasCppMembers = false) {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-successor-'))
  const node = await startDevNode({ extensions, hasCppMembers })
  onTestFinished(async () => {
    await node.stop()
    rmSync(folder, { recursive: true })
  })
  /** `@name` in a command is a file of the folder. Returns all that the console has printed. */
  const as = async (secretKey: Uint8Array, ...commands: readonly string[]): Promise<string> => {
    writeFileSync(join(folder, 'signer.key'), toHex(secretKey))
    const places = ['--state', join(folder, 'state'), '--accounts', join(folder, 'account')]
    const given = ['loadAccount @signer.key', ...commands].flatMap((one) => [
      '-c',
      one.replaceAll('@', `${folder}/`),
    ])
    const { exitCode, out, err } = await bcosTs(['console', '--url', node.url, ...places, ...given])
    if (exitCode !== 0) throw new Error(err)
    return out + err
  }
  return { node, folder, as }
}

const wordOf = (value: number): string => value.toString(16).padStart(64, '0')
const tokenIn = (text: string): string => /contract address: (\w+)/.exec(text)![1]!

it('a successor recovers, issues, withdraws and takes over, and the payments can be proven', async () => {
  const { node, folder, as } = await start(['closed_group', 'hidden_settlement'])
  const [bank, old, next] = [node.accounts[0]!, node.accounts[1]!, node.accounts[2]!]
  const client = new Client({ transport: httpTransport({ url: node.url }) })
  const members = new NativeContract(
    { client, account: accountOf(bank.secretKey, await client.suite()) },
    GROUP_MEMBERS_ADDRESS,
  )
  const register = (accounts: string, right: string) =>
    members.write({ signature: 'setAccounts(string,string)', values: [accounts, right] })
  await register(`${old.address},${next.address}`, 'write')
  const names = ['auditor', 'found', 'lost', 'next', 'bank']
  const made = await as(
    old.secretKey,
    ...names.map((name) => `newViewingKey @${name}.pem`),
    'deploy Token Deposits 1000',
  )
  const [auditor, found] = made.match(/0x[\da-f]{66}/g) ?? []
  const token = tokenIn(made)
  await as(bank.secretKey, `requireHiddenAuditor ${auditor}`)
  await as(
    old.secretKey,
    `setAccountOwner ${bank.address}`,
    // Both get the auditor that the group requires.
    `createBackedAsset cny ${token} 1`,
    'createHiddenAsset gold',
    'openHiddenAccount cny @lost.pem',
    'openHiddenAccount gold @lost.pem',
    `depositHidden cny ${token} 900 @lost.pem`,
  )
  await members.write({
    signature: 'retireAccount(address,address)',
    values: [old.address, next.address],
  })
  expect(await hiddenAssetsOf(client, old.address)).toEqual(['cny', 'gold'])
  await as(bank.secretKey, 'openHiddenAccount gold @bank.pem')

  const taken = await as(
    next.secretKey,
    `actFor ${old.address}`,
    `issueHiddenAsset gold ${bank.address} 5`,
    'requestHiddenRecovery cny @found.pem',
    `answerHiddenRecovery cny ${old.address} ${found} @auditor.pem @answer.txt`,
    'recoverHidden cny @found.pem @answer.txt',
    'withdrawHidden cny 123 @found.pem',
    'loadAccount @signer.key',
    `takeOverHidden cny ${old.address} @found.pem @next.pem`,
    'getHiddenBalance cny @next.pem',
    'openHiddenAccount gold @next.pem',
    'createHiddenAsset GOLD',
    'getHiddenAsset GOLD',
  )
  expect(taken).toContain('GOLD and gold are different assets')
  expect(taken).not.toContain('The viewing key stays the same')
  expect(taken).toMatch(/moved: 777\navailable: 777\npending: 0/)
  const payment = new RegExp(`${old.address}[^\\n]*${next.address}[^\\n]* 777 `)
  const listed = () =>
    bcosTs(['index', 'payments', '--url', node.url, '--viewing-key', join(folder, 'auditor.pem')])
  await expect.poll(async () => (await listed()).out).toMatch(payment)

  // A node that has lied about an older record does not change the audit through another node.
  const liar = await serveHttp({ host: '127.0.0.1', port: 0 }, async ({ request, response }) => {
    const body = (await readBody(request, 1e6)) ?? ''
    const answer = await fetch(node.url, {
      method: 'POST',
      body,
      headers: { 'content-type': 'application/json' },
    })
    response.end((await answer.text()).replaceAll(wordOf(900), wordOf(901)))
  })
  onTestFinished(() => liar.stop())
  const audit = ['--state', join(folder, 'state'), '-c', `auditHidden cny ${folder}/auditor.pem`]
  const auditAt = async (url: string) => (await bcosTs(['console', '--url', url, ...audit])).out
  expect(await auditAt(`http://127.0.0.1:${liar.port}`)).toMatch(/\b901\b/)
  expect(await auditAt(node.url)).toMatch(/\b900\b/)

  const pay = ({ address }: typeof old) =>
    as(bank.secretKey, 'collectHidden gold @bank.pem', `payHidden gold ${address} 1 @bank.pem`)
  await expect(pay(old)).rejects.toThrow(`pay its successor 0x${next.address}`)
  await register(next.address, 'none')
  await expect(pay(old)).rejects.toThrow('it has no successor')
  await expect(pay(next)).rejects.toThrow('may no longer write')
  await as(bank.secretKey, `freezeAccount ${next.address}`)
  const genesis = await client.getBlockHashByNumber(0)
  const proven = await as(
    next.secretKey,
    'listAuditedPayments cny @auditor.pem',
    'discloseHiddenPayment cny 0 @next.pem @own.json',
    `discloseAuditedPayment cny ${old.address} 2 @auditor.pem @audited.json`,
    ...['own', 'audited'].map((name) => `verifyHiddenPayment @${name}.json ${genesis}`),
  )
  expect(proven).toMatch(payment)
  expect(
    proven.split(`proven amount: 777\nasset: cny\nfrom: 0x${old.address}\nto: 0x${next.address}`),
  ).toHaveLength(3)
})

it('the node key founds the committee of a group that has a vault and none', async () => {
  const { node, as } = await start(['hidden_settlement'], true)
  const { secretKey, address } = node.accounts[0]!
  const token = tokenIn(await as(secretKey, 'deploy Token Deposits 1000'))
  expect(await as(secretKey, `createBackedAsset cny ${token} 1`)).toContain(
    'this group has no committee',
  )
  const found = `grantCommitteeMember ${address}`
  await expect(as(secretKey, found)).rejects.toThrow('node key of a sealer')
  await as(node.nodeKey!, found)
  expect(await as(secretKey, `freezeContract ${token}`, 'getHiddenAsset cny')).toContain(
    'LOCKED: the token is frozen',
  )
})
