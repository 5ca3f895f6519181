/** The commands that make a group offer the same extensions. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { recordOf } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { startDevChain } from '@bcos-ts/dev-chain'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { type DevNode, startDevNode } from '@bcos-ts/node'
import { genesisHash } from '@bcos-ts/protocol'
import {
  extensionNames,
  extensionsOf,
  extensionsOfNewGroup,
  flagOfExtension,
  optionalExtensions,
} from '@bcos-ts/protocol/internal/groups'
import { parseGenesisFile } from '@bcos-ts/protocol/internal/ini'
import { Client, httpTransport } from '@bcos-ts/sdk'
import { afterAll, expect, it, onTestFinished } from 'vitest'

const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-extensions-'))
const FLAGS = optionalExtensions().map(flagOfExtension)
const [ONE, TWO] = ['ab'.repeat(20), 'cd'.repeat(20)]

afterAll(() => rmSync(parent, { recursive: true }))

const buildChain = (name: string, ...flags: readonly string[]) =>
  bcosTs(['build-chain', '-l', '127.0.0.1:2', '-R', '-o', join(parent, name), ...flags])

async function extensionsAt(node: DevNode): Promise<ReadonlySet<string>> {
  const client = new Client({ transport: httpTransport({ url: node.url }) })
  onTestFinished(async () => {
    await client.close()
    await node.stop()
  })
  const known = recordOf(await client.request('getExtensions'))
  return new Set(Object.keys(known).filter((name) => recordOf(known[name])['isOn'] === true))
}

it.each(['build-chain', 'dev', 'group create'])('%s has every flag', async (command) => {
  const { out } = await bcosTs([...command.split(' '), '--help'])
  for (const flag of ['--ethereum', ...FLAGS]) expect(out).toContain(flag)
})

it('build-chain writes a valid genesis with all extensions', async () => {
  const closed = ['--closed-group', `0x${ONE.toUpperCase()},${TWO}`]
  expect((await buildChain('all', '--ethereum', '7', ...closed, ...FLAGS)).exitCode).toBe(0)
  const file = join(parent, 'all/127.0.0.1/node1/conf/group.1.genesis')
  const { genesis } = parseGenesisFile(readFileSync(file, 'utf8'), file)
  expect([...extensionsOf(genesis)]).toEqual(extensionNames())
  expect(genesis.closed?.members).toEqual([ONE, TWO])
  expect(genesis.rules?.hasHiddenAssetsV2).toBe(true)
  expect(genesisHash(genesis, standardSuite)).toHaveLength(32)
})

it('build-chain takes --table-owners without a closed group, whose tables have owners anyway', async () => {
  expect((await buildChain('owners', '--table-owners')).exitCode).toBe(0)
})

it.each([
  [['--table-owners', '-v', '2.5.0'], 'it needs a closed group'],
  [['--documents'], 'add --closed-group with one account for each node'],
  [['--closed-group', ONE], 'one account for each node: 2, not 1'],
  [['--closed-group', `${ONE},0x${ONE}`], 'named twice'],
  [['--closed-group', `${ONE},bank`], '"bank" is not an account'],
  [['--closed-group', `${ONE},${TWO}`, '-c', 'rpbft'], 'pbft or raft'],
  [['--hidden-transfers', '--cpp-members', '-v', '2.9.1'], 'C++ nodes cannot run it'],
  [['--cpp-members'], 'add the release of the C++ nodes'],
])('build-chain refuses %j', async (flags, reason) => {
  expect((await buildChain('refused', ...flags)).err).toContain(reason)
})

it('a development node adds the extensions that the chosen ones need', async () => {
  const node = await startDevNode({ extensions: ['documents'], hasHiddenSettlement: true })
  expect(await extensionsAt(node)).toEqual(
    new Set([
      'closed_group',
      'documents',
      'hidden_transfers',
      'ownership',
      'consent',
      'hidden_settlement',
      'asset_creators',
      'own_mandates',
      'safe_rules',
      'safe_rules_2',
    ]),
  )
})

it("the chain for Ethereum's tools has the extensions of a new group, and says why it has no documents", async () => {
  const chain = await startDevChain({ extensions: ['hidden_settlement'] })
  expect(await extensionsAt(chain)).toEqual(
    extensionsOfNewGroup(['ethereum', 'safe_rules', 'hidden_settlement']),
  )
  expect((await bcosTs(['dev', '--ethereum', '--documents'])).err).toContain('leave out --ethereum')
})
