import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect } from 'node:net'
import {
  type KeyManager,
  type KeyManagerInit,
  startKeyManager,
  SuperKeys,
} from '@bcos-ts/chain-data/internal/key-manager'
import { systemClock, toHex, utf8 } from '@bcos-ts/common'
import vectors from '@bcos-ts/fixtures/crypto/vectors/disk-encryption.json' with { type: 'json' }
import { afterEach, describe, expect, it } from 'vitest'

let manager: KeyManager | undefined
let log: string[] = []

async function start(init: Partial<KeyManagerInit> = {}): Promise<void> {
  log = []
  manager = await startKeyManager({
    host: '127.0.0.1',
    port: 0,
    keys: new SuperKeys('standard', '123xyz'),
    clock: systemClock,
    audit: (line) => void log.push(line),
    ...init,
  })
}

afterEach(async () => {
  await manager?.stop()
  manager = undefined
})

async function ask(method: string, ...params: readonly string[]): Promise<unknown> {
  const response = await fetch(`http://127.0.0.1:${manager!.port}/`, {
    method: 'POST',
    body: JSON.stringify({ id: 83, jsonrpc: '2.0', method, params }),
  })
  const answer = (await response.json()) as { readonly id: number; readonly result: unknown }
  expect(answer.id).toBe(83)
  return answer.result
}

const success = (dataKey: string) => ({ dataKey, error: 0, info: 'success' })
const post = (body: string): string =>
  `POST / HTTP/1.1\r\nHost: a\r\nContent-Length: ${body.length}\r\n\r\n${body}`
const refused = { dataKey: '', error: 1, info: expect.stringMatching(/super key/) }

describe('the key manager', () => {
  it.each(vectors.cases)('answers like that of 2.x: $name', async (sample) => {
    const suite = sample.suite === 'guomi' ? 'guomi' : 'standard'
    await start({ keys: new SuperKeys(suite, sample.superKeyText) })
    expect(await ask('encDataKey', sample.dataKeyText)).toEqual(success(sample.cipherDataKey))
    expect(await ask('decDataKey', sample.cipherDataKey)).toEqual(
      success(toHex(utf8(sample.dataKeyText))),
    )
  })

  it('decrypts with former super keys and encrypts with the present one', async () => {
    await start()
    const former = await ask('encDataKey', 'a'.repeat(64))
    await manager?.stop()
    await start({ keys: new SuperKeys('standard', 'new', ['other', '123xyz']) })
    const { dataKey: cipher } = former as { readonly dataKey: string }
    expect(await ask('decDataKey', cipher)).toEqual(success('61'.repeat(64)))
    expect(await ask('encDataKey', 'a'.repeat(64))).not.toEqual(former)
  })

  it('refuses keys of another super key, unknown methods and text that is not hexadecimal', async () => {
    await start({ keys: new SuperKeys('standard', 'another') })
    expect(await ask('decDataKey', vectors.cases[0]!.cipherDataKey)).toEqual(refused)
    expect(await ask('decDataKey', 'not hexadecimal')).toEqual(refused)
    expect(await ask('getKeys')).toMatchObject({ error: 1, info: 'unknown method "getKeys"' })
  })

  it('refuses other addresses than the allowed ones, and logs both', async () => {
    await start({ allowed: ['192.0.2.1'] })
    expect(await ask('encDataKey', 'secret')).toMatchObject({ dataKey: '', error: 1 })
    await manager?.stop()
    const refusals = log
    await start({ allowed: ['192.0.2.1', '127.0.0.1'] })
    expect(await ask('encDataKey', 'secret')).toMatchObject({ error: 0 })
    const entries = [...refusals, ...log].map((line): unknown => JSON.parse(line))
    expect(entries).toMatchObject([
      {
        client: '127.0.0.1',
        method: 'encDataKey',
        result: expect.stringMatching(/not in the list/),
      },
      { client: '127.0.0.1', method: 'encDataKey', result: 'success' },
    ])
    expect(log.join('')).not.toContain('secret')
  })

  it('returns no key when the request cannot be logged', async () => {
    await start({
      audit: () => {
        readFileSync('/nowhere/key-manager.log')
      },
    })
    expect(await ask('encDataKey', 'secret')).toMatchObject({
      dataKey: '',
      info: expect.stringMatching(/audit log.*ENOENT/),
    })
  })

  it.each([
    ['no JSON', 'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\n\r\n{[}', '200'],
    [
      'a body that is too long',
      `POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 70000\r\n\r\n${'a'.repeat(70_000)}`,
      '413',
    ],
    ['parameters without a text', post('{"method":"decDataKey","params":[{"toString":1}]}'), '200'],
    ['GET', 'GET / HTTP/1.1\r\nHost: a\r\n\r\n', '405'],
    ['no HTTP', 'hello\r\n\r\n', '400'],
  ])('survives %s', async (_, request, status) => {
    await start()
    const socket = connect(manager!.port, '127.0.0.1')
    socket.write(request)
    const [answer] = (await once(socket, 'data')) as [Buffer]
    socket.destroy()
    expect(answer.toString()).toContain(`HTTP/1.1 ${status}`)
    expect(await ask('encDataKey', 'secret')).toMatchObject({ error: 0 })
  })
})
