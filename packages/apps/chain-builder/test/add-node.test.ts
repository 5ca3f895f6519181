import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync, globSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startKeyManager, SuperKeys } from '@bcos-ts/chain-data/internal/key-manager'
import { systemClock, systemRandom, toHex } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { planChain } from '@bcos-ts/fixtures/chain-builder/plans'
import { encryptNode, groupRegistryOf, readNodeFiles, unlockFiles } from '@bcos-ts/node/internal'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import type { ChainOptions } from '../src/build-chain/options.ts'
import {
  parseHostList,
  planNode,
  renewCertificates,
  writeChain,
  writeNode,
} from '../src/internal.ts'

const NODE0 = '127.0.0.1/node0'
/** Reserved for documentation; nothing is sent there. */
const [FAR, FURTHER] = ['192.0.2.101', '192.0.2.102']

let folder: string
const at = (path = ''): string => join(folder, 'nodes', path)
const read = (path: string): string => readFileSync(at(path), 'utf8')

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-'))
})

afterEach(() => {
  rmSync(folder, { recursive: true })
})

async function build(options: Partial<ChainOptions> = {}): Promise<void> {
  const hosts = parseHostList('127.0.0.1:1')
  await writeChain(await planChain({ hosts, isRsaChannel: false, ...options }), at())
}

function set(path: string, section: string, values: Readonly<Record<string, string>>): void {
  writeFileSync(at(path), withKeys(read(path), section, values))
}

async function add(host = '127.0.0.1') {
  const node = await planNode({ chain: at(), host, days: 10 })
  await writeNode(node, at())
  const files = readNodeFiles(at(`${node.folder}/config.ini`))
  return { ...node, ...files, stored: files, group: groupRegistryOf(files).read(1) }
}

describe('a node on a new host', () => {
  it('gets the scripts, the SDK files, its own address and all others as peers', async () => {
    await build({ hosts: parseHostList(`${FAR}:1`), listenAddress: FAR })
    await add(FAR)
    const { config, steps } = await add(FURTHER)
    expect(readdirSync(at(FURTHER)).toSorted()).toEqual([
      'bcos-ts',
      'node0',
      'sdk',
      'start_all.sh',
      'stop_all.sh',
    ])
    expect(config.p2p.listen).toEqual({ host: FURTHER, port: 30_300 })
    expect(config.p2p.peers).toEqual([
      { host: FAR, port: 30_300 },
      { host: FAR, port: 30_301 },
      { host: FURTHER, port: 30_300 },
    ])
    expect([config.warnings, steps]).toEqual([[], [`copy the folder ${FURTHER} to that host`]])
    await expect(add()).rejects.toThrow(`the others are on ${FAR}, ${FURTHER}`)
    await expect(add('../outside')).rejects.toThrow('is not a host')
  })

  it('gets free ports where that is another address of this machine', async () => {
    await build({ ports: { p2p: 31_000, channel: 31_001, rpc: 31_002 } })
    const { ports, steps } = await add('127.0.0.2')
    expect([ports, steps]).toEqual([{ p2p: 31_003, channel: 31_004, rpc: 31_005 }, []])
  })

  it('listens on IPv6 if that is its address', { tags: 'system' }, async () => {
    await build()
    expect((await add('[::1]')).config.p2p.listen).toEqual({ host: '::', port: 30_301 })
  })
})

describe('a further node', () => {
  it('of a chain for deployment has its own launcher', async () => {
    await build({ isDeployment: true })
    await add()
    expect(readdirSync(at('127.0.0.1/node_127.0.0.1_30301'))).toContain('bcos-ts')
  })

  it('of a chain in containers is a service of its host', async () => {
    await build({ hasContainers: true })
    await add()
    await add(FAR)
    expect(read('127.0.0.1/compose.yaml').match(/\S+:\/data/g)).toEqual([
      './node0:/data',
      './node1:/data',
    ])
    expect(read(`${FAR}/compose.yaml`).match(/\S+:\/data/g)).toEqual(['./node0:/data'])
  })

  it.each(['mysql', 'postgres', 'mongodb'] as const)(
    'has its own database in %s',
    async (storage) => {
      await build({ storage })
      const keys = {
        db_username: 'shop',
        db_name: 'ledger',
        db_passwd_file: 'secret',
        archive: '/old',
        keep_blocks: '20',
      }
      set(`${NODE0}/conf/group.1.ini`, 'storage', keys)
      writeFileSync(at(`${NODE0}/conf/secret`), 'word')
      const { group, nodeId, notes } = await add()
      const { database, archive, keptBlocks } = group.config.storage
      expect(database).toMatchObject({ user: 'shop', name: `node_${nodeId.slice(0, 8)}_group1` })
      expect(notes?.join()).toContain(database?.name)
      expect(database?.passwordFile).toContain('node1')
      expect(readFileSync(database?.passwordFile ?? '', 'utf8')).toBe('word')
      expect([archive, keptBlocks]).toEqual([undefined, undefined])
      expect(notes?.join()).toContain('has no archive')
    },
  )

  it.each([
    ['/no-such-disk/node0/', '/no-such-disk/node1/'],
    ['../moved/node0 ; in May', '../moved/node1'],
    ['/no-such-disk/chain', 'data/'],
    ['../shared', 'data/'],
    ['ledger/', 'ledger/'],
  ])('does not share the folder %s', async (path, own) => {
    await build()
    set(`${NODE0}/config.ini`, 'group', { group_data_path: path })
    set(`${NODE0}/config.ini`, 'log', { log_path: path })
    const { config } = await add()
    expect(config.group.dataPath).toBe(own)
    expect(config.log.path).toBe(own.replace('data/', './log'))
  })

  it('does not start before the others allow it', async () => {
    await build()
    set(`${NODE0}/config.ini`, 'certificate_whitelist', { 'cal.0': 'ab'.repeat(64) })
    writeFileSync(at(`${NODE0}/config.ini`), read(`${NODE0}/config.ini`), 'utf16le')
    expect((await add()).steps).toEqual([expect.stringContaining('[certificate_whitelist]')])
  })
})

describe.each([standardSuite, guomiSuite])('with an encrypted node of the suite $name', (suite) => {
  async function encrypted() {
    const keys = new SuperKeys(suite.name, 'super')
    const init = { host: '127.0.0.1', port: 0, clock: systemClock, audit: () => {} }
    const manager = await startKeyManager({ ...init, keys })
    onTestFinished(() => manager.stop())
    await build({ isGuomi: suite === guomiSuite })
    const configFile = at(`${NODE0}/config.ini`)
    const keyManager = `127.0.0.1:${manager.port}`
    await encryptNode({ configFile, keyManager, suite, random: systemRandom })
    return { manager, before: readNodeFiles(configFile) }
  }

  it('a further one has its own data key, and no readable private key', async () => {
    const { before } = await encrypted()
    const { stored, config, nodeId, steps } = await add()
    expect(config.encryption?.cipherDataKey).not.toBe(before.config.encryption?.cipherDataKey)
    expect([stored.node.key + stored.channel.key, steps]).toEqual([
      expect.stringMatching(/^[0-9a-f]+$/),
      [],
    ])
    const plainKeys = [before, stored].flatMap(({ folder: cwd }) =>
      globSync('**/*.key', { cwd }).filter((file) =>
        readFileSync(join(cwd, file), 'utf8').includes('PRIVATE KEY'),
      ),
    )
    expect(plainKeys).toEqual([])
    await unlockFiles(readNodeFiles(before.config.file), suite)
    const { files } = await unlockFiles(stored, suite)
    expect(toHex(privateKeyFromPem(files.node.key).publicKey)).toBe(nodeId)
  })

  it('certificates are renewed without the key manager, and no plain node is added', async () => {
    const { manager, before } = await encrypted()
    await manager.stop()
    await renewCertificates({ folder: at(NODE0), from: at(), days: 10 })
    const [old] = certificatesFromPem(before.node.certificate)
    const [renewed] = certificatesFromPem(readNodeFiles(at(`${NODE0}/config.ini`)).node.certificate)
    expect(renewed.key).toEqual(old.key)
    expect(renewed.notAfterMs).toBeLessThan(old.notAfterMs)
    await expect(add()).rejects.toMatchObject({ code: 'NODE_KEY_MANAGER' })
  })
})
