// @module-tag system
/** The receiver's group goes back to the same backup again and again, while the payer's group keeps its blocks. */
import { brotliDecompressSync } from 'node:zlib'
import { GROUP as group } from '@bcos-ts/fixtures/service/members'
import { knownCiphers } from '@bcos-ts/shell/internal/secrets'
import { expect, it, onTestFinished } from 'vitest'
import { commands } from '../src/internal.ts'
import { packed, read, start, type Stored } from './stored-members.ts'
import { TwoGroups } from './transfer-support.ts'

const { extensions } = read(new URL('fixtures/members-0.5.0.json.br', import.meta.url))
const [SECOND, JOURNAL] = ['node0/data/group2/', 'bank/alliance/service/local/']

/** Runs the members of `stored`, and returns what they store afterwards. */
async function after(stored: Stored, work: (all: TwoGroups) => Promise<unknown>): Promise<Stored> {
  const { members, folder, node } = await start(stored)
  onTestFinished(() => members.stop().then(() => knownCiphers.clear()))
  const all = new TwoGroups(members)
  await all.of.bank.call('getMember', {})
  await work(all)
  await Promise.all(Object.values(all.of).map(({ gateway }) => gateway.close()))
  await node.stop()
  return JSON.parse(brotliDecompressSync(packed(folder, members, extensions)).toString())
}

/** Takes the files below these paths from a backup. */
function restored(now: Stored, backup: Stored, ...paths: string[]): Stored {
  const filesOf = ({ files }: Stored, isBelow: boolean) =>
    Object.entries(files).filter(([name]) => paths.some((one) => name.startsWith(one)) === isBelow)
  return { ...now, files: Object.fromEntries([...filesOf(now, false), ...filesOf(backup, true)]) }
}

it('each loss of a delivery takes one decision, and the transfer is paid once', async () => {
  let [asset, id] = ['', '']
  const accounts = { bank: [], shop: [], mill: [], spy: [] }
  let backup = await after({ extensions, accounts, files: {} }, async (all) => {
    await all.showKeys()
    asset = await all.linkedAsset(100)
  })
  let now = await after(backup, async (all) => all.end((id = await all.order(asset, 10))))
  // This backup has a journal that knows the first loss, but none of the later ones.
  now = backup = await after(restored(now, backup, SECOND, JOURNAL), async (all) => {
    const gapsOf = async () => (await all.of.bank.call('listTransfers', { group })).gaps
    await expect.poll(gapsOf).toContainEqual(expect.stringContaining('lost the delivery'))
  })

  for (const delivers of [true, true, true, false])
    now = await after(restored(now, backup, SECOND, JOURNAL), async (all) => {
      const end = (again: boolean) =>
        all.run('bank', (context) =>
          commands.endTransfer(context, id, undefined, again || undefined),
        )
      const state = delivers ? 'delivered' : 'returned'
      const done = { exitCode: 0, text: expect.stringContaining(`has ${state} 10`) }
      expect(await all.balances(asset)).toEqual([990, 0])
      expect(await end(delivers)).toMatchObject(done)
      expect((await end(!delivers)).exitCode).not.toBe(0)
      expect(await end(delivers)).toMatchObject(done)
      expect(await all.balances(asset)).toEqual(delivers ? [990, 10] : [1000, 0])
      expect((await all.show('shop', id)).state).toBe(state)
    })
})
