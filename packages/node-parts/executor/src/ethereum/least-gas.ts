/**
 * The gas that a transaction costs before any code runs, under the rules of Ethereum's Osaka fork.
 * @module
 */
import { bytesArgument } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import type { EthereumFields } from '@bcos-ts/protocol/ethereum'
import { nonzeroBytes } from '../nonzero-bytes.ts'

const TRANSACTION = 21_000
const CREATION = 32_000
const INIT_CODE_WORD = 2
/** Gas per token of call data. A zero byte is one token, and every other byte is four (EIP-7623). */
const TOKEN = 4
const FLOOR_TOKEN = 10
const LISTED_ACCOUNT = 2400
const LISTED_SLOT = 1900
const AUTHORIZATION = 25_000

interface Priced {
  readonly data: Uint8Array
  readonly to: Address | undefined
  readonly ethereum?: Pick<EthereumFields, 'accessList' | 'authorizations'> | undefined
}

/** The base gas of a transaction. `intrinsic` is charged before any code runs, and `floor` is the minimum used, even after refunds. */
export function baseGas({ data, to, ethereum }: Priced): { intrinsic: number; floor: number } {
  const tokens = data.length + 3 * nonzeroBytes(data)
  let intrinsic = TRANSACTION + TOKEN * tokens
  if (to === undefined) intrinsic += CREATION + INIT_CODE_WORD * Math.ceil(data.length / 32)
  if (ethereum !== undefined) {
    for (const { slots } of ethereum.accessList) {
      intrinsic += LISTED_ACCOUNT + LISTED_SLOT * slots.length
    }
    intrinsic += AUTHORIZATION * ethereum.authorizations.length
  }
  return { intrinsic, floor: TRANSACTION + FLOOR_TOKEN * tokens }
}

/** The lowest gas limit with which a transaction is valid in a group with the extension `ethereum`. */
export function leastGas({ data, to, ethereum }: Priced): bigint {
  const { intrinsic, floor } = baseGas({ data: bytesArgument(data, 'data'), to, ethereum })
  return BigInt(Math.max(intrinsic, floor))
}
