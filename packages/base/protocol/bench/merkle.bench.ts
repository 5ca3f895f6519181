import { standardSuite } from '@bcos-ts/crypto'
import { compare } from '@bcos-ts/fixtures/common/compare'
import { merkleRoot } from '@bcos-ts/protocol/internal'

const hashes = Array.from({ length: 1000 }, (_, i) => new Uint8Array(32).fill(i))

compare('hash tree over 1000 transactions', (bench) => {
  bench('bcos-ts', () => void merkleRoot(hashes, standardSuite))
  bench('1000 single hashes (yardstick)', () => {
    for (const hash of hashes) standardSuite.hash(hash)
  })
})
