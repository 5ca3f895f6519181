/**
 * Decodes what a function has returned, in a call or in a committed transaction.
 * @module
 */
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { type AbiItem, signatureOf } from '@bcos-ts/protocol/abi'
import {
  type Abi,
  type LooseAbi,
  type FunctionResult,
  type FunctionResults,
  namedResult,
  readOutput,
} from '@bcos-ts/protocol/internal/abi'
import { SdkError } from '../errors.ts'
import type { TransactionReceipt } from '../receipt.ts'
import type { ContractEvent } from './event-types.ts'
import type { UndecodedLogError } from './undecoded-log.ts'

/** Result of a transaction to a contract. If its output does not fit the ABI, reading `result` or `values` throws `SDK_UNDECODED_RESULT`. */
export interface ContractResult<
  TAbi extends LooseAbi = Abi,
  TName extends string = string,
  TArgs = unknown,
> {
  readonly receipt: TransactionReceipt
  /** What the function has returned, in the form of `read`. */
  readonly result: FunctionResult<TAbi, TName, TArgs>
  /** What the function has returned, in the form of `call`: a list, in which structs are lists too. */
  readonly values: FunctionResults<TAbi, TName, TArgs>
  /**
   * Events of this ABI. Those of other contracts have `emitter`, and are left out if this ABI could assign their values to the wrong
   * parameters. Decode them from `receipt.logs` with `decodeEvents` of their own contract.
   */
  readonly events: readonly ContractEvent<TAbi>[]
  /** An error for each log of this contract that is missing in `events`. They are not thrown, because the transaction is committed. */
  readonly undecoded: readonly UndecodedLogError[]
}

export type Results = Pick<ContractResult, 'result' | 'values'>

/** The transaction has succeeded, but the ABI does not describe its output. */
class UndecodedResultError extends SdkError<'SDK_UNDECODED_RESULT', { readonly hash: string }> {
  constructor(hash: string, cause: unknown) {
    super(
      'SDK_UNDECODED_RESULT',
      `transaction ${hash} is committed, so do not send it again, but ${messageOf(cause)}`,
      { details: { hash }, cause },
    )
  }
}

/** Decodes the output of a function. Throws `PROTOCOL_INVALID_ABI`. */
export function resultsOf(forms: readonly AbiItem[], output: Uint8Array, to: Address): Results {
  try {
    const { item, values } = readOutput(forms, output)
    return { result: namedResult(item.outputs ?? [], values), values }
  } catch (error) {
    if (!isBcosError(error, 'PROTOCOL_INVALID_ABI')) throw error
    const doubt = `is the contract of this ABI at 0x${to}?`
    error.message = `the result of ${signatureOf(forms[0]!)}: ${error.message}; ${doubt}`
    throw error
  }
}

/** Adds the results of a committed transaction. It never throws, because an error of `send` would invite a second transaction. */
export function withResults(
  outcome: Omit<ContractResult, keyof Results>,
  decode: () => Results,
): ContractResult {
  try {
    return { ...outcome, ...decode() }
  } catch (error) {
    const get = (): never => {
      throw new UndecodedResultError(outcome.receipt.transactionHash, error)
    }
    // The throwing getters are not enumerable, so the rest of the result can still be copied and printed.
    const refusing = { get, enumerable: false }
    return Object.defineProperties(
      { ...outcome, result: undefined, values: [] },
      { result: refusing, values: refusing },
    )
  }
}
