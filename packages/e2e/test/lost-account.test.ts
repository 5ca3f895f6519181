// @module-tag long
/** Two banks follow the guide "When something is lost" after the theft of an account key, with real nodes and agents. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { until } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/crypto'
import { connectAgent } from '@bcos-ts/provision/organisation'
import { compiledContract } from '@bcos-ts/relay'
import {
  accountFromPem,
  createEvidence,
  describeEvidence,
  inspectEvidence,
  assertPayable,
  Client,
  Contract,
  httpTransport,
} from '@bcos-ts/sdk'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { TestAlliance } from './alliance/fixture.ts'
import type { Machine } from './alliance/machines.ts'

const alliance = await TestAlliance.open()
const [bank, rival] = [alliance.addMachine('bank'), alliance.addMachine('rival')]
let client: Client

const folderOf = (machine: Machine): string => join(machine.folder, 'alliance')
const inConsole = (machine: Machine, commands: string) =>
  machine.run('console', 'alliance', '-g', '2', '-c', commands)

async function newAccount(machine: Machine) {
  const [, file = ''] = /(\S+\.pem)\b/.exec(await machine.do('account', 'new')) ?? []
  return accountFromPem(readFileSync(resolve(machine.folder, file), 'utf8'))
}

const succeeds = (machine: Machine, commands: string): Promise<string> =>
  machine.do('console', 'alliance', '-g', '2', '-c', commands)

beforeAll(async () => {
  await bank.create('bank')
  await alliance.admit(rival, 'rival')
  await alliance.createGroup('trade', '--with', 'rival', '--ethereum', '7001')
  const groupOf = async (one: Machine) => (await connectAgent(folderOf(one)).view()).groups[0]
  for (const one of [bank, rival])
    await until('it runs the group', async () => (await groupOf(one))?.chain !== undefined)
  const transport = httpTransport({ url: alliance.rpcUrlOf(0) })
  client = new Client({ transport, groupId: 2, suite: standardSuite })
})

afterAll(async () => {
  await client?.close()
  await alliance.dispose()
})

it('moves the coin, tokens and NFTs of a stolen key to its successor', async () => {
  const [old, fresh, voter] = [
    await newAccount(bank),
    await newAccount(bank),
    await newAccount(rival),
  ]
  await bank.do('account', 'register', old.address, '--vote')
  await rival.do('account', 'register', voter.address, '--vote')
  const asOld = `loadAccount ${old.address0x};`
  const vote = await inConsole(rival, `grantMinter ${old.address0x}`)
  expect(vote).toMatchObject({ exitCode: 0, out: expect.stringContaining('1 of 2 votes') })
  await succeeds(
    bank,
    `${asOld} grantMinter ${old.address0x}; mint ${old.address0x} 5; deploy Receivables; call Receivables latest issue ${voter.address0x} 0x${'0'.repeat(64)}`,
  )
  const { abi, code } = await compiledContract('Token', 'standard')
  const token = await Contract.deploy({ client, account: old, abi }, code, ['Yuan', 1000])
  await token.send('approve', voter.address, 500)

  expect((await rival.run('account', 'register', old.address)).err).toContain('another member owns')
  expect((await rival.run('account', 'replace', old.address, voter.address)).err).toContain(
    'bank owns',
  )
  const replaced = await bank.run('account', 'replace', old.address, fresh.address)
  expect(replaced).toMatchObject({ exitCode: 0, out: expect.stringContaining('have moved') })
  expect(await token.call('balanceOf', fresh.address)).toEqual([1000n])
  expect(await token.call('allowance', old.address, voter.address)).toEqual([0n])
  await until('the rival has the block', async () =>
    (await inConsole(rival, `getAccountOwner ${old.address0x}`)).out.includes(fresh.address),
  )
  expect((await rival.run('account', 'register', old.address)).err).toContain('is retired')
  expect((await inConsole(bank, `${asOld} burn 1`)).err).toContain(
    `successor is ${fresh.address0x}`,
  )
  await expect(assertPayable(client, old.address)).rejects.toMatchObject({
    code: 'SDK_UNUSABLE_ACCOUNT',
    details: { successor: fresh.address0x },
  })
  expect((await inConsole(rival, `takeOverAssets ${old.address0x}`)).err).toContain(fresh.address)

  await succeeds(bank, `loadAccount ${fresh.address0x}; takeOverAssets ${old.address0x}`)
  expect(await token.call('balanceOf', fresh.address)).toEqual([1000n])
  const moved = async () => (await client.index.transfers({ from: old.address })).items
  await until('the index has the three payments', async () => (await moved()).length === 3)
  expect(
    (await moved()).map(({ standard, to, sender }) => `${standard} ${to} ${sender}`).toSorted(),
  ).toEqual(
    ['coin', 'erc20', 'erc721'].map((kind) => `${kind} ${fresh.address0x} ${fresh.address0x}`),
  )
  const { transactionHash } = (await moved()).find(({ standard }) => standard === 'coin')!
  const shown = new Map(
    describeEvidence(inspectEvidence(await createEvidence(client, transactionHash))),
  )
  expect(['as successor of', 'to'].map((name) => shown.get(name))).toEqual([
    old.address0x,
    fresh.address0x,
  ])
  expect(shown.get('value')).toContain(String(5n * 10n ** 18n))
  // The role of a minter follows too.
  const mint = (to: string) =>
    inConsole(bank, `loadAccount ${fresh.address0x}; actFor ${old.address0x}; mint ${to} 1`)
  expect((await mint(old.address0x)).err).toContain('nothing was sent')
  expect(await mint(fresh.address0x)).toMatchObject({ exitCode: 0 })
  expect(await succeeds(bank, `getBalance ${fresh.address0x}`)).toMatch(/^6 /)
})

it('retires a key without an owner by the votes of the sealers, and releases it', async () => {
  const [{ address }, fresh] = [await newAccount(bank), await newAccount(bank)]
  expect((await bank.run('account', 'register', address)).err).toContain('does not own')
  const replaced = await bank.run('account', 'replace', address, fresh.address)
  expect(replaced.err).toContain(`bcos-ts account retire 0x${address}`)
  await until('the rival has the vote', async () => {
    return (await rival.run('account', 'retire', address)).out.includes('is retired')
  })
  expect((await rival.run('account', 'register', address)).err).toContain('is retired')
  expect(await rival.do('account', 'release', address)).toContain('needs more')
  await until('the bank has the vote', async () => {
    return (await bank.run('account', 'release', address)).out.includes('is released')
  })
  expect(await bank.do('account', 'register', address)).toContain('may write')
})

it('says that a key keeps its rights in a group that the node does not run', async () => {
  const [{ address }, fresh] = [await newAccount(rival), await newAccount(rival)]
  await rival.do('account', 'register', address)
  await promisify(execFile)('sh', [join(folderOf(rival), 'node0', 'stop.sh')])
  for (const words of [
    ['replace', address, fresh.address],
    ['retire', address],
  ])
    expect((await rival.run('account', ...words)).err).toContain('does not run group 1, trade now')
})
