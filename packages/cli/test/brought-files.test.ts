import { Buffer } from 'node:buffer'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { concatBytes, fromHex, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { encodePkcs12, generateAccountKey } from '@bcos-ts/crypto/key-file'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { type DevNode, startDevNode } from '@bcos-ts/node'
import { readChainSettings, Terminal } from '@bcos-ts/shell/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { main } from '../src/index.ts'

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

  it.each([
    ['gbk', 'c2ccb2e8', '绿茶'],
    ['gb2312', 'c3a9cca8', '茅台'],
    ['big5', 'baf1aff9', '綠茶'],
    ['cp949', 'b3ecc2f7', undefined],
    ['euc-kr', '8c63b9e6', '똠방'],
  ])('is read in the encoding %s, if that is known', async (encoding, hex, text) => {
    const bytes = script(`t${hex}`, fromHex(hex))
    expect(await run(bytes, '--encoding', encoding)).toEqual({
      exitCode: text === undefined ? 2 : 0,
      said: expect.stringContaining(text ?? `--encoding: "${encoding}" is not known`),
    })
  })

  it('is read as its byte-order mark says', async () => {
    const text = `\uFEFF${fromUtf8(script('wide', utf8('绿茶')))}`
    expect(await run(readFileSync(put('wide', text, 'utf16le')), '--encoding', 'gbk')).toEqual({
      exitCode: 0,
      said: expect.stringContaining('绿茶'),
    })
  })

  it.each([
    ['GBK', script('never', GREEN_TEA_IN_GBK)],
    ['Latin-1', script('never', fromHex('4dfc6c6c6572'))],
    ['UTF-16 without a mark', Buffer.from(fromUtf8(script('never', utf8('a'))), 'utf16le')],
    [
      'GBK that only a comment shows',
      concatBytes(script('never', fromHex('c3a9cca8')), utf8(' # '), GREEN_TEA_IN_GBK, utf8('\n')),
    ],
  ])('sends nothing in %s without the flag', async (_, bytes) => {
    const { exitCode, said } = await run(bytes, '--keep-going')
    expect([exitCode, said]).toEqual([2, expect.stringContaining('--encoding gbk')])
    expect((await run(utf8('desc never'))).exitCode).toBe(1)
  })
})

it('a damaged entry of an ABI is named with its file', async () => {
  put('A.bin', '00')
  const file = put('A.abi', '[{"type":"funtion","name":"get","inputs":[]}]', 'utf16le')
  const { said } = await run(utf8(`deploy ${file}`))
  expect(said).toMatch(/A\.abi: .*entry 1 \(get\) has the type "funtion"/)
})

describe('a password file', () => {
  const show = (password: string, bytes: Uint8Array, ...flags: readonly string[]) => {
    const file = put('key.p12', encodePkcs12(generateAccountKey('secp256k1'), password))
    return bcosTs(['account', 'show', file, '--password-file', put('pw', bytes), ...flags])
  }

  it.each([
    ['GBK', '绿茶', GREEN_TEA_IN_GBK],
    ['GBK that was decoded as UTF-8', fromUtf8(GREEN_TEA_IN_GBK), GREEN_TEA_IN_GBK],
    ['UTF-16', '绿茶', Buffer.from('\uFEFF绿茶\r\n', 'utf16le')],
    ['UTF-16 without a mark', 'a绿茶', Buffer.from('a绿茶\r\n', 'utf16le')],
    ['UTF-8 above a line in GBK', '红茶', concatBytes(utf8('红茶\n'), GREEN_TEA_IN_GBK)],
  ])('in %s opens its key without a flag', async (_, password, bytes) => {
    expect((await show(password, bytes)).exitCode).toBe(0)
  })

  it('in another encoding opens its key with the flag, which the refusal names', async () => {
    for (const [password, hex, encoding] of [
      ['녹차', 'b3ecc2f7', 'euc-kr'],
      ['café', '636166e9', 'latin1'],
    ] as const) {
      const refused = await show(password, fromHex(hex))
      expect(refused.exitCode).not.toBe(0)
      expect(refused.err).toMatch(/not UTF-8 text.*--encoding/)
      expect((await show(password, fromHex(hex), '--encoding', encoding)).exitCode).toBe(0)
    }
  })

  it.each(['绿茶', '绿茶和红茶\r\n'])(
    '%j in UTF-16 without a mark opens its key as the refusal says',
    async (text) => {
      const [password, bytes] = [text.trim(), Buffer.from(text, 'utf16le')]
      const refused = await show(password, bytes)
      expect(refused.exitCode).not.toBe(0)
      expect(refused.err).toContain('--encoding utf-16le')
      expect((await show(password, bytes, '--encoding', 'utf-16le')).exitCode).toBe(0)
    },
  )

  it('protects a new key only if it decodes', async () => {
    const output = join(folder, 'new')
    const make = ['account', 'new', '--format', 'p12', '-o', output]
    const flags = ['--password-file', put('pw', GREEN_TEA_IN_GBK)]
    expect(await bcosTs([...make, ...flags])).toMatchObject({
      exitCode: 2,
      err: expect.stringMatching(/not UTF-8 text.*--encoding gbk/),
    })
    expect((await bcosTs([...make, ...flags, '--encoding', 'gbk'])).exitCode).toBe(0)
    const keys = readdirSync(join(output, 'ecdsa')).filter((name) => name.endsWith('.p12'))
    expect(keys).toHaveLength(1)
    const opening = ['account', 'show', join(output, 'ecdsa', keys[0]!), '--password-file']
    expect((await bcosTs([...opening, put('pw', '绿茶')])).exitCode).toBe(0)
  })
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
