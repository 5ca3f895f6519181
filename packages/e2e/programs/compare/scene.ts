/** Where transactions come from: each scene makes one block after the other, and may look at what became of them. */
import type { KeyPair } from '@bcos-ts/crypto'
import type { Address, Receipt } from '@bcos-ts/protocol'

export interface PlannedTransaction {
  /** For people. */
  readonly label: string
  /** `undefined`: a contract is created. */
  readonly to: Address | undefined
  readonly data: Uint8Array
  /** @default the scene's own account */
  readonly signer?: KeyPair
  readonly value?: bigint
  readonly gas?: bigint
}

export interface Scene {
  /** The next block, after what became of the one before; `undefined` at the end. */
  next(last: readonly Receipt[]): readonly PlannedTransaction[] | undefined
}
