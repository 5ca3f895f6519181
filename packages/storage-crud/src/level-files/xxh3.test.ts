import { expect, it } from 'vitest'
import { xxh3 } from './xxh3.ts'

/** From the Python package xxhash, at each length where the algorithm changes. */
it.each([
  [4, 0x48523aa7f46e2746n],
  [8, 0x6dc5c41182af55cdn],
  [9, 0x13195b938f8fef7bn],
  [16, 0xbaca5b3e768625afn],
  [17, 0xdf589fb33f2db953n],
  [32, 0xa1dd865751a39a87n],
  [33, 0x9681b06e5327247en],
  [128, 0xce2f7f41c7a8dcccn],
  [129, 0x3b7f7ff45857bd0cn],
  [144, 0x9d6aa0b425717457n],
  [240, 0x46ee6f9579efa898n],
  [241, 0xbab1975b65d7b816n],
  [1024, 0x4a9f888ff9e2a556n],
  [1025, 0x954cee56fffb22e1n],
  [1088, 0x087449342c6da8e3n],
  [5000, 0xc81b2ac0f9a4458an],
])('hashes %i bytes', (length, hash) => {
  expect(xxh3(Uint8Array.from({ length }, (_, i) => (i * i + 7 * i + length) % 251))).toBe(hash)
})
