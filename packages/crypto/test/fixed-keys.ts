import type { RandomSource } from '@bcos-ts/common'
import { ecKeyPair } from '../src/key-file/ec-key.ts'
import type { EcKeyPair } from '../src/key-file/index.ts'

/** A source whose bytes all have one value, as in `vectors/sm-messages.json`. */
export const repeating = (byte: number): RandomSource => ({
  bytes: (length) => new Uint8Array(length).fill(byte),
})

export const keysOf = (byte: number): EcKeyPair => ecKeyPair('sm2', repeating(byte).bytes(32))
