/**
 * Checks the database servers of groups, also while the node runs.
 * @module
 */
import { join } from 'node:path'
import { genesisHashOf } from '@bcos-ts/chain-data/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { type GroupSettings, inspectDatabase } from '@bcos-ts/node'
import { HeadFile } from '@bcos-ts/storage-crud/internal/driver'
import { failed, type Finding, ok, warning, wrong } from './finding.ts'
import { say } from './messages.ts'

const NAMES_SHOWN = 20

export async function checkDatabases(
  groups: readonly GroupSettings[],
  suite: CryptoSuite,
): Promise<Finding[]> {
  const findings: Finding[] = []
  for (const { genesis, config, dataFolder } of groups) {
    const { database } = config.storage
    if (database === undefined) continue
    const check = say('groupDatabase', { group: genesis.groupId })
    const { system, host, port, name } = database
    const place = `${system} at ${host}:${port}, ${name}`
    try {
      // A running node writes this file after the database, so it is read first.
      const head = new HeadFile(join(dataFolder, 'sql.head'))
      head.read()
      const { height, genesisHash, incompleteTables = [] } = await inspectDatabase(database)
      const isEmpty = height === undefined
      const found = isEmpty
        ? say('databaseEmpty', { place })
        : say('databaseHeight', { place, height })
      if (genesisHash !== undefined && genesisHash !== genesisHashOf(genesis, suite)) {
        findings.push(wrong(check, say('databaseForeign', { place }), OWN_NAME))
      } else if (head.block > (height ?? -1)) {
        findings.push(
          wrong(
            check,
            isEmpty
              ? say('databaseEmptied', { place, written: head.block })
              : say('databaseBehind', { place, height, written: head.block }),
            LOST,
          ),
        )
      } else findings.push(ok(check, found))
      if (incompleteTables.length === 0) continue
      const more = incompleteTables.length - NAMES_SHOWN
      const names = incompleteTables.slice(0, NAMES_SHOWN).map((table) => JSON.stringify(table))
      const detail =
        more > 0
          ? say('tablesHiddenMany', { tables: names.join(', '), more })
          : say('tablesHidden', { tables: names.join(', ') })
      findings.push(warning(say('groupTables', { group: genesis.groupId }), detail, HIDDEN))
    } catch (error) {
      findings.push(failed(check, error))
    }
  }
  return findings
}

const OWN_NAME = say('databaseForeignRemedy')
const LOST = say('databaseBehindRemedy')
const HIDDEN = say('tablesHiddenRemedy')
