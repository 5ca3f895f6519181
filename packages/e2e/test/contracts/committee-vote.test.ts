// @module-tag system
/** A member of the committee of a new chain votes in the console, and sees how long the others have to follow. */
import { join } from 'node:path'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { parseHostList } from '@bcos-ts/provision'
import { Governance } from '@bcos-ts/sdk'
import { expect, it, onTestFinished } from 'vitest'
import { startTestChain } from '../support/chain-kit.ts'

const WEEK_MS = 7 * 86_400_000

it('shows the time at which a vote expires, seven days after its block', async () => {
  const chain = await startTestChain({ hosts: parseHostList('127.0.0.1:1') })
  onTestFinished(() => chain.dispose())
  const [client, account] = [chain.nodes[0]!.client, chain.owner()!]
  const governance = new Governance({ client, account })
  for (const member of [account.address, 'c0'.repeat(20)])
    await governance.grantCommitteeMember(member)
  const { receipt } = await governance.updateThreshold(60)
  const { timestamp } = await client.getBlockHeaderByNumber(receipt.blockNumber)
  const blockLimit = Number(timestamp) + WEEK_MS
  const expiresAt = new Date(blockLimit).toISOString()
  expect(await governance.queryVotesOfThreshold()).toEqual({
    '0.600000': [{ voter: `0x${account.address}`, blockLimit, expiresAt }],
  })

  const home = join(chain.folder, '..', 'reader')
  const places = ['--state', join(home, 'state'), '--accounts', join(home, 'account')]
  const words = ['console', chain.nodes[0]!.folder, ...places, '-c', 'queryVotesOfThreshold']
  expect((await bcosTs(words)).out).toContain(expiresAt)
})
