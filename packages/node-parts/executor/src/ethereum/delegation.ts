/**
 * Delegations, by which an account runs the code of another account (EIP-7702).
 * @module
 */
import { bigIntToBytes, concatBytes, EMPTY_BYTES, fromHex, toHex } from '@bcos-ts/common/internal'
import {
  type Address,
  type CryptoSuite,
  encodeBytes,
  encodeInteger,
  encodeList,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { type Authorization, delegateIn, delegationCode } from '@bcos-ts/protocol/internal/ethereum'
import type { Extension, World } from '../world.ts'
import type { TransactionState } from './transaction-state.ts'

/** No transaction or creation may have this nonce (EIP-2681). */
export const NONCE_MAX: bigint = 2n ** 64n - 1n

const MAGIC = Uint8Array.of(5)
const EXISTING_ACCOUNT_REFUND = 12_500

/** Applies an EIP-7702 authorization. Skips it when it is invalid, or when its account is frozen or may not write. */
export function authorize(
  authorization: Authorization,
  state: TransactionState,
  { world, extension }: { readonly world: World; readonly extension: Extension },
): void {
  const { chainId, address, nonce } = authorization
  if ((chainId !== 0n && chainId !== extension.chainId) || nonce >= NONCE_MAX) return
  world.deadline?.check()
  world.work?.countAuthorization()
  const authority = signerOf(authorization, world.suite)
  if (authority === undefined) return
  state.warmAccount(authority)
  if (isContract(state.code(authority).bytes) || state.nonce(authority) !== nonce) return
  if (world.accounts.isFrozen(authority) || world.native.isBarred(authority)) return
  if (!state.isEmpty(authority)) state.refund += EXISTING_ACCOUNT_REFUND
  state.setCode(authority, address === ZERO_ADDRESS ? EMPTY_BYTES : delegationCode(address))
  state.raiseNonce(authority)
}

/** Whether code is a real contract, and not empty or a delegation. An account with such code cannot send transactions (EIP-3607). */
export function isContract(code: Uint8Array): boolean {
  return code.length > 0 && delegateIn(code) === undefined
}

function signerOf(authorization: Authorization, suite: CryptoSuite): Address | undefined {
  const { chainId, address, nonce, yParity, r, s } = authorization
  if (yParity > 1) return undefined
  const signature = concatBytes(bigIntToBytes(r, 32), bigIntToBytes(s, 32), Uint8Array.of(yParity))
  if (!suite.isWellFormed(signature)) return undefined
  const items = [encodeInteger(chainId), encodeBytes(fromHex(address)), encodeInteger(nonce)]
  const key = suite.recover(signature, suite.hash(concatBytes(MAGIC, encodeList(items))))
  return key && toHex(suite.address(key))
}
