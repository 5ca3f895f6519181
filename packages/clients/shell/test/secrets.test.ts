import { once } from 'node:events'
import { mkdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { dirname, join } from 'node:path'
import { Readable } from 'node:stream'
import { equalBytes, recordOf, systemRandom } from '@bcos-ts/common/internal'
import { generateAccountKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import { createTestMember } from '@bcos-ts/fixtures/shell/encrypted-member'
import { readText, writeNew } from '@bcos-ts/shell/internal'
import {
  isPlainSecret,
  knownCiphers,
  openPieces,
  readSecretText,
  sealPieces,
} from '@bcos-ts/shell/internal/secrets'
import { expect, it, onTestFinished } from 'vitest'

const PEM = privateKeyToPem(generateAccountKey('secp256k1'))
/** `keys/service.secret` with the text `secret`, for the data key `123456`. */
const STORED = {
  standard:
    'bcos-ts-encrypted-1:98caff9e3af43bb9:0U/bD4gQjPKjnOZEhpApPKuQwO+4fczhuEJNOI2Blf4393AyMGCefLnS8WXtFAVTB9e3OEti9xU=',
  guomi:
    'bcos-ts-encrypted-1:98482398c4355c36:Acr5ODuf+bPUSmMNAcRFOvl2Puyi9QGTjtNCsrL/NxjJ8bUO8unv0xqeVoWg3gHLkc6FTKZvGeY=',
}

async function write(folder: string, path: string, text: string): Promise<string> {
  const file = join(folder, path)
  mkdirSync(dirname(file), { recursive: true })
  await writeNew(file, text, 0o600)
  return file
}

it.each(['standard', 'guomi'] as const)('keeps the stored form of the %s suite', async (suite) => {
  const member = createTestMember(suite)
  await member.encrypt()
  const file = await write(member.folder, 'keys/service.secret', 'secret')
  expect(readFileSync(file, 'utf8')).toBe(`${STORED[suite]}\n`)
  expect(await readText(file)).toBe('secret')
  const ofNode = await write(member.folder, 'node0/conf/next/node.key', PEM)
  expect(readFileSync(ofNode, 'utf8')).toMatch(/^[\da-f]+$/)
  expect(readSecretText(ofNode)).toBe(PEM)
})

it.each([
  ['cert/copy-of-ca', PEM, true],
  ['keys/service.secret.former.2', 'ab', true],
  ['service/settings.json.0a1b2c3d.new', '{}', true],
  ['web-console/alerts.json', '{}', true],
  ['accounts/gm/0x1.p12', 'ab', true],
  ['keys/service/vault.pem', 'pkcs11:object=vault', false],
  ['keys/pin.txt', '1234', false],
  ['agent/inbox.json', PEM, false],
  ['agent/node-key.copy', 'ab', false],
])('knows whether %s is a secret', (path, text, isSecret) => {
  expect(isPlainSecret(path, text)).toBe(isSecret)
})

it('tells damage, a copy elsewhere and a key manager without the key apart', async () => {
  let answer: object = { dataKey: '', info: 'wrong super key' }
  const server = createServer((_, response) => response.end(JSON.stringify({ result: answer })))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const [member, other] = [createTestMember(), createTestMember()]
  await member.encrypt(Number(recordOf(server.address())['port']))
  const file = await write(member.folder, 'cert/ca.key', PEM)
  const stored = readFileSync(file, 'utf8')
  knownCiphers.clear()

  const locked = { code: 'CLI_MEMBER_LOCKED' }
  await expect(readText(file)).rejects.toMatchObject(locked)
  await expect(write(member.folder, 'keys/new.pem', PEM)).rejects.toMatchObject(locked)
  answer = { dataKey: '3132' }
  await expect(readText(file)).rejects.toThrow('another data key')
  const copy = await write(other.folder, 'ca.key', stored)
  await expect(readText(copy)).rejects.toThrow('--plain-copy')
  answer = { dataKey: '313233343536' }
  expect(await readText(file)).toBe(PEM)
  writeFileSync(file, stored.slice(0, -9))
  await expect(readText(file)).rejects.toThrow('damaged')
})

it.each([0, 1, 65_536, 200_000])('reads any part of an upload of %i bytes', async (size) => {
  const member = createTestMember()
  const [file, cipher] = [join(member.folder, 'upload'), await member.encrypt()]
  const content = Uint8Array.from({ length: size }, (_, at) => at % 251)
  content.set(systemRandom.bytes(Math.min(size, 32)))
  await writeFile(file, sealPieces(cipher, Readable.from([content.slice(0, 7), content.slice(7)])))
  const opened = await openPieces(file)
  expect(opened.size).toBe(size)
  for (const start of [0, 65_535, 65_536]) {
    const part = new Uint8Array(await opened.slice(start, start + 70_000).arrayBuffer())
    expect(equalBytes(part, content.slice(start, start + 70_000))).toBe(true)
  }
  truncateSync(file, readFileSync(file).length - 60)
  await expect(openPieces(file)).rejects.toMatchObject({ code: 'CLI_FILE_UNREADABLE' })
})
