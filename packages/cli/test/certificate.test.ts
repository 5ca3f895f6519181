// @module-tag system
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type ChainPlan, writeChain } from '@bcos-ts/chain-builder/internal'
import { systemClock } from '@bcos-ts/common'
import { certificatesOfFile } from '@bcos-ts/crypto/certificate'
import { planChain, textOf } from '@bcos-ts/fixtures/chain-builder/plans'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { planOrganisation } from '@bcos-ts/provision/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

let folder: string
let plan: ChainPlan
const NODE0 = '127.0.0.1/node0'

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-'))
  plan = await planChain({ isGuomi: true })
  await writeChain(plan, join(folder, 'nodes'))
})

afterAll(() => {
  rmSync(folder, { recursive: true, force: true })
})

const at = (path: string): string => join(folder, 'nodes', path)

const put = (name: string, content: string): string => {
  writeFileSync(join(folder, name), content)
  return join(folder, name)
}

describe('cert show', () => {
  it('shows every certificate of a node, and that they form a chain', async () => {
    const { exitCode, out } = await bcosTs(['cert', 'show', at(`${NODE0}/conf/gmnode.crt`)])
    expect(exitCode).toBe(0)
    expect(out).toContain('/CN=node0/O=fisco-bcos/OU=node')
    expect(out).toContain('/CN=chain/O=fisco-bcos/OU=chain (itself)')
    expect(out).toContain(plan.nodes[0]?.nodeId)
    expect(out).toContain('SM2-with-SM3')
    expect(out.trim().split('\n').at(-1)).toBe('A good chain of 3 certificates.')
  })

  it('reads RSA certificates', async () => {
    const both = put(
      'both.crt',
      textOf(plan, `${NODE0}/conf/channel_cert/node.crt`) + textOf(plan, '127.0.0.1/sdk/ca.crt'),
    )
    const { out } = await bcosTs(['cert', 'show', both])
    expect(out).toContain('RSA, 2048 bits')
    expect(out).toContain('A good chain of 2 certificates.')
  })

  it('says why certificates are no chain', async () => {
    const other = put(
      'other.crt',
      textOf(plan, `${NODE0}/conf/gmennode.crt`) + textOf(plan, 'cert/ca.crt'),
    )
    const { exitCode, out } = await bcosTs(['cert', 'show', other])
    expect(exitCode).toBe(0)
    expect(out).toMatch(/Not a good chain: .*unknown-issuer/)
    const old = await planChain({ nowMs: systemClock.nowMs() - 10 * 86_400_000, days: 5 })
    const expired = put('expired.crt', textOf(old, `${NODE0}/conf/node.crt`))
    expect((await bcosTs(['cert', 'show', expired])).out).toMatch(/Not a good chain: .*expired/)
  })
})

describe('cert issue and cert renew', () => {
  const show = async (file: string): Promise<string> => (await bcosTs(['cert', 'show', file])).out
  const idOf = async (file: string): Promise<string> => (await bcosTs(['node-id', file])).out.trim()

  it('make an SDK and a node that the chain knows, in both suites', async () => {
    for (const role of ['sdk', 'node']) {
      const output = join(folder, `new-${role}`)
      const issued = await bcosTs(['cert', 'issue', role, '--from', at(''), '-o', output])
      expect(issued.err).toBe('')
      const prefix = role === 'sdk' ? 'gm/gm' : 'gm'
      expect(await show(join(output, `${prefix}${role}.crt`))).toContain('A good chain of 3')
    }
  })

  it('keep the node id, and put the new dates everywhere', async () => {
    const before = await idOf(at(`${NODE0}/conf/gmnode.crt`))
    const old = await show(at(`${NODE0}/conf/gmnode.crt`))
    const node = await bcosTs(['cert', 'renew', at(NODE0), '--from', at(''), '--days', '10'])
    expect(node.out.match(/valid until/g)).toHaveLength(4)
    expect(await idOf(at(`${NODE0}/conf/gmnode.crt`))).toBe(before)
    expect(await show(at(`${NODE0}/conf/gmnode.crt`))).toContain('A good chain of 3')
    expect(await show(at(`${NODE0}/conf/gmnode.crt.old`))).toBe(old)
  })

  it('renew an agency, whose nodes get its new certificate with theirs', async () => {
    const agency = await bcosTs(['cert', 'renew', at('cert/agency'), '--from', at('')])
    expect(agency.exitCode).toBe(0)
    await bcosTs(['cert', 'renew', at(NODE0), '--from', at('')])
    const own = await show(at(`${NODE0}/conf/channel_cert/ca.crt`))
    expect(own).toBe(await show(at('cert/agency/channel/ca.crt')))
  })

  it('give the node of an organisation a year for P2P, which its agent prolongs, and more for SDKs', async () => {
    const own = join(folder, 'alliance')
    const settings = {
      name: 'bank',
      host: '127.0.0.1',
      isLocalHost: true,
      isGuomi: false,
      ports: { p2p: 30_300, channel: 20_200, rpc: 8545, reception: 30_400 },
      origin: { kind: 'candidate', invitation: '' },
    } as const
    const files = await planOrganisation({
      settings,
      command: ['bcos-ts'],
      nowMs: systemClock.nowMs(),
    })
    await writeChain({ files }, own)
    expect(await bcosTs(['cert', 'renew', own])).toMatchObject({ exitCode: 0 })
    const days = ['node.crt', 'channel_cert/node.crt'].map((name) => {
      const [leaf] = certificatesOfFile(readFileSync(join(own, 'node0/conf', name)))
      return (leaf.notAfterMs - leaf.notBeforeMs) / 86_400_000
    })
    expect(days).toEqual([365, 36_500])
  })

  it('name what is missing', async () => {
    const args = ['cert', 'issue', 'sdk', '-o', join(folder, 'none')]
    expect((await bcosTs([...args, '--from', folder])).err).toContain('cert/AGENCY/agency.key')
    const { err } = await bcosTs([...args, '--from', at(''), '--agency', 'other'])
    expect(err).toContain('the chain has no other; choose one of agency')
  })
})

describe('node-id', () => {
  it.each(['gmnode.key', 'gmnode.crt', 'gmnode.nodeid'])('is read from %s', async (name) => {
    const { exitCode, out } = await bcosTs(['node-id', at(`${NODE0}/conf/${name}`)])
    expect(exitCode).toBe(0)
    expect(out).toBe(`${plan.nodes[0]?.nodeId ?? ''}\n`)
  })

  it('is refused for what names no node', async () => {
    const files = [at('127.0.0.1/sdk/sdk.crt'), at('127.0.0.1/sdk/sdk.key'), put('text', 'hello')]
    for (const file of files) {
      const { exitCode, out, err } = await bcosTs(['node-id', file])
      expect([exitCode, out]).toEqual([1, ''])
      expect(err).toMatch(/^error: cannot read .*\(CLI_FILE_UNREADABLE\)$/m)
    }
  })
})
