// @module-tag system
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fromHex, toHex } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { ecKeyPair, privateKeyToPem } from '@bcos-ts/crypto/internal/key-file'
import { bcosTs, type Outcome } from '@bcos-ts/fixtures/cli/run'
import {
  createSoftToken,
  SOFTHSM,
  SOFTHSM_HINT,
  type SoftToken,
} from '@bcos-ts/fixtures/crypto/soft-token'
import { type DevNode, startDevNode } from '@bcos-ts/node'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'

const ALICE = ecKeyPair('secp256k1', fromHex('77'.repeat(32)))
const ADDRESS = `0x${toHex(standardSuite.address(ALICE.publicKey))}`

describe.skipIf(SOFTHSM === undefined)(`an account in a PKCS#11 token${SOFTHSM_HINT}`, () => {
  let chain: DevNode
  let folder: string
  let token: SoftToken
  let uri: string
  let pinFile: string

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'bcos-ts-token-'))
    pinFile = join(folder, 'pin')
    chain = await startDevNode({ port: 0 })
    token = createSoftToken()
    token.addKey('alice', privateKeyToPem(ALICE))
    uri = `pkcs11:token=${encodeURIComponent(token.token)};object=alice?module-path=${token.module}`
    writeFileSync(pinFile, `${token.pin}\n`)
  })
  afterEach(() => {
    delete process.env['BCOS_TS_PIN']
  })
  afterAll(async () => {
    await chain.stop()
    token.dispose()
    rmSync(folder, { recursive: true })
  })

  const run = async (
    args: readonly string[],
    { url = chain.url, typed }: { readonly url?: string; readonly typed?: readonly string[] } = {},
  ): Promise<Outcome> =>
    bcosTs(['console', '--url', url, '--state', join(folder, 'state'), ...args], {
      ...(typed && { typed }),
    })

  it('signs in the console, with the PIN from a file', async () => {
    const { exitCode, out, err } = await run([
      '--account',
      `${uri}&pin-source=file:${pinFile}`,
      '-c',
      'deploy HelloWorld; call HelloWorld latest set hardware; getCurrentAccount',
    ])
    expect([exitCode, err]).toEqual([0, ''])
    expect(out).toContain(`Event logs: [{"Changed":{"by":"${ADDRESS}","text":"hardware"}}]`)
    expect(out).toMatch(new RegExp(`${ADDRESS}\n$`))
  })

  it.each([
    [
      'the environment',
      async () => {
        process.env['BCOS_TS_PIN'] = token.pin
        return run(['-c', `loadAccount "${uri}"`])
      },
    ],
    [
      '--password-file',
      async () => run(['--password-file', pinFile, '-c', `loadAccount "${uri}"`]),
    ],
    ['the terminal', async () => run(['-c', `loadAccount "${uri}"`], { typed: [token.pin] })],
  ])('takes the PIN from %s, and never shows it', async (_, load) => {
    const { exitCode, out, err } = await load()
    expect(exitCode, err).toBe(0)
    expect(out).toContain(`Load account ${ADDRESS} success!`)
    expect(out + err).not.toContain(token.pin)
  })

  it('is shown by the command account', async () => {
    const { exitCode, out, err } = await bcosTs([
      'account',
      'show',
      uri,
      '--password-file',
      pinFile,
    ])
    expect(exitCode, err).toBe(0)
    expect(out).toContain(ADDRESS)
    expect(out).toContain('PKCS#11')
  })

  it('is refused with a wrong PIN, and with a PIN in the address', async () => {
    process.env['BCOS_TS_PIN'] = '0815'
    const wrong = await run(['--account', uri, '-c', 'getCurrentAccount'])
    expect([wrong.exitCode, wrong.err]).toEqual([1, expect.stringContaining('CRYPTO_WRONG_PIN')])
    const open = await run(['--account', `${uri}&pin-value=0815`, '-c', 'getCurrentAccount'])
    expect(open.err).toContain('CRYPTO_INVALID_KEY_URI')
    expect(open.err).not.toContain('0815')
  })

  it('cannot sign for a chain with national cryptography', async () => {
    const guomi = await startDevNode({ port: 0, isGuomi: true })
    try {
      const { err } = await run(['--account', uri, '-c', 'getCurrentAccount'], { url: guomi.url })
      expect(err).toContain('keys in PKCS#11 tokens are for standard chains')
    } finally {
      await guomi.stop()
    }
  })
})
