// @module-tag system
import { randomBytes } from 'node:crypto'
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { allConnected } from '@bcos-ts/chain-builder/internal'
import {
  createHiddenAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  HiddenWallet,
  issueHiddenAsset,
} from '@bcos-ts/privacy'
import { prepareChain } from '@bcos-ts/provision'
import { accountOf, Client, httpTransport, NativeContract } from '@bcos-ts/sdk'
import { expect, it, onTestFinished } from 'vitest'
import { COMMAND, setBlockInterval, testPorts } from '../support/chain-kit.ts'

function threadsOf(pid: number | undefined): readonly string[] {
  return readdirSync(`/proc/${pid}/task`).flatMap((id) => {
    try {
      return readFileSync(`/proc/${pid}/task/${id}/comm`, 'utf8').trim()
    } catch {
      // The thread has ended.
      return []
    }
  })
}

it.runIf(process.platform === 'linux')(
  'a node with four cores verifies hidden payments on a thread',
  async () => {
    const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-proofs-'))
    const { nodes } = await prepareChain({
      folder: join(parent, 'nodes'),
      command: COMMAND,
      nodeCount: 1,
      options: { ports: await testPorts(1) },
      print: () => {},
    })
    const node = nodes[0]!
    const client = new Client({ transport: httpTransport({ url: node.url }) })
    onTestFinished(async () => {
      await client.close()
      await node.stop()
      rmSync(parent, { recursive: true, force: true })
    })
    const extensions = '\n[extensions]\nhidden_transfers=true\nhidden_assets_version=2\n'
    appendFileSync(join(node.folder, 'conf', 'group.1.genesis'), extensions)
    setBlockInterval(join(node.folder, 'conf', 'group.1.ini'), 200)
    node.start({ BCOS_TS_CORES: '4' })
    await allConnected(nodes)

    const account = accountOf(randomBytes(32), await client.suite())
    const contract = new NativeContract({ client, account }, HIDDEN_ASSET_ADDRESS)
    const wallet = new HiddenWallet({ contract, asset: 'cny', viewingKey: createViewingKey() })
    await createHiddenAsset(contract, 'cny')
    await wallet.open()
    await issueHiddenAsset(contract, 'cny', { to: account.address, amount: 1000n })
    await wallet.collect()
    expect(threadsOf(node.pid)).not.toContain('proofs')

    // A payment that gets into a block at once does not start the thread.
    let paid = 0n
    while (!threadsOf(node.pid).includes('proofs')) {
      await wallet.pay(account.address, 1n)
      paid += 1n
    }
    await wallet.pay(account.address, 1n)
    expect(await wallet.balance()).toMatchObject({ available: 999n - paid, pending: paid + 1n })
  },
)
