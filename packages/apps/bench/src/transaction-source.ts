import { bytesToBigInt, to0x } from '@bcos-ts/common'
import type { Account } from '@bcos-ts/sdk'
import type { BenchCall } from './workload-types.ts'

/** A signed transaction. */
export interface SignedCall {
  /** `0x` and the encoded transaction, for JSON-RPC. */
  readonly text: string
  /** `0x` and the hash. */
  readonly hash: string
}

export interface TransactionSourceInit {
  readonly accounts: readonly Account[]
  readonly chainId: bigint
  readonly groupId: number
  /** 16 bytes that distinguish the nonces of different runs. */
  readonly nonceSeed: Uint8Array
  readonly height: () => number
}

const BLOCK_LIMIT_AHEAD = 500
const GAS = 300_000_000n
const NOTHING = new Uint8Array(0)
const COUNTER_BITS = 64n

/** Signs each call once, with a unique nonce. */
export class TransactionSource {
  /** The addresses of all accounts that have signed. */
  readonly senders: Set<string> = new Set()
  readonly #init: TransactionSourceInit
  readonly #nonceBase: bigint
  #signed = 0

  constructor(init: TransactionSourceInit) {
    this.#init = init
    this.#nonceBase = bytesToBigInt(init.nonceSeed) << COUNTER_BITS
  }

  sign({ to, data, account: own }: BenchCall): SignedCall {
    const { accounts, chainId, groupId, height } = this.#init
    const account = own ?? accounts[this.#signed % accounts.length]
    if (account === undefined) throw new RangeError('a bench has an account')
    const nonce = this.#nonceBase + BigInt(this.#signed)
    this.#signed += 1
    this.senders.add(account.address)
    const { raw, hash } = account.sign({
      nonce,
      gasPrice: GAS,
      gas: GAS,
      blockLimit: BigInt(height() + BLOCK_LIMIT_AHEAD),
      to,
      value: 0n,
      data,
      chainId,
      groupId: BigInt(groupId),
      extraData: NOTHING,
    })
    return { text: to0x(raw), hash: to0x(hash) }
  }
}
