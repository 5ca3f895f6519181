import { bareHex, bytesToBigInt, to0x } from '@bcos-ts/common/internal'
import { type Address, type CryptoSuite, statusMessage, TransactionStatus } from '@bcos-ts/protocol'
import { type AnyAbi, decodeContractError } from '@bcos-ts/protocol/internal/abi'
import type { FailureReason } from '../errors.ts'

const WORD = 32
const SELECTOR = 4
/** Matches the addresses of native contracts (protocol/native-contracts §1). */
const NATIVE_ADDRESS = /^0{36}[0-9a-f]{4}$/
const INITIALISE =
  'anybody could take this proxy. Give its constructor the encoded call of the initialiser as the last argument'

/**
 * The result code of a native contract: the low 32 bits of the first word of its output, signed (protocol/sdks §12). `null`
 * when there is none.
 */
export function codeOf(output: Uint8Array): number | null {
  if (output.length < WORD) return null
  return Number(BigInt.asIntN(32, bytesToBigInt(output.subarray(0, WORD))))
}

/** The reason of a failure from its output and status. `abi` contains the errors of the contract. */
export function reasonOf(
  { to, status, output }: { to: Address | undefined; status: number; output: Uint8Array },
  suite: CryptoSuite,
  abi: AnyAbi = [],
): FailureReason {
  const contractError = decodeContractError(abi, output, suite)
  if (contractError !== undefined) {
    const advice = contractError.name === 'ERC1967ProxyUninitialized' && { advice: INITIALISE }
    return { reason: contractError.text, nativeCode: null, contractError, output, ...advice }
  }
  const isNative = to !== undefined && NATIVE_ADDRESS.test(bareHex(to))
  const nativeCode = isNative && output.length === WORD ? codeOf(output) : null
  return { reason: `${statusMessage(status)}${unknownError(status, output)}`, nativeCode, output }
}

/** An unknown error is identified by its selector, which can be searched for in the source. */
function unknownError(status: number, output: Uint8Array): string {
  const isError =
    status === TransactionStatus.revertInstruction && output.length % WORD === SELECTOR
  return isError ? `, with the error ${to0x(output.subarray(0, SELECTOR))} of no known ABI` : ''
}
