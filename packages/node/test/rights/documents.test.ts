/** A seller, a buyer, their rival, and a regulator that only observes. The bank test has the cheating nodes. */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createDataEncryption } from '@bcos-ts/chain-data/internal'
import { fromUtf8, to0x } from '@bcos-ts/common/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { nodeSm4Gcm } from '@bcos-ts/crypto/node'
import { backUpDocuments, openDocumentKey, restoreDocuments } from '@bcos-ts/documents'
import {
  type Call,
  ClosedChain,
  partyOf,
  setAccount,
  setMember,
} from '@bcos-ts/fixtures/node/closed-chain'
import { Cluster, suites } from '@bcos-ts/fixtures/node/cluster'
import { fastTime } from '@bcos-ts/fixtures/node/fast-time'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { DOCUMENTS_ADDRESS, encodeManifest } from '@bcos-ts/protocol/internal/documents'
import { consentDigest } from '@bcos-ts/protocol/internal/groups'
import { P2pModule, protocolIdOf } from '@bcos-ts/protocol/ports'
import { accountOf, Client, Documents, NativeContract } from '@bcos-ts/sdk'
import { readAnswer, requestText } from '@bcos-ts/sdk/internal'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'

const [SELLER, BUYER, RIVAL, REGULATOR] = [0, 1, 2, 3]
const TEXT = 'Pay 48,300 yuan. '.repeat(20_000)
const SOON = { interval: 20 }
const SPEED = 4

function damage(file: string): void {
  const bytes = readFileSync(file)
  writeFileSync(file, bytes.with(bytes.length - 1, bytes.at(-1)! ^ 1))
}

const SETTINGS = [
  { title: 'ownership', suite: suites.standard, hasOwnership: true },
  { title: 'guomi, and no ownership', suite: suites.guomi, hasOwnership: false },
]

describe.each(SETTINGS)('documents with $title', ({ suite, hasOwnership }) => {
  const parties = [1, 2, 3, 4].map((digit) => partyOf(digit, suite))
  const address = (at: number): string => `0x${parties[at]!.address}`
  let cluster: Cluster

  function userOf(at: number) {
    const request = async (method: string, params: readonly unknown[]) =>
      readAnswer(
        method,
        await cluster.nodes[at]!.handle(requestText(method, params, 1), {
          mayUseDocuments: true,
        }),
      )
    const client = new Client({
      transport: { request, close: async () => {} },
      // Only the pauses are shorter. A fast clock would shorten the deadline for receipts too.
      timers: fastTime(SPEED).timers,
    })
    return { client, account: accountOf(parties[at]!.keys.secretKey, suite) }
  }
  const of = (at: number): Documents => new Documents(userOf(at))
  const read = async (at: number, id: string) => fromUtf8((await of(at).read(id)).content)
  const check = (at: number) => userOf(at).client.request('checkDocuments')
  const placeOf = (at: number) => ({
    folder: join(cluster.nodes[at]!.folder, 'data/group1/documents'),
    keyFile: join(cluster.nodes[at]!.folder, 'conf/documents.1.key'),
    suite,
    sm4Gcm: nodeSm4Gcm,
  })
  const fileOf = (at: number, id: string): string => join(placeOf(at).folder, id.slice(2))
  const statuses = async (id: string) =>
    (await of(SELLER).get(id)).recipients.map(({ status }) => status)
  const send = async (content = TEXT, more = {}) =>
    (await of(SELLER).send({ name: '发票.txt', content, to: [address(BUYER)], ...more })).id
  const delivered = async (id: string): Promise<string> => {
    await expect.poll(() => statuses(id), SOON).toEqual(['received', 'received'])
    return id
  }
  const setRole = (at: number, role: string, node = at) =>
    new NativeContract(userOf(SELLER), GROUP_MEMBERS_ADDRESS).write({
      signature: 'setMember(address,string,string)',
      values: [address(at), role, cluster.nodes[node]!.nodeId],
    })

  beforeAll(async () => {
    const extensions = `[extensions]\nclosed_group=true\ndocuments=true\nownership=${hasOwnership}\nconsent=true\nmember.0=${parties[0]!.address}`
    cluster = new Cluster({
      size: 4,
      groups: { 1: [0] },
      suite,
      speed: SPEED,
      alterGenesis: (text) => `${text}\n${extensions}\n`,
    })
    for (const { folder } of cluster.nodes.slice(1))
      cpSync(join(cluster.nodes[0]!.folder, 'conf'), join(folder, 'conf'), { recursive: true })
    await cluster.start()
    await Promise.all([BUYER, RIVAL, REGULATOR].map((at) => setRole(at, 'observer')))
    await of(SELLER).voteRegulators([address(REGULATOR)])
  })
  afterAll(() => cluster.stop())

  it('reach the buyer, and a regulator that was offline, but not the rival', async () => {
    await cluster.nodes[REGULATOR]!.stop()
    const id = await send()
    await expect.poll(() => statuses(id), SOON).toEqual(['received', 'waiting'])
    // The regulator gets the last piece from the buyer.
    damage(fileOf(SELLER, id))
    await cluster.nodes[REGULATOR]!.start()
    await delivered(id)
    expect(await of(REGULATOR).open(id)).toMatchObject({ name: '发票.txt', size: TEXT.length })
    for (const at of [SELLER, BUYER, REGULATOR]) {
      await expect.poll(() => read(at, id), SOON).toBe(TEXT)
      expect(readFileSync(fileOf(at, id)).includes('48,300')).toBe(false)
    }
    await cluster.allReach(1, cluster.nodes[SELLER]!.heightOf(1))
    await expect(read(RIVAL, id)).rejects.toThrow('no party')
    expect(readdirSync(placeOf(RIVAL).folder)).toEqual([])
  })

  it(
    'reach the regulator from the buyer, behind many hashes of a sender that is silent',
    { tags: 'system' },
    async () => {
      await cluster.nodes[REGULATOR]!.stop()
      const contract = new NativeContract(userOf(SELLER), DOCUMENTS_ADDRESS)
      const signature = 'send(address,bytes32,uint256,string,uint256)'
      const sendHash = (byte: number) =>
        contract.write({
          signature,
          values: [
            address(SELLER),
            new Uint8Array(32).fill(byte),
            65_536,
            parties[REGULATOR]!.address,
            0,
          ],
        })
      await Promise.all(Array.from({ length: 40 }, (_, byte) => sendHash(byte)))
      const id = await send('invoice')
      await expect.poll(() => statuses(id), SOON).toEqual(['received', 'waiting'])
      const { network } = cluster.nodes[SELLER]!.running.service
      const multicast = network.multicast.bind(network)
      const silence = vi.spyOn(network, 'multicast').mockImplementation((peers, message) => {
        const isDocument = message.protocolId === protocolIdOf(1, P2pModule.documents)
        if (!isDocument || peers[0] !== cluster.nodes[REGULATOR]!.nodeId) multicast(peers, message)
      })
      onTestFinished(() => silence.mockRestore())
      await cluster.nodes[REGULATOR]!.start()
      await delivered(id)
      const missing = async () =>
        (await of(SELLER).list()).filter(({ recipients }) => recipients[0]?.status === 'missing')
      await expect.poll(missing, SOON).toHaveLength(40)
      const ids = (await missing()).map((one) => one.id)
      await Promise.all(ids.map((one) => of(SELLER).erase(one)))
      if (hasOwnership) await Promise.all(ids.map((one) => of(SELLER).voteWaiver(one)))
      await expect.poll(() => check(REGULATOR), SOON).toMatchObject({ missing: [] })
    },
  )

  it('come back to a sender with another folder and another key', async () => {
    const id = await delivered(await send(''))
    await cluster.nodes[SELLER]!.stop()
    rmSync(placeOf(SELLER).folder, { recursive: true })
    writeFileSync(placeOf(SELLER).keyFile, 'damaged')
    await cluster.nodes[SELLER]!.start()
    expect(await check(SELLER)).toMatchObject({
      fault: expect.stringContaining('documents.1.key is damaged'),
    })
    rmSync(placeOf(SELLER).keyFile)
    await expect.poll(() => read(SELLER, id), SOON).toBe('')
  })

  it('keep their good copy in a backup, and stay erased after a restore', async () => {
    const [kept, erased] = await Promise.all([
      send('kept').then(delivered),
      send('erased').then(delivered),
    ])
    const [buyer, place] = [cluster.nodes[BUYER]!, placeOf(BUYER)]
    const backup = join(buyer.folder, 'backup')
    await buyer.stop()
    await backUpDocuments(place, backup)
    damage(fileOf(BUYER, kept))
    await backUpDocuments(place, backup)
    expect((await backUpDocuments(place, `${backup}2`))?.unreadable).toEqual([kept.slice(2)])
    await of(SELLER).erase(erased)

    // The old chain and the old backup know of no erasure, and no peer tells them.
    const others = cluster.nodes.filter((node) => node !== buyer)
    await Promise.all(others.map((node) => node.stop()))
    rmSync(place.folder, { recursive: true })
    expect((await restoreDocuments(place, backup))?.unreadable).toEqual([])
    await buyer.start()
    await expect(read(BUYER, erased)).rejects.toThrow('was restored')
    await Promise.all(others.map((node) => node.start()))
    await expect.poll(() => read(BUYER, kept), SOON).toBe('kept')
    await until('the content is gone', () => existsSync(`${fileOf(BUYER, erased)}.erased`))

    await buyer.stop()
    await restoreDocuments(place, backup)
    await backUpDocuments(place, backup)
    expect([fileOf(BUYER, erased), join(backup, erased.slice(2))].filter(existsSync)).toEqual([])
    await buyer.start()
  })

  if (hasOwnership) {
    it('reach a regulator that has lost its disk, although the sender has erased them since', async () => {
      const id = await delivered(await send('sold'))
      await cluster.nodes[REGULATOR]!.stop()
      rmSync(fileOf(REGULATOR, id))
      await of(SELLER).erase(id)
      // Only the buyer can supply it now.
      rmSync(fileOf(SELLER, id))
      await expect.poll(() => read(BUYER, id).catch(String), SOON).toContain('has been erased')
      await cluster.nodes[REGULATOR]!.start()
      await until('the parties delete it', () => existsSync(`${fileOf(BUYER, id)}.erased`))
      expect(await read(REGULATOR, id)).toBe('sold')
    })

    it('leave the regulator when the time of the vote has ended', async () => {
      const before = (await of(SELLER).retention())!
      await of(SELLER).voteRetention({ ...before, retainedSeconds: 4 })
      const id = await send('brief', { eraseAfterSeconds: 1 })
      await of(SELLER).voteRetention(before)
      await until('all copies are gone', () => existsSync(`${fileOf(REGULATOR, id)}.erased`))
      expect((await statuses(id))[1]).toBe('received')
    })
  }

  it('have a key that disk encryption protects', async () => {
    const keyFile = `${placeOf(RIVAL).keyFile}.copy`
    cpSync(placeOf(RIVAL).keyFile, keyFile)
    const cipher = createDataEncryption(suite, new Uint8Array(32)).entries
    const key = await openDocumentKey({ keyFile, cipher })
    await expect(openDocumentKey({ keyFile })).rejects.toThrow('needs another data key')
    expect(to0x((await openDocumentKey({ keyFile, cipher }))!)).toBe(to0x(key!))
  })

  it('refuse wrong input with its reason', async () => {
    await expect(send('', { name: '名'.repeat(86) })).rejects.toThrow('255 bytes')
    await expect(
      send('', { content: { size: 2 ** 30 + 1, slice: () => new Blob([]) } }),
    ).rejects.toThrow('1 GiB')
    await expect(send('', { to: [address(SELLER)] })).rejects.toThrow('not another member')
    await expect(of(SELLER).get('0'.repeat(64))).rejects.toThrow('no such document')
    const { client } = userOf(SELLER)
    const salt = new Uint8Array(32)
    const manifest = `${to0x(encodeManifest({ salt, size: 1, hashes: salt, name: '' }))}ff`
    const id = await client.request('beginDocument', address(SELLER), manifest)
    await expect(client.request('putDocumentPiece', id, 1, '0x01')).rejects.toThrow('differs')
    await expect(client.request('getDocumentPiece', '../key', 0)).rejects.toThrow('INVALID_PARAMS')
  })

  it('are not acknowledged while the disk takes none, and the chain continues', async () => {
    const { folder } = placeOf(REGULATOR)
    // Without the right to mount, a file in place of the folder refuses writes too.
    const isMounted =
      spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=256k', 'none', folder]).status === 0
    if (!isMounted) {
      rmSync(folder, { recursive: true })
      writeFileSync(folder, '')
    }
    let id = ''
    try {
      id = await send()
      await expect
        .poll(() => check(REGULATOR), SOON)
        .toMatchObject({ missing: [id.slice(2)], fault: expect.any(String) })
      await expect.poll(() => statuses(id), SOON).toEqual(['received', 'waiting'])
    } finally {
      if (isMounted) execFileSync('umount', ['-l', folder])
      else rmSync(folder)
    }
    await delivered(id)
  })

  it('end with their period, and do not reach a member that has left', async () => {
    await cluster.nodes[BUYER]!.stop()
    const [id, brief] = await Promise.all([send('late'), send('brief', { eraseAfterSeconds: 1 })])
    await setRole(BUYER, 'none')
    await cluster.nodes[BUYER]!.start()
    await cluster.connected()
    await until('the period ends', () =>
      (hasOwnership ? [SELLER] : [SELLER, REGULATOR]).every((at) =>
        existsSync(`${fileOf(at, brief)}.erased`),
      ),
    )
    await expect(read(SELLER, brief)).rejects.toThrow('erased')
    if (hasOwnership) expect(await read(REGULATOR, brief)).toBe('brief')
    await expect(send()).rejects.toThrow('not another member')
    expect(existsSync(fileOf(BUYER, id))).toBe(false)
  })

  it('go to no node that only a vote has given to their recipient', async () => {
    const list = () => {
      const { address: member, keys } = parties[BUYER]!
      const text = `nodes:${'ab'.repeat(32)}:${member}:1:${cluster.nodes[BUYER]!.nodeId}`
      return new NativeContract(userOf(SELLER), GROUP_MEMBERS_ADDRESS).write({
        signature: 'setNodes(string,bytes)',
        values: [text, suite.sign(consentDigest(text, suite), keys)],
      })
    }
    await setRole(BUYER, 'observer')
    const id = await send('for the buyer')
    await Promise.all([list(), setRole(RIVAL, 'none')])
    await setRole(BUYER, 'observer', RIVAL)
    await expect
      .poll(() => cluster.nodes[RIVAL]!.heightOf(1), SOON)
      .toBeGreaterThanOrEqual(cluster.nodes[SELLER]!.heightOf(1))
    await expect(read(RIVAL, id)).rejects.toThrow('no party')
    await setRole(BUYER, 'none')
    await setRole(RIVAL, 'observer')
  })

  it(`${hasOwnership ? 'follow' : 'are reported as lost by'} a regulator with a new root key`, async () => {
    const to = [address(REGULATOR)]
    const id = await send('earlier', { to })
    await expect.poll(() => statuses(id), SOON).toEqual(['received'])
    // The node of the rival stands for the new machine.
    const member = `0x${partyOf(9, suite).address}`
    const members = new NativeContract(userOf(SELLER), GROUP_MEMBERS_ADDRESS)
    await Promise.all([setRole(REGULATOR, 'none'), setRole(RIVAL, 'none')])
    const between = await send('between', { to })
    await of(SELLER).erase(between)
    await members.write({
      signature: 'setMember(address,string,string)',
      values: [member, 'observer', cluster.nodes[RIVAL]!.nodeId],
    })
    await of(SELLER).voteRegulators([member])
    await expect
      .poll(() => check(RIVAL), SOON)
      .toMatchObject({ stranded: expect.arrayContaining([id.slice(2)]) })
    if (!hasOwnership) return expect(await of(SELLER).retention()).toBeUndefined()
    await expect.poll(() => check(SELLER), SOON).toMatchObject({ unreleased: [between.slice(2)] })
    await members.write({ signature: 'replaceMember(address,address)', values: [...to, member] })
    await expect.poll(() => read(RIVAL, id), SOON).toBe('earlier')
    await expect.poll(() => read(RIVAL, between), SOON).toBe('between')
    expect(existsSync(fileOf(REGULATOR, between))).toBe(false)
    // What the parties have erased was only on the former machine.
    await expect
      .poll(() => check(RIVAL), SOON)
      .toMatchObject({ stranded: [], missing: expect.arrayContaining([expect.any(String)]) })
  })
})

describe('the contract Documents', () => {
  const [seller, buyer, regulator, clerk] = [partyOf(1), partyOf(2), partyOf(3), partyOf(4)]
  const sealers = [seller, buyer]
  const nodeOf = (party: typeof seller) => ({ ...party, keys: party.nodeKeys })
  const send = (digit: string, seconds = 0, [from, to] = [seller, buyer]): Call => [
    DOCUMENTS_ADDRESS,
    'send(address,bytes32,uint256,string,uint256)',
    from.address,
    `0x${digit.repeat(64)}`,
    65_536,
    to.address,
    seconds,
  ]

  it('does not exist without the extension', async () => {
    const chain = await ClosedChain.open({ sealers })
    expect(await chain.send(seller, send('1'))).toContain('Error address')
    expect(await chain.send(nodeOf(seller), send('1'))).toContain('This group is closed')
  })

  it('enforces regulators, quota, periods and rights', async () => {
    const chain = await ClosedChain.open({ sealers, hasDocuments: true })
    const records = () =>
      chain.read(seller, [DOCUMENTS_ADDRESS, 'list(uint256,uint256)', 0, 9]).split('\n')
    const about = (name: string, at = 0): Call => [
      DOCUMENTS_ADDRESS,
      `${name}(bytes32)`,
      `0x${records()[at]!.slice(0, 64)}`,
    ]
    await chain.sendAll(sealers, setMember(regulator, 'observer'))
    await chain.send(seller, setAccount(clerk, 'write'))
    expect(await chain.send(clerk, send('1'))).toContain('not voted on the regulators')
    expect(
      await chain.sendAll(
        [clerk, nodeOf(buyer), ...sealers],
        [DOCUMENTS_ADDRESS, 'setRegulators(string)', regulator.address],
      ),
    ).toEqual([expect.stringContaining('by vote'), expect.stringContaining('by vote'), -54_000, 1])
    // A copied hash is another document.
    expect(await chain.send(buyer, send('1', 0, [buyer, seller]))).toBe(0)
    expect(await chain.send(clerk, send('1', 60))).toBe(0)
    expect(records()[1]).toContain(`${regulator.address}:waiting`)
    await chain.sendAll(sealers, [DOCUMENTS_ADDRESS, 'setLimits(uint256,uint256)', 65_536, 100])
    for (const [by, call, result] of [
      [clerk, send('1'), 'sent already'],
      [buyer, send('2'), 'account of the sending member'],
      [nodeOf(seller), send('2'), 'account of the sending member'],
      [clerk, send('2', 99), 'from 100 seconds'],
      [clerk, send('2'), 'may take 65536 bytes'],
      [seller, about('acknowledge'), 'Only the node'],
      [nodeOf(buyer), about('acknowledge'), 'no recipient'],
      [nodeOf(regulator), about('acknowledge'), '^0$'],
      [nodeOf(regulator), about('acknowledge'), '-52012'],
      [nodeOf(regulator), setAccount(clerk, 'write'), 'This group is closed'],
      [nodeOf(buyer), about('expire', 1), 'has not ended'],
      [buyer, about('erase', 1), 'account of the sending member'],
      [seller, about('erase', 1), '^0$'],
      [seller, about('erase', 1), '-52012'],
      [clerk, send('2'), '^0$'],
    ] as const) {
      expect(String(await chain.send(by, call))).toMatch(new RegExp(result))
    }
    expect(await chain.send(clerk, about('erase', 2))).toContain('still keep')
  })
})
