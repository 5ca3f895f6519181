/**
 * Refuses a contract that counts seconds where blocks count milliseconds (protocol/safe-rules). The SDK of bcos-ts checks
 * that itself, and other SDKs do not. The refusal is local policy, and changes no hash.
 * @module
 */
import { equalBytes } from '@bcos-ts/common/internal'
import {
  EXTENSION_KEYS,
  SystemTableName,
  type Transaction,
  userTable,
} from '@bcos-ts/protocol/internal'
import {
  admissionNameOf,
  isDescription,
  MILLISECONDS_MARK,
  timeInCode,
} from '@bcos-ts/protocol/internal/abi'
import type { GroupService } from '@bcos-ts/protocol/internal/ports'
import { RpcError } from '../errors.ts'
import { hasExtension as hasEthereum } from '../ethereum/settings.ts'
import type { Call } from '../method.ts'

/** Throws `RPC_TIME_UNIT` for a deployment whose code uses a duration such as `1 days` with the time, unless the group has admitted it. */
export function assertTimeUnitsFit(
  transaction: Transaction,
  group: GroupService,
  { suite, rules }: Call,
): void {
  const { data, extraData } = transaction
  const { chain } = group
  if (equalBytes(extraData, MILLISECONDS_MARK) || isDescription(extraData)) return
  if (chain.systemConfig(EXTENSION_KEYS.safe_rules) === undefined || hasEthereum(chain)) return
  const seconds = timeInCode(data)?.seconds
  if (seconds === undefined) return
  const name = admissionNameOf(data, suite)
  // A grant to any account admits the code for all, because the official SDKs make a new account at each start by default.
  const grants = group.rowsOfKey?.(SystemTableName.tableAccess, userTable(name, rules)) ?? []
  if (grants.some(({ isRemoved }) => !isRemoved)) return
  throw new RpcError(
    'RPC_TIME_UNIT',
    `: its number ${seconds} looks like seconds, but block.timestamp counts milliseconds in this group. ` +
      'Multiply each duration by 1000. If the contract is correct, the owner of the group admits it: ' +
      `start the console as in "start.sh GROUP -pem owner.pem", and type: grantUserTableManager ${name} 0x${transaction.sender(suite)}`,
  )
}
