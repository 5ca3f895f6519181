/// <reference types="node" />
import type { Logger } from '@bcos-ts/common'
import type { NativeContracts } from '@bcos-ts/protocol/ports'

/** The most warnings of shared tables. A contract may take the names of tables from its callers, who must not be able to fill the log. */
const WARNINGS_MAX = 100

const MESSAGE = 'A native contract keeps state in a table that others can write'
const REMEDY =
  'keep the state in `state` of defineContract, or in a table without the prefix u_; all nodes of the group must change together'

/** The same contracts, which warn once of each table of users in which a custom contract keeps state. */
export function warningOfSharedTables(contracts: NativeContracts, logger: Logger): NativeContracts {
  const { unchecked } = contracts
  // Only chains with custom contracts have `unchecked`.
  if (unchecked === undefined) return contracts
  const reported = new Set<string>()
  const onSharedTable = (place: string, table: string): void => {
    if (reported.has(table) || reported.size >= WARNINGS_MAX) return
    reported.add(table)
    if (logger.isOn('warn')) logger.warn(MESSAGE, { contract: place, table, remedy: REMEDY })
    // A development chain has no log, and its user needs the warning most.
    else
      globalThis.process?.emitWarning(
        `${MESSAGE}: ${place}, table ${JSON.stringify(table)}; ${REMEDY}`,
      )
  }
  return { unchecked, open: (context) => contracts.open({ ...context, onSharedTable }) }
}
