// @module-tag system
import { fromHex, toHex } from '@bcos-ts/common'
import { type CryptoSuite, type KeyPair, nodeKeysOf } from '@bcos-ts/crypto'
import { ecKeyPair, privateKeyToPem } from '@bcos-ts/crypto/internal/key-file'
import { openPkcs11Signer, type Pkcs11Signer } from '@bcos-ts/crypto/pkcs11'
import {
  createSoftToken,
  SOFTHSM,
  SOFTHSM_HINT,
  type SoftToken,
} from '@bcos-ts/fixtures/crypto/soft-token'
import { Cluster, suites } from '@bcos-ts/fixtures/node/cluster'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

const BLOCKS = 8
const HELLO_WORLD = '0000000000000000000000000000000000005001'

/** Gives the first node of a cluster the keys of the token, and new ones to the others. */
function sharedSuite(suite: CryptoSuite, keys: KeyPair): CryptoSuite {
  const free = [keys]
  return { ...suite, keyPair: (secretKey) => free.pop() ?? suite.keyPair(secretKey) }
}

describe.skipIf(SOFTHSM === undefined)(`a node with its key in a token${SOFTHSM_HINT}`, () => {
  let token: SoftToken
  let signer: Pkcs11Signer

  beforeAll(async () => {
    token = createSoftToken()
    token.addKey('node0', privateKeyToPem(ecKeyPair('secp256k1', fromHex('88'.repeat(32)))))
    signer = await openPkcs11Signer({ ...token, key: 'node0' })
  })
  afterAll(async () => {
    await signer.close()
    token.dispose()
  })

  it('leads and votes in a group with others', async () => {
    const { suite, keys } = nodeKeysOf(signer, suites.standard)
    const size = 4
    const cluster = new Cluster({
      size,
      groups: { 1: [0, 1, 2, 3] },
      suite: sharedSuite(suite, keys),
    })
    try {
      await cluster.start()
      const [first] = cluster.nodes
      expect(first?.nodeId).toBe(toHex(signer.publicKey))
      const leaders = new Set<string | undefined>()
      const voters = new Set<string | undefined>()
      for (let height = 1; height <= BLOCKS; height++) {
        first?.submit(1, HELLO_WORLD, new Uint8Array(4))
        await cluster.allReach(1, height)
        const block = first?.blockAt(1, height)
        const sealers = block?.header.sealerList ?? []
        leaders.add(sealers[Number(block?.header.sealer)])
        for (const { index } of block?.signatures ?? []) voters.add(sealers[index])
      }
      expect([...leaders]).toContain(first?.nodeId)
      expect([...voters]).toContain(first?.nodeId)
    } finally {
      await cluster.stop()
    }
  })

  it('has no secret key to lose', () => {
    const { keys } = nodeKeysOf(signer, suites.standard)
    expect(() => keys.secretKey).toThrow('not in this process')
  })
})
