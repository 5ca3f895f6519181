// @module-tag long
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  allConnected,
  parseHostList,
  renewCertificates,
  until,
} from '@bcos-ts/chain-builder/internal'
import { startKeyManager, SuperKeys } from '@bcos-ts/chain-data/internal/key-manager'
import { systemClock } from '@bcos-ts/common'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import {
  createSoftToken,
  HAS_OPENSC,
  SOFTHSM,
  type SoftToken,
} from '@bcos-ts/fixtures/crypto/soft-token'
import { generateAccount, Tables } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'
import { logOf, setKeys } from '../support/node-files.ts'

const WAIT_MS = 90_000
/** A block needs the votes of both. */
const hosts = parseHostList('127.0.0.1:2')
const isMissing = SOFTHSM === undefined || !HAS_OPENSC
const hint = isMissing ? ' (skipped: install the Debian packages softhsm2, opensc and gcc)' : ''

async function write({ nodes, suite }: TestChain, table: string): Promise<void> {
  const tables = new Tables(nodes[1]!.client, generateAccount(suite))
  expect(await tables.create(table, 'name', ['item'])).toMatchObject({ message: 'success' })
}

function edit(file: string, change: (text: string) => string): void {
  writeFileSync(file, change(readFileSync(file, 'utf8')))
}

describe.skipIf(isMissing)(`a sealer with its key in a token${hint}`, { tags: 'long' }, () => {
  let token: SoftToken
  let chain: TestChain
  let folder: string

  const into = (label: string) => (pem: string) => {
    token.addKey(label, pem)
    return `${token.addressOf(label)}\n`
  }

  beforeAll(async () => {
    token = createSoftToken()
    chain = await startTestChain({
      hosts,
      prepare: (made) => {
        folder = made.nodes[0]!.folder
        edit(join(folder, 'conf/node.key'), into('node'))
        edit(join(made.folder, 'cert/agency/agency.key'), into('agency'))
        setKeys(join(folder, 'conf/group.1.ini'), { 'tx_execute.own_thread': 'true' })
      },
    })
  })
  afterAll(async () => {
    await chain.dispose()
    token.dispose()
  })

  it('votes from the thread of its group, and is known to the commands', async () => {
    await write(chain, 't_first')
    const nodeId = readFileSync(join(folder, 'conf/node.nodeid'), 'utf8').trim()
    expect((await bcosTs(['node-id', join(folder, 'conf/node.key')])).out).toContain(nodeId)
    expect((await bcosTs(['doctor', folder])).out).toMatch(/OK . node: key and[^]*OK . peer /)
  })

  it('runs on without its token, and votes again when that is back', async () => {
    token.setPresent(false)
    await until('it complains', WAIT_MS, () =>
      logOf({ folder }).includes('until its token signs again'),
    )
    const nodeId = readFileSync(join(folder, 'conf/node.nodeid'), 'utf8').slice(0, 8)
    const metric = (index: number, start: string) => async () => {
      const lines = (await (await fetch(`${chain.nodes[index]!.url}/metrics`)).text()).split('\n')
      return Number(lines.find((line) => line.startsWith(start))?.split(' ')[1])
    }
    const silence = `bcos_sealer_silent_seconds{group="1",sealer="${nodeId}"}`
    await expect.poll(metric(0, 'bcos_token_up')).toBe(0)
    for (const index of [0, 1]) await expect.poll(metric(index, silence)).toBeGreaterThan(3)
    token.setPresent(true)
    await write(chain, 't_second')
    await expect.poll(metric(0, 'bcos_token_up')).toBe(1)
    await expect.poll(metric(0, 'bcos_token_signing_seconds_total')).toBeGreaterThan(0)
  })

  it('is backed up without its token, and says what it cannot do with it', async () => {
    await chain.nodes[0]!.stop()
    token.setPresent(false)
    const backup = await bcosTs(['backup', folder, '--to', join(chain.folder, 'backup')])
    token.setPresent(true)
    expect(backup).toMatchObject({ exitCode: 0 })
    const file = join(folder, 'other.ini')
    copyFileSync(join(folder, 'config.ini'), file)
    setKeys(file, { 'chain.rsa_crypto_channel': 'false' })
    expect((await bcosTs(['start', '-c', file])).err).toContain('rsa_crypto_channel=true')
  })

  it('is refused with an expired certificate, and returns after its renewal, also when it is encrypted', async () => {
    const keys = new SuperKeys('standard', 'super key')
    const manager = await startKeyManager({
      host: '127.0.0.1',
      port: 0,
      keys,
      clock: systemClock,
      audit: () => {},
    })
    onTestFinished(() => manager.stop())
    const encrypted = await bcosTs([
      'encrypt',
      folder,
      '--key-manager',
      `127.0.0.1:${manager.port}`,
    ])
    expect(encrypted).toMatchObject({ exitCode: 0 })
    await renewCertificates({ folder, from: chain.folder, days: -1 })
    chain.nodes[0]!.start()
    await until('its peer refuses it', WAIT_MS, () =>
      /Connect failed.*expired/.test(logOf(chain.nodes[1]!)),
    )
    expect(await bcosTs(['cert', 'renew', folder, '--from', chain.folder])).toMatchObject({
      exitCode: 0,
    })
    writeFileSync(join(folder, 'config.ini.reload_network'), '')
    await allConnected(chain.nodes)
    await write(chain, 't_third')
    await Promise.all(chain.nodes.map((node) => node.stop()))
  })

  it('signs votes and both sides of national TLS with the SM2 mechanism of a vendor', async () => {
    const national = await startTestChain({
      hosts,
      isGuomi: true,
      isGuomiChannel: true,
      prepare: ({ nodes }) => {
        for (const [index, node] of nodes.entries()) {
          edit(join(node.folder, 'conf/gmnode.key'), (pem) => token.addSm2Key(`sm${index}`, pem))
        }
      },
    })
    onTestFinished(() => national.dispose())
    await write(national, 't_national')
  })
})
