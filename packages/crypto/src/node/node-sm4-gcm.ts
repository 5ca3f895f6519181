import { equalBytes } from '@bcos-ts/common'
import type { WithBytes } from '../bytes.ts'
import { type GcmEngine, portableSm4Gcm } from '../sm4-gcm.ts'
import { wasmSm4Gcm } from '../wasm/sm4-gcm.ts'

/** Whether an engine gives the same result as portable code, for a message of more than one group of blocks. */
function worksWell(engine: GcmEngine): boolean {
  const message = new Uint8Array(700).map((_, i) => i)
  const [key, nonce] = [message.subarray(0, 16), message.subarray(0, 12)]
  const sealed = portableSm4Gcm.withKey(key).seal(nonce, message, nonce)
  return equalBytes(engine.withKey(key).seal(nonce, message, nonce), sealed)
}

/** SM4-GCM in WebAssembly, or in portable code. No version of Node.js up to 24 has it in its OpenSSL. */
export function nodeSm4Gcm(): WithBytes<GcmEngine> {
  const engine = wasmSm4Gcm()
  return engine !== undefined && worksWell(engine) ? engine : portableSm4Gcm
}
