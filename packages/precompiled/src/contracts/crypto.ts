/**
 * Crypto 0x5006 (protocol/system-contracts §13): hashes and signature checks of both suites, on every chain.
 * @module
 */
import { bytesToBigInt, concatBytes, toHex } from '@bcos-ts/common'
import { type Address, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import { builtIn } from '../framework/built-in-function.ts'
import type { NativeContract, NativeFrame } from '../framework/declaration.ts'
import { claimOf, type NativeCrypto, WORK_MS } from '../native-crypto.ts'
import { hasOwnership, retirementIn } from '../ownership.ts'
import { viewAccount } from './account-rows.ts'

/** The error code for an unknown function, as an unsigned 32-bit number. C++ nodes return this form. */
const UNKNOWN_FUNCTION = 4_294_917_195
const PUBLIC_KEY_BYTES = 64

/** Whether the signer's key is retired or frozen, so that its signatures move nothing. This applies only with the extension `ownership`. */
function isVoid(call: NativeFrame, signer: Address): boolean {
  if (!hasOwnership(call.tables)) return false
  const account = viewAccount(call, signer)
  return (account.exists && account.isFrozen) || retirementIn(call.tables, signer) !== undefined
}

export function cryptoContract(crypto: NativeCrypto): NativeContract {
  return {
    name: 'Crypto',
    address: NativeNumber.crypto,
    summary: 'Hashes and checks of either suite, on every chain.',
    memory: 'calldata',
    unknown: UNKNOWN_FUNCTION,
    functions: [
      builtIn('sm3(bytes data) view returns (bytes32)', {
        run: (_call, data) => crypto.sm3(data),
      }),
      builtIn('keccak256Hash(bytes data) view returns (bytes32)', {
        run: (_call, data) => crypto.keccak256(data),
      }),
      builtIn(
        'sm2Verify(bytes32 message, bytes publicKey, bytes32 r, bytes32 s) view returns (bool, address)',
        {
          run(call, ...[message, publicKey, r, s]) {
            call.noteWork?.(WORK_MS.sm2)
            const isGood =
              publicKey.length === PUBLIC_KEY_BYTES &&
              crypto.verifySm2(concatBytes(r, s), message, publicKey)
            const signer = isGood ? toHex(crypto.sm3(publicKey).subarray(12)) : undefined
            return signer === undefined || isVoid(call, signer)
              ? ([false, ZERO_ADDRESS] as const)
              : ([true, signer] as const)
          },
        },
      ),
      builtIn(
        'curve25519VRFVerify(string input, string publicKey, string proof) view returns (bool, uint256)',
        {
          run(call, input, publicKey, proof) {
            call.noteWork?.(WORK_MS.vrf)
            const claim = claimOf({ input, publicKey, proof })
            const random = claim && crypto.verifyVrf(claim)
            if (random === undefined) return [false, 0n] as const
            return [true, bytesToBigInt(random)] as const
          },
        },
      ),
    ],
  }
}
