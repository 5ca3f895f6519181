/**
 * Paillier 0x5003, GroupSig 0x5004 and RingSig 0x5005 (protocol/privacy): pure functions without access rules.
 * @module
 */
import { ResultCode } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import { builtIn } from '../framework/built-in-function.ts'
import { CodeWord, type NativeContract } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import type { NativePrivacy } from '../native-privacy.ts'

/**
 * The results of a signature check, as integers. The C++ node declares the result as `bool`, but Solidity before 0.8 and clients then read
 * an error code as `true`, and would accept an unreadable signature. The output bytes are the same for both types.
 */
const VERDICT = { valid: 1, invalid: 0 } as const

const COMMON = { memory: 'calldata', unknown: ResultCode.unknownFunction } as const

/** The contracts Paillier, GroupSig and RingSig. They charge only for an answer of the cryptography, not for an error code. */
export function privacyContracts(privacy: NativePrivacy): readonly NativeContract[] {
  return [paillier(privacy), groupSignature(privacy), ringSignature(privacy)]
}

function paillier(privacy: NativePrivacy): NativeContract {
  return {
    ...COMMON,
    name: 'Paillier',
    address: NativeNumber.paillier,
    summary: 'Adds encrypted numbers.',
    functions: [
      builtIn('paillierAdd(string cipher1, string cipher2) view returns (string)', {
        run({ gas }, first, second) {
          const sum = privacy.addPaillier(first, second)
          if (sum === undefined) return new CodeWord(ResultCode.invalidCiphers)
          gas.charge('PaillierAdd')
          return sum
        },
      }),
    ],
  }
}

function groupSignature(privacy: NativePrivacy): NativeContract {
  return {
    ...COMMON,
    name: 'GroupSig',
    address: NativeNumber.groupSignature,
    summary:
      'Verifies group signatures: 1 is valid, 0 is invalid, a negative number is an error code.',
    functions: [
      builtIn(
        'groupSigVerify(string signature, string message, string gpkInfo, string paramInfo) view returns (int256)',
        {
          run({ gas, mayWork }, ...[signature, message, groupKey, parameters]) {
            const claim = { signature, message, groupKey, parameters }
            const isValid = privacy.verifyGroupSignature(claim, mayWork)
            if (isValid === 'failed') refuse()
            if (isValid === undefined) return new CodeWord(ResultCode.groupSignatureFailed)
            gas.charge('GroupSigVerify')
            return isValid ? VERDICT.valid : VERDICT.invalid
          },
        },
      ),
    ],
  }
}

function ringSignature(privacy: NativePrivacy): NativeContract {
  return {
    ...COMMON,
    name: 'RingSig',
    address: NativeNumber.ringSignature,
    summary:
      'Verifies ring signatures: 1 is valid, 0 is invalid, a negative number is an error code.',
    functions: [
      builtIn(
        'ringSigVerify(string signature, string message, string paramInfo) view returns (int256)',
        {
          run({ gas, mayWork }, ...[signature, message, parameters]) {
            const claim = { signature, message, parameters }
            const isValid = privacy.verifyRingSignature(claim, mayWork)
            if (isValid === 'failed') refuse()
            if (isValid === undefined) return new CodeWord(ResultCode.ringSignatureFailed)
            gas.charge('RingSigVerify')
            return isValid ? VERDICT.valid : VERDICT.invalid
          },
        },
      ),
    ],
  }
}
