import { toHex, utf8 } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'

/** An account of a development chain. The keys are the same in every such chain and publicly known. */
export interface DevAccount {
  /** The address as 40 hexadecimal digits. */
  readonly address: string
  /** The address with `0x`, as in every answer of the SDK. */
  readonly address0x?: string
  readonly secretKey: Uint8Array
}

/** An account of every development chain with this suite. */
export function devAccountOf(suite: CryptoSuite, index: number): DevAccount {
  const secretKey = suite.hash(utf8(`bcos-ts dev account ${index}`))
  const { publicKey } = suite.keyPair(secretKey)
  const address = toHex(suite.address(publicKey))
  return { address, address0x: `0x${address}`, secretKey }
}
