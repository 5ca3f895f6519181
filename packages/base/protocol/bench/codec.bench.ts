import { standardSuite } from '@bcos-ts/crypto'
import { compare } from '@bcos-ts/fixtures/common/compare'
import {
  decodeTransaction,
  encodeBytes,
  encodeList,
  merkleRoot,
  signTransaction,
} from '@bcos-ts/protocol/internal'
import { RLP } from '@ethereumjs/rlp'

const keys = standardSuite.keyPair(new Uint8Array(32).fill(7))
const transaction = signTransaction(
  {
    nonce: 2n ** 240n + 1n,
    gasPrice: 1n,
    gas: 300_000_000n,
    blockLimit: 600n,
    to: '11'.repeat(20),
    value: 0n,
    data: new Uint8Array(100).fill(3),
    chainId: 1n,
    groupId: 1n,
    extraData: new Uint8Array(0),
  },
  keys,
  standardSuite,
)
const { raw } = transaction
const fields = RLP.decode(raw)
const items = Array.isArray(fields)
  ? fields.map((field) => (field instanceof Uint8Array ? field : raw))
  : []

compare('decode a transaction of 200 bytes', (bench) => {
  bench('bcos-ts, with both hashes', () => void decodeTransaction(raw, standardSuite))
  bench('@ethereumjs/rlp, no hash (yardstick)', () => void RLP.decode(raw))
})

compare('encode 13 fields', (bench) => {
  bench('bcos-ts', () => void encodeList(items.map(encodeBytes)))
  bench('@ethereumjs/rlp (yardstick)', () => void RLP.encode(items))
})

const hashes = Array.from({ length: 1000 }, (_, i) => new Uint8Array(32).fill(i))

compare('hash tree over 1000 transactions', (bench) => {
  bench('bcos-ts', () => void merkleRoot(hashes, standardSuite))
  bench('1000 single hashes (yardstick)', () => {
    for (const hash of hashes) standardSuite.hash(hash)
  })
})
