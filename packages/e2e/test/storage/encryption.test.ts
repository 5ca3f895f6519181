// @module-tag system
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { allConnected, until } from '@bcos-ts/chain-builder/internal'
import {
  type KeyManager,
  startKeyManager,
  SuperKeys,
} from '@bcos-ts/chain-data/internal/key-manager'
import { bytesToText, systemClock, systemRandom, toHex, utf8 } from '@bcos-ts/common'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { accountOf, Tables } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'

let keys = new SuperKeys('guomi', 'super key')
let manager: KeyManager
let chain: TestChain

beforeAll(async () => {
  manager = await startKeyManager({
    host: '127.0.0.1',
    port: 0,
    keys: {
      encryptDataKey: (key) => keys.encryptDataKey(key),
      decryptDataKey: (cipher) => keys.decryptDataKey(cipher),
      encryptWith: (text, cipher) => keys.encryptWith(text, cipher),
    },
    clock: systemClock,
    audit: () => {},
  })
  chain = await startTestChain({ isGuomi: true, isGuomiChannel: true })
})

afterAll(async () => {
  await chain.dispose()
  await manager.stop()
})

/** All files below a folder that contain one of the texts. */
function filesWith(folder: string, texts: readonly Uint8Array[]): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => {
    const file = join(folder, name)
    if (!statSync(file).isFile()) return false
    const content = readFileSync(file, 'latin1')
    return texts.some((text) => content.includes(bytesToText(text)))
  })
}

describe('a node is encrypted', () => {
  it('and continues with its group; its files show no key, row or vote', async () => {
    const [victim, other] = [chain.nodes[0]!, chain.nodes[1]!]
    const { folder } = victim
    const keyFile = join(folder, 'conf', 'gmnode.key')
    const { secretKey } = privateKeyFromPem(readFileSync(keyFile, 'utf8'))
    const account = accountOf(systemRandom.bytes(32), chain.suite)
    const tables = new Tables(other.client, account)
    await tables.create('t_patients', 'name', ['illness'])
    await tables.insert('t_patients', 'Wang Xiaoming', { illness: 'influenza' })
    // This block is large enough for a block file.
    await tables.insert('t_patients', 'Han Meimei', { illness: 'x'.repeat(40_000) })
    const height = (await other.height()) ?? 0
    await until('the node has the block', HANG_MS, async () => (await victim.height()) === height)
    const secrets = ['t_patients', 'Wang Xiaoming', 'influenza'].map(utf8)
    secrets.push(secretKey, utf8(toHex(secretKey)))
    expect(filesWith(join(folder, 'data'), secrets)).not.toEqual([])

    const running = await bcosTs(['encrypt', folder, '--key-manager', `127.0.0.1:${manager.port}`])
    expect(running).toMatchObject({
      exitCode: 1,
      err: expect.stringMatching(/another process uses it/),
    })

    await victim.stop()
    const done = await bcosTs(['encrypt', folder, '--key-manager', `127.0.0.1:${manager.port}`])
    expect(done).toMatchObject({ exitCode: 0, out: expect.stringMatching(/are encrypted/) })
    expect(readdirSync(join(folder, 'data/group1/block'))).toContain('000001.blocks')
    victim.start()
    await allConnected(chain.nodes)
    await tables.insert('t_patients', 'Li Lei', { illness: 'influenza' })
    const later = (await other.height()) ?? 0
    await until('the node catches up', HANG_MS, async () => ((await victim.height()) ?? 0) >= later)
    expect(await new Tables(victim.client, account).select('t_patients', 'Li Lei')).toMatchObject([
      { illness: 'influenza' },
    ])
    expect(await victim.client.getBlockByNumber(later)).toEqual(
      await other.client.getBlockByNumber(later),
    )
    expect(await victim.client.getTransactionByBlockNumberAndIndex(height, 0)).toEqual(
      await other.client.getTransactionByBlockNumberAndIndex(height, 0),
    )
    await victim.stop()
    expect(filesWith(join(folder, 'data'), secrets)).toEqual([])
    expect(readFileSync(keyFile, 'latin1')).toMatch(/^[0-9a-f]+$/)
  })

  it('and gets a new cipher_data_key after the super key has changed', async () => {
    const { folder } = chain.nodes[0]!
    const file = join(folder, 'config.ini')
    const before = readFileSync(file, 'utf8')
    keys = new SuperKeys('guomi', 'new super key', ['super key'])
    const renewed = await bcosTs(['encrypt', folder, '--renew'])
    expect(renewed.exitCode).toBe(0)
    keys = new SuperKeys('guomi', 'new super key')
    const doctor = await bcosTs(['doctor', folder])
    expect(doctor.out).toMatch(/of this genesis, up to block \d+/)
    writeFileSync(file, before)
    const wrong = await bcosTs(['start', '-c', file])
    expect(wrong).toMatchObject({
      exitCode: 1,
      err: expect.stringMatching(/key manager at .*super key/),
    })
  })
})
