import { expect, it } from 'vitest'
import { nodeSm2, nodeSm4Gcm } from '../src/node/index.ts'
import { encryptSm2 } from '../src/sm2-encryption.ts'
import { hmacSm3 } from '../src/sm3.ts'
import { portableSm4Gcm } from '../src/sm4-gcm.ts'
import { portableSm4Cbc, portableSm4Ctr, portableSm4Ecb } from '../src/sm4.ts'
import { keysOf } from './fixed-keys.ts'

it('gives cipher texts of the type that the Blob of a browser takes', () => {
  const block = new Uint8Array(16)
  const { publicKey } = keysOf(2)
  const parts: Uint8Array<ArrayBuffer>[] = [
    encryptSm2(block, publicKey),
    nodeSm2().encrypt(block, publicKey),
    portableSm4Cbc.encrypt(block, block, block),
    portableSm4Ctr.encrypt(block, block, block),
    portableSm4Ecb.encrypt(block, block),
    portableSm4Gcm.withKey(block).seal(block.subarray(4), block, block),
    nodeSm4Gcm().withKey(block).seal(block.subarray(4), block, block),
  ]
  for (const part of parts) expect(part.buffer).toBeInstanceOf(ArrayBuffer)
})

it('gives results beside which a list takes any other bytes', () => {
  const block: Uint8Array = new Uint8Array(16)
  const parts = [portableSm4Ecb.encrypt(block, block)]
  const codes = [hmacSm3(block, block)]
  expect([parts.push(block), codes.push(block)]).toEqual([2, 2])
})
