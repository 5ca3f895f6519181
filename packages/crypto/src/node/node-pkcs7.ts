import { type Pkcs7Engines, portablePkcs7Engines } from '../pkcs7/engines.ts'
import { nodeSm2 } from './node-sm2.ts'
import { nodeSm3 } from './node-suites.ts'
import { opensslSm4Cbc, opensslSm4Ecb } from './openssl-ciphers.ts'
import { opensslSm2Multiplier } from './openssl-sm2-multiplier.ts'

/** The fastest engines for signed and enveloped messages. Keep the result, because making it tests them. */
export function nodePkcs7Engines(): Pkcs7Engines {
  return {
    sm2: nodeSm2(),
    multiplier: opensslSm2Multiplier() ?? portablePkcs7Engines.multiplier,
    sm3: nodeSm3().hash,
    sm4Cbc: opensslSm4Cbc() ?? portablePkcs7Engines.sm4Cbc,
    sm4Ecb: opensslSm4Ecb() ?? portablePkcs7Engines.sm4Ecb,
  }
}
