/**
 * System contracts refuse a write with a negative code in a successful receipt. The SDK throws such a refusal.
 * @module
 */
import { ResultCode, resultCodeMessage } from '@bcos-ts/protocol/internal'
import { SdkError, TableError } from '../errors.ts'
import type { TransactionReceipt } from '../receipt.ts'
import { type NativeCall, NativeContract, type NativeResult } from './native-contract.ts'
import { adviceOnRefusal } from './refusal-advice.ts'

/** The result codes of a vote that needs further votes. They are no refusals. */
const OPEN_VOTES: ReadonlySet<number> = new Set([ResultCode.voteCounted, ResultCode.voteRepeated])

interface Refusal extends Pick<NativeResult, 'code' | 'message'> {
  readonly receipt?: TransactionReceipt | undefined
  readonly advice?: string | undefined
}

/** A system contract has refused a write, or would refuse it. Nothing has changed. */
export class SystemContractError extends SdkError<
  'SDK_SYSTEM_CONTRACT_ERROR',
  { readonly name: string; readonly nativeCode: number; readonly reason: string }
> {
  /** The receipt of the refused transaction; `undefined` if the client has sent none. */
  readonly receipt: TransactionReceipt | undefined
  /** Who may make the refused write, or what else the user can do. The error's message ends with this advice. */
  readonly advice: string | undefined

  constructor(name: string, { code, message, receipt, advice }: Refusal) {
    const end = advice === undefined ? '' : `: ${advice}`
    super('SDK_SYSTEM_CONTRACT_ERROR', `${name} is refused: ${message} (${code})${end}`, {
      details: { name, nativeCode: code, reason: message },
    })
    this.receipt = receipt
    this.advice = advice
  }
}

const isRefused = ({ code }: Refusal): boolean => code < 0 && !OPEN_VOTES.has(code)

/** The result of a write to a system contract. Throws `SDK_SYSTEM_CONTRACT_ERROR` if the contract has refused it. */
export function unlessRefused<TResult extends Refusal>(name: string, result: TResult): TResult {
  if (!isRefused(result)) return result
  throw new SystemContractError(name, result)
}

/** A native contract whose writes return a result code. */
export class SystemContract extends NativeContract {
  override async writeAndDecode(call: NativeCall): ReturnType<NativeContract['writeAndDecode']> {
    const [name = ''] = call.signature.split('(')
    const result = await super.writeAndDecode(call)
    if (!isRefused(result)) return result
    const advice = await adviceOnRefusal(this, call, result)
    throw new SystemContractError(name, { ...result, advice })
  }
}

/** The result of a write, with a refusal as its negative code: for callers that go on after a refusal. */
export async function withRefusalAsCode(write: Promise<NativeResult>): Promise<NativeResult> {
  try {
    return await write
  } catch (error) {
    const isRefusal = error instanceof TableError || error instanceof SystemContractError
    if (!isRefusal || error.receipt === undefined) throw error
    const code = error.details.nativeCode
    return { receipt: error.receipt, code, message: resultCodeMessage(code) }
  }
}
