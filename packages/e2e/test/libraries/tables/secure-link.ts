import { issueChainCa, issueLeaf } from '@bcos-ts/crypto/certificate'
import { ecKeyPair } from '@bcos-ts/crypto/internal/key-file'
import {
  decodeSession,
  encodeSession,
  type LinkSession,
  NationalLink,
  SessionCache,
  type SuiteName,
  TLCP,
} from '@bcos-ts/secure-link/internal/national'
import type { RandomBytes, Row, Table } from '../table.ts'

const fixed = {
  random: { bytes: (length: number) => new Uint8Array(length).fill(1) },
  clock: { nowMs: () => 0 },
}
const keys = ecKeyPair('sm2', new Uint8Array(32).fill(2))
const validity = { ...fixed, fromMs: 0 }
const authority = issueChainCa('chain', ecKeyPair('sm2', new Uint8Array(32).fill(3)), validity)
const credentials = {
  trust: [authority.certificate],
  certificates: (['node', 'ennode'] as const).map((role) =>
    issueLeaf({ name: 'one', role }, keys, authority, validity),
  ),
  signing: keys,
  encryption: keys,
}

/** Both sides have the same keys each time, because their random bytes are fixed. */
function openLink(suite: SuiteName) {
  const init = {
    ...fixed,
    credentials,
    profile: TLCP,
    suites: [suite],
    clientCertificate: 'none' as const,
  }
  const [client, server] = [
    new NationalLink({ ...init, role: 'client' }),
    new NationalLink({ ...init, role: 'server' }),
  ]
  let bytes = client.start()
  while (bytes.length > 0) bytes = client.receive(server.receive(bytes).send).send
  return { client, server }
}

const rowsOfSuite = (suite: SuiteName): Row[] => [
  {
    name: `NationalLink writes with ${suite}`,
    bytes: (random) => [random(1, 99)],
    call: (data) => openLink(suite).client.write(data),
    runs: 1,
  },
  {
    name: `NationalLink receives with ${suite}`,
    bytes: (random) => [openLink(suite).client.write(random(1, 99))],
    call: (bytes) => openLink(suite).server.receive(bytes),
    runs: 1,
  },
]

const sessionParts = (random: RandomBytes) => [random(32), random(48), random(1, 300)] as const
const sessionOf = (id: Uint8Array, master: Uint8Array, der: Uint8Array): LinkSession => ({
  version: 1,
  suite: 2,
  id,
  master,
  certificates: [der],
})

export const table: Table = {
  rows: [
    ...rowsOfSuite('ECC_SM4_CBC_SM3'),
    ...rowsOfSuite('ECC_SM4_GCM_SM3'),
    {
      name: 'encodeSession',
      bytes: sessionParts,
      call: (id, master, der) => encodeSession(sessionOf(id, master, der)),
    },
    {
      name: 'decodeSession',
      bytes: (random) => [encodeSession(sessionOf(...sessionParts(random)))],
      call: decodeSession,
    },
    {
      name: 'SessionCache',
      bytes: sessionParts,
      call(id, master, der) {
        const cache = new SessionCache(fixed)
        cache.set('one', sessionOf(id, master, der))
        return () => cache.get('one')
      },
    },
  ],
  withoutRow: {},
}
