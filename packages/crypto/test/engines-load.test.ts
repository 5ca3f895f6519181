/** Other tests fall back to portable code where an engine is missing, so they would pass without it. */
import { expect, it } from 'vitest'
import { nativeEcdsa } from '../src/node/native-ecdsa.ts'
import { wasmEcdsa, wasmKeccak256, wasmSm2, wasmSm3 } from '../src/wasm/index.ts'
import { wasmSm4CbcDecryption, wasmSm4Gcm } from '../src/wasm/sm4-gcm.ts'
import { WITHOUT_ADX } from './processor.ts'

it.each(
  Object.entries({ wasmEcdsa, wasmKeccak256, wasmSm2, wasmSm3, wasmSm4CbcDecryption, wasmSm4Gcm }),
)('%s loads', (_, load) => {
  expect(load()).toBeDefined()
})

it.skipIf(WITHOUT_ADX)(
  `libsecp256k1 loads${WITHOUT_ADX}`,
  { tags: ['system', 'processor'] },
  () => {
    expect(nativeEcdsa()).toBeDefined()
  },
)
