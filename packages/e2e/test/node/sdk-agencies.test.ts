// @module-tag system
/** Which SDKs a node admits with the default RSA certificates, on a host with two agencies. */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { NodeProcess, planNode, until, writeNode } from '@bcos-ts/chain-builder/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { certificatesFromPem, certificatesToPem } from '@bcos-ts/crypto/certificate'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { COMMAND, testPorts } from '../support/chain-kit.ts'

const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-agencies-'))
const at = (path: string, chain = 'nodes'): string => join(parent, chain, '127.0.0.1', path)
const read = (file: string): string => readFileSync(file, 'utf8')
const issuerOf = (folder: string): string | undefined =>
  certificatesFromPem(read(join(folder, 'sdk.crt')))[0].issuer.commonName

let ports: Awaited<ReturnType<typeof testPorts>>
let south: NodeProcess | undefined

async function must(...words: readonly string[]): Promise<string> {
  const { exitCode, out, err } = await bcosTs(words)
  expect(exitCode, err + out).toBe(0)
  return out
}

beforeAll(async () => {
  ports = await testPorts()
  const hosts = join(parent, 'hosts')
  writeFileSync(hosts, '127.0.0.1:1 north 1\n127.0.0.1:1 south 2\nlocalhost:1 west 3\n')
  const first = [ports.p2p, ports.channel, ports.rpc].join()
  for (const chain of ['nodes', 'other']) {
    const place = ['-p', first, '--listen-ip', '127.0.0.1', '-o', join(parent, chain)]
    await must('build-chain', '-f', hosts, '-Z', ...place)
  }
})

afterAll(async () => {
  await south?.stop()
  rmSync(parent, { recursive: true })
})

async function restartSouth(isChecked: boolean): Promise<void> {
  await south?.stop()
  const config = at('node1/config.ini')
  const text = read(config).replace(/^ *;? *check_cert_issuer=.*\n/m, '')
  const line = isChecked ? '' : '\n    check_cert_issuer=false'
  writeFileSync(config, text.replace('[network_security]', `$&${line}`))
  const node = new NodeProcess({
    name: 'south',
    folder: at('node1'),
    rpcPort: ports.rpc + 1,
    command: COMMAND,
  })
  south = node
  node.start()
  await until('the node answers', HANG_MS, async () => (await node.peerCount()) === 0)
}

/** What the doctor finds wrong with the connection of an SDK to the node of south. */
async function verdict(folder: string): Promise<string> {
  const target = `127.0.0.1:${ports.channel + 1}`
  const { exitCode, out } = await bcosTs(['doctor', '--sdk', folder, '--connect', target])
  return exitCode === 0 ? 'connected' : out.replaceAll(/[\s│]+/g, ' ')
}

/** A copy of an SDK folder that trusts the nodes of this chain, so that only the node can refuse it. */
function trusting(folder: string): string {
  const copy = mkdtempSync(join(parent, 'sdk-'))
  cpSync(folder, copy, { recursive: true })
  writeFileSync(join(copy, 'ca.crt'), read(join(folder, 'ca.crt')) + read(at('sdk/ca.crt')))
  return copy
}

it('gives each agency of a host its own certificates for SDKs', async () => {
  const folders = ['sdk', 'sdk-south', 'node0/sdk', 'node1/sdk']
  expect(folders.map((one) => issuerOf(at(one)))).toEqual(['north', 'south', 'north', 'south'])
  expect(await must('cert', 'show', at('sdk/ca.crt'))).toContain('A list of 3 separate authorities')
  // A C++ node admits the SDKs of all authorities in this file.
  expect(certificatesFromPem(read(at('node1/conf/channel_cert/ca.crt')))).toHaveLength(1)
})

it('admits only the own agency by default', async () => {
  await restartSouth(true)
  expect(await verdict(at('sdk-south'))).toBe('connected')
  expect(await verdict(at('sdk'))).toMatch(/closes the connection.*north.*check_cert_issuer=false/)
  expect(await verdict(trusting(at('sdk-south', 'other')))).toContain('WRONG')
})

it('admits every agency of its chain without the check, and no other chain', async () => {
  await restartSouth(false)
  for (const folder of [at('sdk'), at('sdk-south'), at('../localhost/sdk')])
    expect(await verdict(folder)).toBe('connected')
  for (const folder of ['sdk', 'sdk-south'])
    expect(await verdict(trusting(at(folder, 'other')))).toContain('WRONG')
})

it('issues for all agencies of the chain from a copy of the folder of one', async () => {
  const [alone, output] = [join(parent, 'copies', 'north'), join(parent, 'issued')]
  cpSync(join(parent, 'nodes/cert/north'), alone, { recursive: true })
  cpSync(join(parent, 'other/cert/south'), join(parent, 'copies', 'south'), { recursive: true })
  await must('cert', 'issue', 'sdk', '--from', alone, '-o', output)
  expect(read(join(output, 'ca.crt'))).toBe(read(at('sdk/ca.crt')))
})

it('gives an added node the other agencies, and its agency a folder for SDKs', async () => {
  const chain = join(parent, 'other')
  for (const agency of ['north', 'south', 'west', 'west'])
    await writeNode(await planNode({ chain, host: '127.0.0.1', agency, days: 1 }), chain)
  expect(issuerOf(at('sdk-west', 'other'))).toBe('west')
  expect(existsSync(at('sdk-north', 'other'))).toBe(false)
  const others = certificatesFromPem(read(at('node4/conf/channel_cert/agencies.crt', 'other')))
  expect(others.map(({ subject }) => subject.commonName)).toEqual(['north', 'south'])
})

it('names the remedy for folders that have only their own authority, as build_chain.sh makes them', async () => {
  rmSync(at('node1/conf/channel_cert/agencies.crt'))
  for (const agency of ['north', 'south', 'west'])
    rmSync(join(parent, 'nodes/cert', agency, 'channel/agencies.crt'))
  for (const file of [at('sdk/ca.crt'), at('sdk-south/ca.crt')])
    writeFileSync(file, certificatesToPem(certificatesFromPem(read(file))[0]))
  await restartSouth(false)
  expect(await verdict(at('sdk-south'))).toBe('connected')
  expect(await verdict(at('sdk'))).toMatch(/this SDK lacks the authority.*cert renew FOLDER/)
  await must('cert', 'renew', at('sdk'), '--from', join(parent, 'nodes'))
  expect(await verdict(at('sdk'))).toMatch(/closes the connection.*cert renew FOLDER/)
  await must('cert', 'renew', at('node1'), '--from', join(parent, 'nodes'))
  await restartSouth(false)
  expect(await verdict(at('sdk'))).toBe('connected')
})
