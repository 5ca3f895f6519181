/**
 * Parameters and examples that commands of several themes have.
 * @module
 */
import { message, type Output } from '../output.ts'
import type { Parameter } from '../parameter.ts'

export const ACCOUNT: Parameter = {
  name: 'account',
  kind: 'address',
  help: 'address of the account; in an alliance also MEMBER or MEMBER/LABEL',
}

export const CONTRACT_ADDRESS: Parameter = {
  name: 'contractAddress',
  kind: 'contractAddress',
  help: 'address of the contract',
}

/** The result of a command whose warning the user has not accepted. */
export const UNCHANGED: Output = message('Nothing was changed.', { isChanged: false })

export const ACCOUNT_EXAMPLE = '0x61d88abf7ce4a7f8479cff9cc1422bef2dac9b9a'
export const NODE_ID_EXAMPLE: string = 'c1f0'.repeat(32)
