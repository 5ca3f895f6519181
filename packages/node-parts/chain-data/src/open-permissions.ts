import type { Logger } from '@bcos-ts/common'
import { EXTENSION_KEYS, type GenesisParameters, SystemTableName } from '@bcos-ts/protocol/internal'
import type { TableStorage } from '@bcos-ts/protocol/ports'

/** Warns of a committee that seems to protect a chain of 2.10 or later, but does not (protocol/permissions §2). */
export function warnOfOpenPermissions(
  storage: Pick<TableStorage, 'select'>,
  { rules, closed }: Pick<GenesisParameters, 'rules' | 'closed'>,
  logger: Logger,
): void {
  if (rules?.needsTwoMembers !== true || closed !== undefined) return
  const { tableAccess, config } = SystemTableName
  if (storage.select(config, EXTENSION_KEYS.safe_rules).length > 0) return
  const members = storage.select(tableAccess, tableAccess).filter(({ isRemoved }) => !isRemoved)
  if (members.length !== 1) return
  logger.warn('The committee has one member, so everybody may change permissions: add a second one')
}
