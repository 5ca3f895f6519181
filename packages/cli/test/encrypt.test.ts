/** What `encrypt` and the servers without a login refuse, unless an option names it. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startKeyManager, SuperKeys } from '@bcos-ts/chain-data/internal/key-manager'
import { systemClock } from '@bcos-ts/common'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { startNode } from '@bcos-ts/node'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { reservePorts } from '@bcos-ts/testing/servers'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'

const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-encrypt-'))
afterAll(() => rmSync(parent, { recursive: true }))

const refusal = (text: RegExp) => ({
  exitCode: expect.toSatisfy((code: number) => code > 0),
  err: expect.stringMatching(text),
})

async function newNode(suite: 'standard' | 'guomi' = 'standard') {
  const [output, port] = [join(mkdtempSync(join(parent, 'chain-')), 'nodes'), await reservePorts(3)]
  const flags = `-l 127.0.0.1:1 --listen-ip 127.0.0.1 -p ${port},${port + 1},${port + 2}`
  await bcosTs([
    'build-chain',
    ...flags.split(' '),
    '-o',
    output,
    ...(suite === 'guomi' ? ['-g'] : []),
  ])
  const keys = new SuperKeys(suite, 'super key')
  const init = { host: '127.0.0.1', port: 0, keys, clock: systemClock, audit: () => {} }
  const manager = await startKeyManager(init)
  onTestFinished(() => manager.stop())
  const at = (path: string): string => join(output, '127.0.0.1/node0', path)
  const read = (path: string): string => readFileSync(at(path), 'utf8')
  return {
    at,
    read,
    keys,
    encrypt: (...words: readonly string[]) =>
      bcosTs(['encrypt', at('.'), '--key-manager', `127.0.0.1:${manager.port}`, ...words]),
    setStorage: (values: Record<string, string>) =>
      writeFileSync(at('conf/group.1.ini'), withKeys(read('conf/group.1.ini'), 'storage', values)),
    run: async () => (await startNode(at('config.ini'), { cores: 1 })).stop(),
  }
}

describe('encrypt', () => {
  it('changes nothing while a plain copy would stay, and deletes none', async () => {
    const node = await newNode()
    mkdirSync(node.at('data/group1/block.former'), { recursive: true })
    node.setStorage({ archive: node.at('archive') })
    const before = node.read('config.ini')
    expect(await node.encrypt()).toMatchObject(
      refusal(/block\.former.*archive.*--leave-plain-copies/),
    )
    expect(node.read('config.ini')).toBe(before)
    expect(await node.encrypt('--leave-plain-copies')).toMatchObject({ exitCode: 0 })
    expect(existsSync(node.at('data/group1/block.former'))).toBe(true)
  })

  it('and an encrypted node refuse the binary log, unless a key allows it', async () => {
    const node = await newNode()
    node.setStorage({ binary_log: 'true' })
    expect(await node.encrypt()).toMatchObject(refusal(/storage\.plain_binary_log=true/))
    node.setStorage({ binary_log: 'false' })
    expect(await node.encrypt()).toMatchObject({ exitCode: 0 })
    node.setStorage({ binary_log: 'true' })
    await expect(node.run()).rejects.toThrow('storage.plain_binary_log=true')
    expect(existsSync(node.at('data/group1/BinaryLogs'))).toBe(false)
    node.setStorage({ plain_binary_log: 'true' })
    await node.run()
    expect(existsSync(node.at('data/group1/BinaryLogs'))).toBe(true)
  })

  it.each([
    ['standard', ['node.key'], ['channel_cert/node.key']],
    ['guomi', ['gmnode.key', 'origin_cert/node.key'], ['gmennode.key', 'channel_cert/node.key']],
  ] as const)('writes the keys that a C++ node reads, with %s', async (suite, sealed, plain) => {
    const node = await newNode(suite)
    const textsOf = (names: readonly string[]) => names.map((name) => node.read(`conf/${name}`))
    const [ofSealed, ofPlain] = [textsOf(sealed), textsOf(plain)]
    await node.encrypt()
    expect(textsOf([...sealed, ...plain]).join('')).toMatch(/^[0-9a-f]+$/)
    expect(await node.encrypt('--for-cpp-node')).toMatchObject({ exitCode: 0 })
    expect(textsOf(plain)).toEqual(ofPlain)
    // The tool of 2.x lets the key manager encrypt the base64 text of a key file.
    const cipher = /cipher_data_key=(\w+)/.exec(node.read('config.ini'))?.[1] ?? ''
    expect(textsOf(sealed)).toEqual(ofSealed.map((pem) => node.keys.encryptWith(btoa(pem), cipher)))
    await node.run()
  })
})

it('key-manager serves other machines only with a list of them', async () => {
  const file = join(parent, 'super.key')
  expect(await bcosTs(['key-manager', '-k', file, '--new', '--host', '0.0.0.0'])).toMatchObject(
    refusal(/--allow all/),
  )
  expect(existsSync(file)).toBe(false)
})

it('index serve shows nothing that needs a login, unless an option names it', async () => {
  const url = `http://127.0.0.1:${await reservePorts(1)}`
  for (const words of [
    ['--url', url, '--host', '0.0.0.0'],
    ['--url', url, '--token-file', join(parent, 'token')],
    ['--url', `${url}/?token=secret`],
  ])
    expect(await bcosTs(['index', 'serve', join(parent, 'index'), ...words])).toMatchObject(
      refusal(/--without-login/),
    )
})

it('query-server serves other machines only with access rules, unless an option names it', async () => {
  const node = await newNode()
  const serve = (...words: readonly string[]) =>
    bcosTs(['query-server', node.at('.'), '--host', '0.0.0.0', ...words])
  // This node has no database server, which is the next reason for a refusal.
  const next = refusal(/NODE_NOTHING_TO_SERVE/)
  expect(await serve()).toMatchObject(refusal(/anonymous_methods=none.*--without-login/))
  expect(await serve('--without-login')).toMatchObject(next)
  const closed = withKeys(node.read('config.ini'), 'rpc', { anonymous_methods: 'none' })
  writeFileSync(node.at('config.ini'), closed)
  expect(await serve()).toMatchObject(next)
})
