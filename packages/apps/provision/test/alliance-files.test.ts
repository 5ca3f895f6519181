import {
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '@bcos-ts/common'
import { certificatesFromPem, issueChainCa } from '@bcos-ts/crypto/certificate'
import { generateNodeKey } from '@bcos-ts/crypto/key-file'
import { examineProduction } from '@bcos-ts/doctor'
import { readNodeFiles } from '@bcos-ts/node'
import { secureLinks } from '@bcos-ts/secure-link'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { writeNetworkFiles } from '../src/alliance/agent/network-files.ts'
import { closePorts } from '../src/alliance/close-ports.ts'
import { planOrganisation } from '../src/alliance/create/plan-organisation.ts'
import { prepareNodeKeys, usePreparedKeys } from '../src/alliance/keys/next-node.ts'
import { issueNodeCertificates, renewIfDue } from '../src/alliance/keys/node-certificates.ts'
import { heldGroups, holdLostVotes, releaseVotes } from '../src/alliance/recover/held-votes.ts'
import { filesOf } from '../src/alliance/settings.ts'
import { writeChain } from '../src/index.ts'

const DAY_MS = 86_400_000
const NOW_MS = 1_800_000_000_000
let parent: string
let folder: string

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), 'bcos-ts-organisation-'))
  folder = join(parent, 'alliance')
})

afterEach(() => rmSync(parent, { recursive: true }))

function planMember(isGuomi: boolean): ReturnType<typeof planOrganisation> {
  const ports = { p2p: 30_300, channel: 20_200, rpc: 8545, reception: 30_400 }
  const origin = { kind: 'founder', title: 'trade', approvals: 'majority' } as const
  const settings = { name: '银行a', host: '10.0.0.1', isLocalHost: true, ports, isGuomi, origin }
  return planOrganisation({ settings, command: ['bcos-ts'], nowMs: NOW_MS })
}

/** Made once, because RSA keys take long. */
const [standard, guomi] = await Promise.all([planMember(false), planMember(true)])

async function create(isGuomi: boolean): Promise<void> {
  await writeChain({ files: isGuomi ? guomi : standard }, folder)
  await issueNodeCertificates(folder, { isGuomi, nowMs: NOW_MS })
}

describe.each([false, true])(
  'the folder of an organisation (national cryptography: %s)',
  (isGuomi) => {
    const prefix = isGuomi ? 'gm' : ''
    const leaf = () =>
      certificatesFromPem(readFileSync(join(filesOf(folder).conf, `${prefix}node.crt`), 'utf8'))[0]

    it('renews the certificates of its node before they expire, and keeps the node id', async () => {
      await create(isGuomi)
      const before = leaf()
      expect(before.notAfterMs).toBe(NOW_MS + 365 * DAY_MS)
      const renew = (day: number) => renewIfDue(folder, { isGuomi, nowMs: NOW_MS + day * DAY_MS })
      expect(await renew(200)).toBe(false)
      expect(await renew(250)).toBe(true)
      expect(await renew(251)).toBe(false)
      expect(leaf().notAfterMs).toBe(NOW_MS + 615 * DAY_MS)
      for (const wrongDay of [4000, -4000]) {
        await renew(wrongDay)
        expect(await renew(252)).toBe(true)
        expect(leaf().notBeforeMs).toBe(NOW_MS + 252 * DAY_MS)
      }
      expect(leaf().key).toEqual(before.key)
    })

    it('is open until its ports are closed, and keeps a Channel address that was chosen', async () => {
      await create(isGuomi)
      const machine = {
        root: parent,
        uid: 0,
        environment: {},
        run: () => ({ isOk: false, output: '' }),
      }
      const ports = async () =>
        (await examineProduction(folder, [], { nowMs: () => NOW_MS }, machine))
          .filter(({ check }) => check.includes('port'))
          .map(({ state, check }) => `${state} ${check}`)
      expect(await ports()).toEqual(['warning JSON-RPC port 8545', 'warning Channel port 20200'])
      closePorts(folder)
      expect(await ports()).toEqual(['ok ports'])
      const { config } = filesOf(folder)
      const edit = (from: string, to: string) =>
        writeFileSync(config, readFileSync(config, 'utf8').replace(from, to))
      edit('channel_listen_ip=127.0.0.1', 'channel_listen_ip=10.0.0.1')
      expect(closePorts(folder)).toEqual({})
      edit('anonymous_methods=none', 'anonymous_methods=metrics')
      expect(await ports()).toEqual(['warning JSON-RPC port 8545'])
    })

    it('does not vote with a restored key in groups whose votes are lost, until it has a new key', async () => {
      await create(isGuomi)
      mkdirSync(join(filesOf(folder).node, 'data/group2/pbft'), { recursive: true })
      holdLostVotes(folder, { continuing: [1, 2, 3], sealedAlone: [], shared: [] })
      expect(heldGroups(folder)).toEqual([1, 3])
      releaseVotes(folder)
      expect(heldGroups(folder)).toEqual([])
    })

    it('takes the members into the files of 2.x, and changes nothing the second time', async () => {
      await create(isGuomi)
      const { config, conf } = filesOf(folder)
      const own = certificatesFromPem(readFileSync(join(conf, `${prefix}ca.crt`), 'utf8'))[0]
      const keys = generateNodeKey(isGuomi ? 'sm2' : 'secp256k1')
      const other = issueChainCa('bank-b', keys, { fromMs: NOW_MS }).certificate
      const nodeIds = [toHex(keys.publicKey)]
      const plan = {
        authorities: [own, other].map(({ der }) => toHex(der)),
        nodeIds,
        revokedIds: ['ab'.repeat(64)],
        peers: [{ host: 'fd00::1', port: 30_300 }],
      }
      expect(writeNetworkFiles(folder, plan, { isGuomi })).toBe(true)
      expect(writeNetworkFiles(folder, plan, { isGuomi })).toBe(false)
      const files = readNodeFiles(config)
      expect(files.config.allowed).toEqual(nodeIds)
      expect(files.config.denied).toEqual(plan.revokedIds)
      expect(files.config.p2p.peers).toEqual([{ host: 'fd00::1', port: 30_300 }])
      expect(certificatesFromPem(files.node.ca)).toHaveLength(2)
      const { own: certificate } = secureLinks({ credentials: files.node })
      expect(certificate.issuer.commonName).toBe('银行a')
      const none = { ...plan, nodeIds: [], revokedIds: [] }
      expect(writeNetworkFiles(folder, none, { isGuomi })).toBe(true)
      expect(readNodeFiles(config).config).toMatchObject({ allowed: [], denied: [] })
    })

    it('keeps the settings that an editor saves while the members are written', async () => {
      await create(isGuomi)
      const { config, conf } = filesOf(folder)
      const saved = readFileSync(config, 'utf8')
      const [own] = certificatesFromPem(readFileSync(join(conf, `${prefix}ca.crt`), 'utf8'))
      const plan = { authorities: [toHex(own.der)], nodeIds: [], revokedIds: [], peers: [] }
      const editor = openSync(config, 'w')
      expect(() => writeNetworkFiles(folder, plan, { isGuomi })).toThrow(/missing/)
      writeFileSync(editor, saved)
      closeSync(editor)
      expect(readFileSync(config, 'utf8')).toBe(saved)
    })

    it('keeps a config.ini that is a symbolic link', { tags: 'system' }, async () => {
      await create(isGuomi)
      const { config } = filesOf(folder)
      const [real, nodeId] = [join(folder, 'real.ini'), 'ab'.repeat(64)]
      renameSync(config, real)
      symlinkSync(real, config)
      const plan = { authorities: [], nodeIds: [nodeId], revokedIds: [], peers: [] }
      writeNetworkFiles(folder, plan, { isGuomi })
      expect(readFileSync(real, 'utf8')).toContain(`cal.0=${nodeId}`)
    })

    it('gives its node another key once, also after an interruption', async () => {
      await create(isGuomi)
      const { config, conf } = filesOf(folder)
      const ownId = (): string => {
        const { own } = secureLinks({ credentials: readNodeFiles(config).node })
        return own.key.kind === 'ec' ? own.key.nodeId : ''
      }
      const before = ownId()
      const next = prepareNodeKeys(folder, { isGuomi })
      expect(prepareNodeKeys(folder, { isGuomi })).toBe(next)
      expect(ownId()).toBe(before)
      for (let attempt = 0; attempt < 2; attempt++) {
        usePreparedKeys(folder, { isGuomi })
        await issueNodeCertificates(folder, { isGuomi, nowMs: NOW_MS })
        expect(ownId()).toBe(next)
      }
      expect(readFileSync(join(conf, `${prefix}node.nodeid`), 'utf8')).toBe(`${next}\n`)
      expect(readFileSync(join(folder, 'agent/node-key.copy'), 'utf8')).toContain(next)
      expect(prepareNodeKeys(folder, { isGuomi })).not.toBe(next)
    })
  },
)
