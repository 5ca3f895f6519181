// @module-tag system
/** A node whose files belong to another user or are read-only, and one that does not answer. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  appendFileSync,
  chmodSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { assertOwnDatabase } from '@bcos-ts/chain-data/internal'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { readNodeFiles, startNode } from '@bcos-ts/node'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { nodeTransport } from '@bcos-ts/shell/internal'
import { expect, it, onTestFinished } from 'vitest'
import { testPorts } from '../support/chain-kit.ts'

const NOBODY = 65_534
const isRoot = process.geteuid?.() === 0
const onlyRoot = isRoot ? '' : ' (skipped: run as root)'

/** Root ignores permissions until it gives up these capabilities. Another user may not be able to read the checkout. */
const LIMITED = isRoot ? ['setpriv', '--bounding-set=-dac_override,-dac_read_search'] : ['env']
const COMMAND = fileURLToPath(fileOf('cli', 'bin/bcos-ts.js'))
const canLimit = spawnSync('env', [...LIMITED, 'true']).status === 0
const onlyLimited = canLimit ? '' : ' (skipped: apt-get install util-linux)'

/** Runs a command to which permissions apply. Resolves with its output when it ends, or when its node runs. */
function limited(...words: string[]): Promise<string> {
  const child = spawn('env', [...LIMITED, process.execPath, COMMAND, ...words])
  const ended = once(child, 'close')
  onTestFinished(async () => {
    child.kill()
    await ended
  })
  return new Promise((resolve) => {
    let text = ''
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (part) => {
        text += String(part)
        if (text.includes('is running...')) resolve(text)
      })
    }
    void ended.then(() => resolve(text))
  })
}

async function build(keys: Record<string, string> = {}) {
  const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-surroundings-'))
  const sh = (line: string) => execFileSync('sh', ['-c', line], { cwd: parent, encoding: 'utf8' })
  onTestFinished(() => {
    sh('chmod -R u+rwX .')
    rmSync(parent, { recursive: true })
  })
  const { p2p, channel, rpc } = await testPorts(1)
  const options = `-l 127.0.0.1:1 --listen-ip 127.0.0.1 -p ${p2p},${channel},${rpc}`
  await bcosTs(['build-chain', ...options.split(' '), '-o', join(parent, 'nodes')])
  const folder = join(parent, 'nodes', '127.0.0.1', 'node0')
  const config = join(folder, 'config.ini')
  writeFileSync(config, withKeys(readFileSync(config, 'utf8'), 'rpc', keys))
  const start = () => startNode(config, { cores: 1 })
  return { parent, folder, config, sh, start }
}

it.skipIf(!isRoot)(`leaves no file of root in the folder of another user${onlyRoot}`, async () => {
  const { parent, folder, sh, start } = await build({ anonymous_methods: 'read' })
  await (await start()).stop()
  sh(`chown -R ${NOBODY}:${NOBODY} . && chown 0 ${folder}/config.ini`)
  for (const words of [
    ['doctor', folder],
    ['verify', folder],
    ['backup', folder, '--to', join(parent, 'copy')],
    ['token', 'create', folder, 'shop'],
  ]) {
    await bcosTs(words)
    expect(sh(`find ${folder} -uid 0`).trim()).toBe(join(folder, 'config.ini'))
  }
  sh('chmod -R a+rwX .')
  process.seteuid?.(NOBODY - 1)
  try {
    expect(() => assertOwnDatabase(join(folder, 'data/group1/block'))).toThrow(`user ${NOBODY - 1}`)
  } finally {
    process.seteuid?.(0)
  }
})

it.skipIf(!canLimit)(`does not call a denied permission damage${onlyLimited}`, async () => {
  const { folder, start } = await build()
  await (await start()).stop()
  for (const path of ['data/group1/block/CURRENT', 'data/group1/block', 'data/group1']) {
    chmodSync(join(folder, path), 0)
    const text = await limited('doctor', folder)
    expect(text).toContain(`${path} belongs to user`)
    expect(text).not.toContain('is damaged')
    chmodSync(join(folder, path), 0o700)
  }
})

it.skipIf(!canLimit)(
  `runs with read-only settings, and names the key of documents${onlyLimited}`,
  async () => {
    const { parent, folder, config, sh } = await build({
      anonymous_methods: 'none',
    })
    const member = `member.0=${'11'.repeat(20)}`
    appendFileSync(
      join(folder, 'conf/group.1.genesis'),
      `\n[extensions]\nclosed_group=true\ndocuments=true\n${member}\n`,
    )
    const key = join(folder, 'conf/documents.1.key')
    sh(`mkdir -p ${folder}/data ${folder}/log; chmod a-w ${folder} ${folder}/conf`)
    expect(await limited('start', '-c', config)).toMatch(/documents\.1\.key.*openssl rand/)
    sh(`chmod u+w ${folder}/conf; echo ${'ab'.repeat(32)} > ${key}; chmod a-w ${folder}/conf`)
    expect(await limited('start', '-c', config)).toContain('is running')
    expect(await bcosTs(['backup', folder, '--to', join(parent, 'copy')])).toMatchObject({
      exitCode: 0,
    })
    const url = `http://127.0.0.1:${readNodeFiles(config).config.rpc.http.port}`
    const token = readFileSync(join(folder, 'data/local.token'), 'utf8').trim()
    expect(await nodeTransport({ url, token }).request('startGroup', [1])).toHaveProperty('code')
  },
)

it('is told by the doctor that it is silent, and that its issuer has no keys', async () => {
  const { folder, config } = await build({
    anonymous_methods: 'none',
    jwt_issuer: 'login',
    jwt_audience: 'node',
    jwt_methods_claim: 'none',
    jwt_keys: 'keys.json',
    jwt_methods: 'read',
  })
  writeFileSync(join(folder, 'keys.json'), '{"keys":[]}')
  const silent = createServer((socket) => socket.on('error', () => {}).resume())
  await once(silent.listen(readNodeFiles(config).config.rpc.http.port, '127.0.0.1'), 'listening')
  onTestFinished(() => void silent.close())
  const { out: text } = await bcosTs(['doctor', folder])
  expect(text).toMatch(/has no public key[^]*also one without a role[^]*accepts connections/)
  expect(text).not.toMatch(/does not run|is stopped|Change the address/)
})

it('keeps data and exports from the other users, and from all but a chosen group', async () => {
  const { parent, folder, sh, start } = await build()
  const modeAfter = async (change: string): Promise<string> => {
    sh(`cd ${folder} && ${change}`)
    await (await start()).stop()
    return sh(`stat -c %a ${folder}/data`).trim()
  }
  expect(await modeAfter('true')).toBe('700')
  expect(await modeAfter('chmod 755 data')).toBe('700')
  expect(await modeAfter('chmod 750 data')).toBe('750')
  if (isRoot) expect(await modeAfter(`chgrp ${NOBODY} data && chmod 755 data`)).toBe('750')
  expect(await modeAfter('chmod 2775 data')).toBe('2770')
  expect(await modeAfter('chmod 00755 data/group1 && chmod 01777 data')).toBe('1777')
  expect(sh(`stat -c %a ${folder}/data/group1`).trim()).toBe('700')

  const node = await start()
  const create = 'create table t_loans (name varchar, note varchar, primary key (name))'
  const places = ['--state', join(parent, 'state'), '--accounts', join(parent, 'accounts')]
  await bcosTs(['console', folder, ...places, '-c', create])
  await node.stop()
  for (const format of ['csv', 'jsonl', 'parquet'])
    await bcosTs(['export', folder, '--to', join(parent, 'tables'), '--format', format])
  expect(sh('stat -c %a tables/t_loans.*')).toBe('600\n'.repeat(3))
})

it('creates no token for a node that serves every client', async () => {
  const { folder } = await build()
  const { exitCode, out, err } = await bcosTs(['token', 'create', folder, 'shop'])
  expect([exitCode === 0, out]).toEqual([false, ''])
  expect(err).toContain('Set anonymous_methods=none')
})
