import type { CbcEngine } from '../cbc.ts'
import type { EcbEngine } from '../ecb.ts'
import type { HashFunction } from '../hash.ts'
import { portableSm2Multiplier, type Sm2Multiplier } from '../sm2-encryption.ts'
import { portableSm2, type Sm2Engine } from '../sm2.ts'
import { sm3 } from '../sm3.ts'
import { portableSm4Cbc, portableSm4Ecb } from '../sm4.ts'

/** The algorithms of signed and enveloped messages. On servers, pass `nodePkcs7Engines()` of `./node`. */
export interface Pkcs7Engines {
  readonly sm2: Sm2Engine
  readonly multiplier: Sm2Multiplier
  readonly sm3: HashFunction
  readonly sm4Cbc: CbcEngine
  readonly sm4Ecb: EcbEngine
}

export const portablePkcs7Engines: Pkcs7Engines = {
  sm2: portableSm2,
  multiplier: portableSm2Multiplier,
  sm3,
  sm4Cbc: portableSm4Cbc,
  sm4Ecb: portableSm4Ecb,
}
