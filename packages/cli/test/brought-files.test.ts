import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { concatBytes, fromHex, fromUtf8, utf8 } from '@bcos-ts/common'
import { encodePkcs12, generateAccountKey } from '@bcos-ts/crypto/key-file'
import { type DevNode, startDevNode } from '@bcos-ts/node'
import { readChainSettings } from '@bcos-ts/shell'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { main, Terminal } from '../src/index.ts'
import { bcosTs } from './support.ts'

const GREEN_TEA_IN_GBK = fromHex('c2ccb2e8')

let folder: string
let chain: DevNode

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-'))
  chain = await startDevNode()
})

afterAll(async () => {
  await chain.stop()
  rmSync(folder, { recursive: true })
})

function put(name: string, content: string | Uint8Array, encoding?: 'utf16le'): string {
  writeFileSync(join(folder, name), content, encoding)
  return join(folder, name)
}

/** Runs a script from standard input. */
async function run(script: Uint8Array, ...flags: readonly string[]) {
  const [input, output] = [new PassThrough().end(script), new PassThrough()]
  let said = ''
  output.setEncoding('utf8').on('data', (text: string) => (said += text))
  const terminal = new Terminal({ input, output, errors: output, hasColors: false })
  const places = ['--accounts', join(folder, 'accounts'), '--state', join(folder, 'state')]
  const exitCode = await main(['console', '--url', chain.url, ...places, ...flags], terminal)
  return { exitCode, said }
}

describe('a script of the console', () => {
  const script = (table: string, name: Uint8Array): Uint8Array =>
    concatBytes(
      utf8(`create table ${table} (id varchar, name varchar, primary key (id))\r\n`),
      utf8(`insert into ${table} values (1, `),
      name,
      utf8(`)\r\nselect * from ${table} where id = 1`),
    )

  it('writes the same text from GBK and from UTF-16', async () => {
    const wide = readFileSync(put('wide', fromUtf8(script('wide', utf8('绿茶'))), 'utf16le'))
    for (const bytes of [script('wares', GREEN_TEA_IN_GBK), wide]) {
      expect(await run(bytes)).toEqual({ exitCode: 0, said: expect.stringContaining('绿茶') })
    }
  })

  it.each(['4dfc6c6c6572', 'c3a9cca8'])('sends nothing when it has the text %s', async (hex) => {
    const { exitCode, said } = await run(script('never', fromHex(hex)), '--keep-going')
    expect([exitCode, said]).toEqual([2, expect.stringContaining('UTF-8')])
    expect((await run(utf8('desc never'))).exitCode).toBe(1)
  })

  it('may have comments in any encoding', async () => {
    const bytes = concatBytes(utf8('# '), fromHex('4dfc6c6c6572'), utf8('\ngetBlockNumber'))
    expect((await run(bytes)).exitCode).toBe(0)
  })
})

it('a damaged entry of an ABI is named with its file', async () => {
  put('A.bin', '00')
  const file = put('A.abi', '[{"type":"funtion","name":"get","inputs":[]}]', 'utf16le')
  const { said } = await run(utf8(`deploy ${file}`))
  expect(said).toMatch(/A\.abi: .*entry 1 \(get\) has the type "funtion"/)
})

it.each([
  ['its text', '绿茶'],
  ['what earlier releases have read', fromUtf8(GREEN_TEA_IN_GBK)],
])('a password file in GBK opens a key with %s', async (_, password) => {
  const file = put('key.p12', encodePkcs12(generateAccountKey('secp256k1'), password))
  const shown = await bcosTs([
    'account',
    'show',
    file,
    '--password-file',
    put('pw', GREEN_TEA_IN_GBK),
  ])
  expect(shown.exitCode).toBe(0)
})

describe('relay.json', () => {
  const sound = { name: '茶', url: 'http://127.0.0.1:8545', group: 1, account: 'a.pem' }
  const read = (other: object) =>
    readChainSettings(
      put('relay.json', JSON.stringify({ chains: [sound, { ...sound, ...other }] }), 'utf16le'),
      (reason) => new Error(reason),
    )

  it('may be in UTF-16, and have a group in quotes', async () => {
    expect(await read({ group: '1' })).toEqual({ chains: [sound, sound] })
  })

  it('is refused with the chain and the member that is wrong', async () => {
    await expect(read({ group: 'one' })).rejects.toThrow('chain 2: "group" must be a whole number')
    await expect(read({ url: undefined })).rejects.toThrow('chain 2: "url" is missing')
  })
})
