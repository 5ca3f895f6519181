/**
 * Two banks decide with `bcos-ts approve`, and follow the guide "When something is lost" after the theft of an account key.
 * @module
 */
import { join } from 'node:path'
import type { Inbox } from '@bcos-ts/alliance'
import { standardSuite } from '@bcos-ts/crypto'
import { connectAgent } from '@bcos-ts/provision/internal/organisation'
import { compiledContract } from '@bcos-ts/relay'
import {
  assertPayable,
  Contract,
  createEvidence,
  describeEvidence,
  inspectEvidence,
} from '@bcos-ts/sdk/internal'
import { expect } from 'vitest'
import { clearSite, invitationsIn } from '../alliances.ts'
import { Machine } from '../machine.ts'
import { runScript } from '../programs.ts'
import {
  errorOf,
  eventually,
  type NewAccount,
  newAccount,
  outputOf,
  trace,
  warningOf,
} from './support.ts'

const bank = new Machine('bank', trace)
const rival = new Machine('rival', trace)
const spare = new Machine('spare', trace)
const TRADE_GROUP = 2

const viewOf = ({ folder }: Machine) => connectAgent(folder).view()
const inConsole = ({ folder }: Machine, commands: string, group = TRADE_GROUP): string =>
  `console ${folder} -g ${group} -c "${commands}"`
const consoleOutput = (machine: Machine, commands: string) =>
  outputOf(machine, inConsole(machine, commands))
const consoleError = (machine: Machine, commands: string) =>
  errorOf(machine, inConsole(machine, commands))

/** The alliance has no group for business, and no voting accounts. */
async function foundAlliance(): Promise<void> {
  await clearSite()
  await bank.must(`alliance create bank ${bank.place} --without-backups`)
  const [invitation] = invitationsIn(await bank.must('alliance invite rival'))
  const joining = rival.begin(`alliance join ${invitation} ${rival.place} --without-backups`)
  await eventually(async () => expect(joining.text).toContain('Your words: '))
  const words = /Your words: (.*)/.exec(joining.text)?.[1]
  expect(await outputOf(bank, `approve rival ${words}`)).toContain('rival is a member.')
  expect((await rival.finish(joining)).code).toBe(0)
}

async function approveNext(): Promise<string> {
  await eventually(async () =>
    expect((await connectAgent(rival.folder).inbox()).items).not.toEqual([]),
  )
  const { items }: Inbox = JSON.parse(await outputOf(rival, 'approve --json'))
  return outputOf(rival, `approve ${items[0]?.id}`)
}

/** Gives an account of the bank the role of a minter, coins, an NFT and tokens, and lets the rival spend some of them. */
async function endow(account: NewAccount, voter: NewAccount): Promise<Contract> {
  const { address0x } = account
  await outputOf(bank, `account register ${account.address} --vote`)
  await outputOf(rival, `account register ${voter.address} --vote`)
  expect(await consoleOutput(rival, `grantMinter ${address0x}`)).toContain('1 of 2 votes')
  await consoleOutput(
    bank,
    `loadAccount ${address0x}; grantMinter ${address0x}; mint ${address0x} 5; deploy Receivables; call Receivables latest issue ${voter.address0x} 0x${'0'.repeat(64)}`,
  )
  const { abi, code } = await compiledContract('Token', 'standard')
  const client = bank.client(TRADE_GROUP, standardSuite)
  const token = await Contract.deploy({ client, account, abi }, code, ['Yuan', 1000])
  await token.send('approve', voter.address, 500)
  return token
}

/** The index and the evidence name the successor as the sender. */
async function expectMoves(old: NewAccount, fresh: NewAccount): Promise<void> {
  const client = bank.client(TRADE_GROUP, standardSuite)
  const moved = async () => (await client.index.transfers({ from: old.address })).items
  await eventually(async () =>
    expect(
      (await moved()).map(({ standard, to, sender }) => `${standard} ${to} ${sender}`).toSorted(),
    ).toEqual(
      ['coin', 'erc20', 'erc721'].map((kind) => `${kind} ${fresh.address0x} ${fresh.address0x}`),
    ),
  )
  const { transactionHash } = (await moved()).find(({ standard }) => standard === 'coin')!
  const shown = new Map(
    describeEvidence(inspectEvidence(await createEvidence(client, transactionHash))),
  )
  expect(shown.get('as successor of')).toBe(old.address0x)
  expect(shown.get('to')).toBe(fresh.address0x)
  expect(shown.get('value')).toContain(String(5n * 10n ** 18n))
}

export const BANKS = {
  async startWithFurtherNode(): Promise<void> {
    await foundAlliance()
    await outputOf(rival, `add-node ${rival.folder} --ports ${spare.ports.join()}`)
    await eventually(async () => {
      const roles = (await viewOf(bank)).ledger?.chain?.nodes.map(({ role }) => role)
      expect(roles).toEqual(['sealer', 'sealer', 'observer'])
    })
  },

  async decideSetting(): Promise<void> {
    const vote = inConsole(bank, 'setSystemConfigByKey tx_count_limit 2000', 1)
    expect(await outputOf(bank, vote)).toContain(
      '1 of 2 votes; the others find it with bcos-ts approve',
    )
    expect(await approveNext()).toContain('it is decided')
    const client = rival.client(1, standardSuite)
    expect(await client.getSystemConfigByKey('tx_count_limit')).toBe('2000')
  },

  async decideExtensions(): Promise<void> {
    await outputOf(bank, 'extension propose table_owners documents')
    expect(await approveNext()).toContain('bank proposes to switch documents, table_owners on')
    const client = bank.client(1, standardSuite)
    await eventually(async () =>
      expect(await client.request('getExtensions')).toMatchObject({
        table_owners: { isOn: true },
      }),
    )
  },

  async startWithCoin(): Promise<void> {
    await foundAlliance()
    await bank.must('group create trade --with rival --ethereum 7001')
    await rival.must('group accept trade', 30)
    for (const one of [bank, rival])
      await eventually(async () => expect((await viewOf(one)).groups[0]?.chain).toBeDefined())
  },

  async replaceStolenKey(): Promise<void> {
    const old = await newAccount(bank)
    const fresh = await newAccount(bank)
    const voter = await newAccount(rival)
    const token = await endow(old, voter)

    expect(await warningOf(rival, `account register ${old.address}`)).toContain(
      'another member owns',
    )
    expect(await errorOf(rival, `account replace ${old.address} ${voter.address}`)).toContain(
      'bank owns',
    )
    const replace = `account replace ${old.address} ${fresh.address}`
    expect(await warningOf(bank, replace)).toContain('repeat this with --call-unknown-tokens')
    const takeOver = `loadAccount ${fresh.address0x}; takeOverAssets ${old.address0x}`
    expect(await consoleError(bank, takeOver)).toContain('you have not agreed')
    expect(await token.call('balanceOf', fresh.address)).toEqual([0n])
    expect(await outputOf(bank, `${replace} --call-unknown-tokens`)).toContain('have moved')
    expect(await token.call('balanceOf', fresh.address)).toEqual([1000n])
    expect(await token.call('allowance', old.address, voter.address)).toEqual([0n])
    await eventually(async () =>
      expect(await consoleOutput(rival, `getAccountOwner ${old.address0x}`)).toContain(
        fresh.address,
      ),
    )
    expect(await errorOf(rival, `account register ${old.address}`)).toContain('is retired')
    expect(await consoleError(bank, `loadAccount ${old.address0x}; burn 1`)).toContain(
      `successor is ${fresh.address0x}`,
    )
    await expect(
      assertPayable(bank.client(TRADE_GROUP, standardSuite), old.address),
    ).rejects.toMatchObject({
      code: 'SDK_UNUSABLE_ACCOUNT',
      details: { successor: fresh.address0x },
    })
    expect(await consoleError(rival, `takeOverAssets ${old.address0x}`)).toContain(fresh.address)

    await consoleOutput(bank, takeOver)
    expect(await token.call('balanceOf', fresh.address)).toEqual([1000n])
    await expectMoves(old, fresh)
    // The role of a minter follows too.
    const forOld = `loadAccount ${fresh.address0x}; actFor ${old.address0x};`
    expect(await consoleError(bank, `${forOld} mint ${old.address0x} 1`)).toContain(
      'nothing was sent',
    )
    await consoleOutput(bank, `${forOld} mint ${fresh.address0x} 1`)
    expect(await consoleOutput(bank, `getBalance ${fresh.address0x}`)).toMatch(/^6 /)
  },

  async retireByVotes(): Promise<void> {
    const { address } = await newAccount(bank)
    const fresh = await newAccount(bank)
    expect(await warningOf(bank, `account register ${address}`)).toContain('does not own')
    expect(await warningOf(bank, `account replace ${address} ${fresh.address}`)).toContain(
      `bcos-ts account retire 0x${address}`,
    )
    await eventually(async () =>
      expect(await outputOf(rival, `account retire ${address}`)).toContain('is retired'),
    )
    expect(await errorOf(rival, `account register ${address}`)).toContain('is retired')
    expect(await outputOf(rival, `account release ${address}`)).toContain('needs more')
    await eventually(async () =>
      expect(await outputOf(bank, `account release ${address}`)).toContain('is released'),
    )
    expect(await outputOf(bank, `account register ${address}`)).toContain('may write')
  },

  async retireWithoutNode(): Promise<void> {
    const { address } = await newAccount(rival)
    const fresh = await newAccount(rival)
    await outputOf(rival, `account register ${address}`)
    await runScript(join(rival.folder, 'node0', 'stop.sh'))
    for (const line of [`replace ${address} ${fresh.address}`, `retire ${address}`])
      expect(await errorOf(rival, `account ${line}`)).toContain('does not run group 1, trade now')
  },
}
