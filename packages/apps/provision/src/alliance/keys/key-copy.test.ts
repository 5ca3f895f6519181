import { toHex } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { generateNodeKey } from '@bcos-ts/crypto/key-file'
import { expect, it } from 'vitest'
import { decryptNodeKey, encryptNodeKey } from './key-copy.ts'

it.each(['secp256k1', 'sm2'] as const)(
  'only the root key opens the copy of a node key on %s',
  (curve) => {
    const [root, node] = [generateNodeKey(curve), generateNodeKey(curve)]
    const copy = encryptNodeKey(node, root.publicKey)
    expect(copy).not.toContain(toHex(node.secretKey))
    expect(decryptNodeKey(copy, root)?.secretKey).toEqual(node.secretKey)
    expect(decryptNodeKey(copy, generateNodeKey(curve))).toBeUndefined()
    expect(decryptNodeKey(copy.slice(2), root)).toBeUndefined()
  },
)

it('opens a copy that an earlier release has masked with HKDF', () => {
  const copy =
    '2d3c485fbaac7adbb25a0a8458d09ec114ea6da06585891be43a26a21b3a8ce824109e4404629e6e85dfd654e80b0a4621b8331e6bf91c0a112f18fff0dc44144d4b6cd1361032ca9bd2aeb9d900aa4d45d9ead80ac9423374c451a7254d07662a3eada2d0fe208b6d257ceb0f064284662e857f57b66b54c198bd310ded36d0fdc7fca49147e73e4ba02f5b7fa85717dedb5f8ca67af8ddcce2f70a84bef44a'
  const root = { ...standardSuite.keyPair(new Uint8Array(32).fill(1)), curve: 'secp256k1' } as const
  expect(decryptNodeKey(copy, root)?.secretKey).toEqual(new Uint8Array(32).fill(2))
})
