/**
 * Formats results of native contracts.
 * @module
 */
import { ResultCode } from '@bcos-ts/protocol/internal'
import { SystemContractError } from '@bcos-ts/sdk/internal'
import { ContractRefusalError } from './errors.ts'
import { type Json, json, type Output } from './output.ts'

interface Result {
  readonly code: number
  readonly message: string
  readonly advice?: string | undefined
  readonly receipt?: { readonly transactionHash: string } | undefined
}

const MORE_VOTES = 'the vote counts; more votes are needed'
const UNDECIDED: ReadonlyMap<number, string> = new Map([
  [ResultCode.voteCounted, MORE_VOTES],
  [ResultCode.voteRepeated, 'this member has voted for it already; more votes are needed'],
])

/**
 * The result of a transaction to a native contract, in the form of 2.x, with the fields of `more`. Throws
 * `CONSOLE_CONTRACT_REFUSED` for an error code. A vote that needs more votes is no error.
 */
export function resultOutput(
  command: string,
  result: Result,
  more: Readonly<Record<string, Json>> = {},
): Output {
  const undecided = UNDECIDED.get(result.code)
  const { code, message, receipt } =
    undecided === undefined ? accepted(command, result) : { ...result, code: 0, message: undecided }
  return json({
    code,
    msg: message,
    ...(receipt && { transactionHash: receipt.transactionHash }),
    ...more,
    ...(undecided !== undefined && { isDecided: false }),
  })
}

/** The result. Throws `CONSOLE_CONTRACT_REFUSED` for an error code. */
export function accepted<T extends Result>(command: string, result: T): T {
  if (result.code >= 0) return result
  throw new ContractRefusalError(command, result, result.receipt?.transactionHash ?? null)
}

/** Runs a command. Throws `CONSOLE_CONTRACT_REFUSED` if a system contract refuses it. */
export async function withRefusalOf(command: string, run: () => Promise<Output>): Promise<Output> {
  try {
    return await run()
  } catch (error) {
    if (!(error instanceof SystemContractError)) throw error
    const { nativeCode: code, reason: message } = error.details
    throw new ContractRefusalError(
      command,
      { code, message, advice: error.advice },
      error.receipt?.transactionHash ?? null,
    )
  }
}

/** Whether a vote accepted the proposal or more votes are needed (protocol/system-contracts §9). */
export function voteOutput(command: string, result: Result): Output {
  const isDecided = result.code !== 0
  return resultOutput(command, isDecided ? result : { ...result, message: MORE_VOTES }, {
    isDecided,
  })
}
