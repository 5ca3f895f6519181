/**
 * Refuses a contract that counts seconds where blocks count milliseconds (protocol/safe-rules). The SDK of bcos-ts checks
 * that itself, and other SDKs do not. The refusal is local policy, and changes no hash.
 * @module
 */
import { equalBytes } from '@bcos-ts/common/internal'
import { EXTENSION_KEYS, type Transaction } from '@bcos-ts/protocol/internal'
import { isDescription, MILLISECONDS_MARK, timeInCode } from '@bcos-ts/protocol/internal/abi'
import type { BlockStore } from '@bcos-ts/protocol/internal/ports'
import { RpcError } from '../errors.ts'
import { hasExtension as hasEthereum } from '../ethereum/settings.ts'

/** Throws `RPC_TIME_UNIT` for a deployment whose code calculates with the time and has a duration such as `1 days`. */
export function assertTimeUnitsFit({ data, extraData }: Transaction, chain: BlockStore): void {
  if (equalBytes(extraData, MILLISECONDS_MARK) || isDescription(extraData)) return
  if (chain.systemConfig(EXTENSION_KEYS.safe_rules) === undefined || hasEthereum(chain)) return
  const { isCalculated, seconds } = timeInCode(data) ?? {}
  if (isCalculated !== true || seconds === undefined) return
  throw new RpcError(
    'RPC_TIME_UNIT',
    `: its number ${seconds} looks like seconds, but block.timestamp counts milliseconds in this group. ` +
      'Use block.timestamp / 1000. If the contract is correct, deploy it with "bcos-ts console", ' +
      'and add the line "// block.timestamp counts milliseconds" to its file',
  )
}
