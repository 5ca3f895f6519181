import { until } from '@bcos-ts/chain-builder/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
// @module-tag system
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startGroup, type TestGroup } from '../support/shared-chain.ts'

let group: TestGroup

beforeAll(async () => {
  group = await startGroup()
})

afterAll(() => group.dispose())

/** What the command says at node 0, once it says this, and no longer says that. */
async function says(what: RegExp, unwanted?: RegExp): Promise<string> {
  const node = group.nodes[0]!
  let said = ''
  await until(`why-stuck says ${what.source}`, HANG_MS, async () => {
    const { exitCode, out } = await bcosTs(['why-stuck', node.folder, '-g', String(group.id)])
    said = out
    return exitCode === 0 && what.test(out) && unwanted?.test(out) !== true
  })
  return said
}

describe('bcos-ts why-stuck', () => {
  it('finds nothing missing in an idle group', async () => {
    expect(await says(/nothing: no transaction is pending/)).toMatch(/this node/)
  })

  it('names the nodes that are gone when too few are left', async () => {
    const gone = [group.nodes[2]!, group.nodes[3]!]
    const ids = await Promise.all(gone.map(({ client }) => client.request('getConsensusStatus')))
    const names = ids.map((status) => {
      const [{ nodeId }] = status as [{ nodeId: string }]
      return nodeId.slice(0, 8)
    })
    await Promise.all(gone.map((node) => node.kill()))
    const said = await says(/(of 3 requests|2 of 3 sealers).*disconnected for.*disconnected for/)
    for (const name of names) expect(said).toContain(name)
    for (const node of gone) node.start()
    await says(/nothing: no transaction is pending/, /down for/)
  })

  it('says that no node answers, and that there is no such group', async () => {
    const node = group.nodes[1]!
    const unknown = await bcosTs(['why-stuck', node.folder, '-g', '999'])
    expect([unknown.exitCode, unknown.err]).toEqual([1, expect.stringContaining('group 999')])
    await node.kill()
    const silent = await bcosTs(['why-stuck', node.folder])
    expect([silent.exitCode, silent.err]).toEqual([1, expect.stringContaining('no node answers')])
  })
})
