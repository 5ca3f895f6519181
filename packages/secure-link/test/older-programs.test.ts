/** Programs in the style of earlier releases. The type check is part of each test. */
import { utf8 } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { readTlcpCredentials } from '../src/national/credentials.ts'
import { NationalLink } from '../src/national/link.ts'
import { portableEngine } from '../src/national/portable-engine.ts'
import { TLCP } from '../src/national/profile.ts'
import { readRecordedLinks } from './tlcp-vectors.ts'

/** An engine without `hash` and `gcm`. */
class OlderEngine {
  readonly used = new Set<string>()

  hmac(key: Uint8Array, ...parts: readonly Uint8Array[]): Uint8Array {
    this.used.add('hmac')
    return portableEngine.hmac(key, ...parts)
  }

  encryptCbc(key: Uint8Array, iv: Uint8Array, plain: Uint8Array): Uint8Array {
    this.used.add('encryptCbc')
    return portableEngine.encryptCbc(key, iv, plain)
  }

  decryptCbc(key: Uint8Array, iv: Uint8Array, cipherText: Uint8Array): Uint8Array {
    this.used.add('decryptCbc')
    return portableEngine.decryptCbc(key, iv, cipherText)
  }
}

const recorded = readRecordedLinks()

it.each(TLCP.suites)('gives a link an engine without `hash` and `gcm`: %s', (suite) => {
  const engine = new OlderEngine()
  const shared = { profile: TLCP, suites: [suite], clock: { nowMs: () => recorded.atMs } }
  const client = new NationalLink({
    ...shared,
    role: 'client',
    credentials: readTlcpCredentials(recorded.client),
    engine,
  })
  const server = new NationalLink({
    ...shared,
    role: 'server',
    credentials: readTlcpCredentials(recorded.server),
  })
  let bytes = client.start()
  for (let turn = 0; bytes.length > 0; turn++) {
    bytes = (turn % 2 === 0 ? server : client).receive(bytes).send
  }
  expect(server.receive(client.write(utf8('hello'))).data).toEqual([utf8('hello')])
  expect([...engine.used].toSorted()).toEqual(
    suite.includes('GCM') ? ['hmac'] : ['decryptCbc', 'encryptCbc', 'hmac'],
  )
})
