// @module-tag system
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { concatBytes, messageOf, systemClock } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { startDevChain } from '@bcos-ts/dev-chain'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { type DevNode, savePeers, startDevNode, startNode } from '@bcos-ts/node'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import {
  artifactCode,
  Client,
  Contract,
  type DeployOptions,
  generateAccount,
  httpTransport,
  readArtifact,
} from '@bcos-ts/sdk'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-'))
const SOURCES = {
  Lock: 'contract Lock { uint public opensAt = block.timestamp + 1 hours; }',
  Until: `contract Until { uint opensAt; constructor(uint at) { opensAt = at; }
    function isOpen() public view returns (bool) { return block.timestamp >= opensAt; } }`,
  Term: `contract Term { uint public endsAt; constructor(uint start) { endsAt = block.timestamp + 3600 + start; } }`,
  Divided: `// block.timestamp counts milliseconds
    contract Divided { uint public opensAt = block.timestamp / 1000 + 1 hours; }`,
}
const REFUSAL =
  /Lock is not deployed: 1 hours in \S*Lock\.sol:2 counts seconds.*block\.timestamp \/ 1000.*"\/\/ block\.timestamp counts milliseconds".*extension ethereum/

type Chain = Pick<DevNode, 'url' | 'stop'>

let plain: Chain
let ethereum: Chain

beforeAll(async () => {
  for (const [name, text] of Object.entries(SOURCES))
    writeFileSync(join(folder, `${name}.sol`), `pragma solidity ^0.8.0;\n${text}`)
  await bcosTs(['compile', folder, '--output', folder])
  plain = await startDevNode()
  ethereum = await startDevChain()
})

afterAll(async () => {
  await Promise.all([plain.stop(), ethereum.stop()])
  rmSync(folder, { recursive: true })
})

const clientOf = ({ url }: Chain) => new Client({ transport: httpTransport({ url }) })
const artifactOf = (name: string) =>
  readArtifact(readFileSync(join(folder, `${name}.json`), 'utf8'))

it('a program deploys a lock of one hour only where it lasts an hour', async () => {
  const minutesOf = async (node: Chain, name: string): Promise<number> => {
    const artifact = artifactOf(name)
    const init = { client: clientOf(node), account: generateAccount(standardSuite) }
    const lock = await Contract.deploy(init, artifact)
    return Math.round((Number(await lock.read('opensAt')) - systemClock.nowMs() / 1000) / 60)
  }
  const before = await clientOf(plain).getBlockNumber()
  await expect(minutesOf(plain, 'Lock')).rejects.toMatchObject({
    code: 'SDK_TIME_UNIT',
    message: expect.stringMatching(REFUSAL),
  })
  expect(await clientOf(plain).getBlockNumber()).toBe(before)
  expect([await minutesOf(plain, 'Divided'), await minutesOf(ethereum, 'Lock')]).toEqual([60, 60])
})

it('a program that has only the bytecode gets the same refusal, and can overrule it', async () => {
  const deploy = (name: string, options?: DeployOptions) => {
    const artifact = artifactOf(name)
    const init = {
      client: clientOf(plain),
      account: generateAccount(standardSuite),
      abi: artifact.abi,
    }
    return Contract.deploy(init, artifactCode(artifact), [], options)
  }
  await expect(deploy('Lock')).rejects.toMatchObject({
    code: 'SDK_TIME_UNIT',
    message: expect.stringMatching(/the number 3600 in its code.*countsMilliseconds/),
  })
  await expect(deploy('Divided')).resolves.toBeInstanceOf(Contract)
  await expect(deploy('Lock', { countsMilliseconds: true })).resolves.toBeInstanceOf(Contract)
})

it('a lock that gets its time as an argument is refused too, also as bytecode', async () => {
  const artifact = artifactOf('Until')
  const init = { client: clientOf(plain), account: generateAccount(standardSuite) }
  await expect(Contract.deploy(init, artifact, [1_900_000_000n])).rejects.toThrow(
    /an operand of block.timestamp in \S*Until.sol:3 probably counts seconds/,
  )
  await expect(
    Contract.deploy({ ...init, abi: artifact.abi }, artifactCode(artifact), [1_900_000_000n]),
  ).rejects.toMatchObject({ code: 'SDK_TIME_UNIT' })
})

it('the node refuses a time unit to a client that checks nothing, as the official SDKs do', async () => {
  const send = (node: Chain, name: string) =>
    clientOf(node).send(generateAccount(standardSuite), { data: artifactCode(artifactOf(name)) })
  await expect(send(plain, 'Lock')).rejects.toThrow(/3600 looks like seconds/)
  await expect(send(plain, 'Divided')).resolves.toMatchObject({ status: 0 })
  await expect(send(ethereum, 'Lock')).resolves.toMatchObject({ status: 0 })
})

it.each([0, 1])(
  'the owner admits a refused contract with the command of the refusal, with %i group threads',
  async (groupThreadsMax) => {
    const nodes = join(folder, `nodes${groupThreadsMax}`)
    await bcosTs([
      'build-chain',
      '-l',
      '127.0.0.1:1',
      '-R',
      '--listen-ip',
      '127.0.0.1',
      '-o',
      nodes,
    ])
    const home = join(nodes, '127.0.0.1', 'node0')
    const config = join(home, 'config.ini')
    savePeers(config, [])
    const ports = { http: 0, channel: 0, p2p: 0 }
    const node = await startNode(config, { ports, cores: 1, groupThreadsMax })
    onTestFinished(() => node.stop())
    const url = `http://127.0.0.1:${node.ports.http}`
    const client = new Client({ transport: httpTransport({ url }) })
    const send = (name: string, argument: number) =>
      client.send(generateAccount(standardSuite), {
        data: concatBytes(
          artifactCode(artifactOf(name)),
          encodeAbi(['uint256'], [BigInt(argument)]),
        ),
      })
    const places = ['--accounts', join(folder, 'accounts'), '--state', join(folder, 'state')]
    const type = (command: string, ...options: string[]) =>
      bcosTs(['console', '--url', url, ...places, ...options, '-c', command])
    const asOwner = ['--account', join(nodes, 'owner.pem')]

    const refusal = await send('Term', 1).then(() => '', messageOf)
    const [, command = ''] =
      /-pem owner\.pem.*(grantUserTableManager \S+ 0x\w{40})/.exec(refusal) ?? []
    expect(command).toContain('milliseconds:')
    const log = () => globSync(join(home, 'log', '*')).map((file) => readFileSync(file, 'utf8'))
    await expect.poll(() => log().join(''), { timeout: 10_000 }).toContain(command)

    expect(await type(command)).toMatchObject({ exitCode: 1 })
    await expect(send('Term', 1)).rejects.toThrow(/looks like seconds/)
    expect(await type(command, ...asOwner)).toMatchObject({ exitCode: 0 })
    await expect(send('Term', 2)).resolves.toMatchObject({ status: 0 })
    await expect(send('Lock', 2)).rejects.toThrow(/looks like seconds/)
    await type(command.replace('grant', 'revoke'), ...asOwner)
    await expect(send('Term', 2)).rejects.toThrow(/looks like seconds/)
  },
)

it.each(['deploy @.sol', 'deploy @.json', 'deployByCNS @.sol 1'])(
  'the console does the same: %s',
  async (command) => {
    const places = ['--accounts', join(folder, 'accounts'), '--state', join(folder, 'state')]
    const run = ({ url }: Chain, name: string) =>
      bcosTs(['console', '--url', url, ...places, '-c', command.replace('@', join(folder, name))])
    expect(await run(plain, 'Lock')).toMatchObject({
      exitCode: 1,
      err: expect.stringMatching(REFUSAL),
    })
    expect(await run(plain, 'Divided')).toMatchObject({ exitCode: 0 })
    expect(await run(ethereum, 'Lock')).toMatchObject({ exitCode: 0 })
  },
)
