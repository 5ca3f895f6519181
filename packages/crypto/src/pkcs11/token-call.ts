/**
 * The messages between a thread that needs a key, the relay thread, and the process that has loaded the module.
 * @module
 */
import type { PlainError } from '@bcos-ts/common/internal'
import { sharedInteger } from '@bcos-ts/common/threads'

export interface TokenCall {
  readonly address: string
  readonly operation: 'generate' | 'open' | 'sign' | 'derive' | 'close'
  /** The digest to sign, the public key to derive with, or the address of the model for a new key. */
  readonly input: Uint8Array
  /** Blocks that `derive` encrypts with the secret, instead of returning the secret. */
  readonly blocks?: Uint8Array | undefined
  /** The public key that the token had at this address at first. */
  readonly publicKey: Uint8Array | undefined
  /** The value of `BCOS_TS_PIN`. */
  readonly pin: string | undefined
}

export type TokenAnswer = { readonly result: Uint8Array } | { readonly error: PlainError }

export interface RelayRequest {
  readonly call: TokenCall
  readonly module: string
  /** The environment variables of the caller, for the process of the module. A module reads variables of its own. */
  readonly env: Readonly<Record<string, string | undefined>> | undefined
  readonly deadlineMs: number
  /** Whether the caller serves others, and therefore must not wait for a key that has failed. */
  readonly isServing: boolean
  /** Shared memory for the serialised answer: its length in the first four bytes, and the answer after them. */
  readonly mailbox: SharedArrayBuffer
}

/** What all threads of a process know about its relay. */
interface RelayState {
  /** The id of the relay's channel for requests. It is 0 until the relay listens. */
  readonly id: Int32Array
  readonly failingKeys: Int32Array
  readonly failures: Int32Array
  readonly signatures: Int32Array
  readonly signingMs: Int32Array
  /** The ids of the modules' processes, or 0. */
  readonly pids: readonly Int32Array[]
}

const MODULES_MAX = 16
let state: RelayState | undefined

/** The state of the relay in shared memory. Threads that start after the first call share it. */
export function relayState(): RelayState {
  state ??= {
    id: shared('id'),
    failingKeys: shared('failing keys'),
    failures: shared('failures'),
    signatures: shared('signatures'),
    signingMs: shared('signing ms'),
    pids: Array.from({ length: MODULES_MAX }, (_, index) => shared(`pid ${index}`)),
  }
  return state
}

export const openChannel = (id: number): InstanceType<typeof BroadcastChannel> =>
  new BroadcastChannel(`bcos-ts PKCS#11 ${id}`)

const shared = (name: string): Int32Array => sharedInteger(`bcos-ts PKCS#11 relay ${name}`)
