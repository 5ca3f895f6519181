/**
 * Checks the database servers of groups, also while the node runs.
 * @module
 */
import { join } from 'node:path'
import { genesisHashOf } from '@bcos-ts/chain-data'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { type GroupSettings, inspectDatabase } from '@bcos-ts/node'
import { HeadFile } from '@bcos-ts/storage-crud/driver'
import { failed, type Finding, ok, warning, wrong } from './finding.ts'

const NAMES_SHOWN = 20

export async function checkDatabases(
  groups: readonly GroupSettings[],
  suite: CryptoSuite,
): Promise<Finding[]> {
  const findings: Finding[] = []
  for (const { genesis, config, dataFolder } of groups) {
    const { database } = config.storage
    if (database === undefined) continue
    const check = `group ${genesis.groupId}: database`
    const { system, host, port, name } = database
    const place = `${system} at ${host}:${port}, ${name}`
    try {
      // A running node writes this file after the database, so it is read first.
      const head = new HeadFile(join(dataFolder, 'sql.head'))
      head.read()
      const { height, genesisHash, incompleteTables = [] } = await inspectDatabase(database)
      const found = `${place}, ${height === undefined ? 'empty' : `up to block ${height}`}`
      if (genesisHash !== undefined && genesisHash !== genesisHashOf(genesis, suite)) {
        findings.push(wrong(check, `${place} has the chain of another genesis`, OWN_NAME))
      } else if (head.block > (height ?? -1)) {
        findings.push(wrong(check, `${found}, but this node has written block ${head.block}`, LOST))
      } else findings.push(ok(check, found))
      if (incompleteTables.length === 0) continue
      const more = incompleteTables.length - NAMES_SHOWN
      const names = incompleteTables.slice(0, NAMES_SHOWN).map((table) => JSON.stringify(table))
      const detail = `SQL does not see all rows of ${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}`
      findings.push(warning(`group ${genesis.groupId}: tables`, detail, HIDDEN))
    } catch (error) {
      findings.push(failed(check, error))
    }
  }
  return findings
}

const OWN_NAME = 'Set another db_name in group.N.ini: each group of each node has its own database.'
const LOST =
  'The database has gone back. Use the server that has all blocks, or let the node fetch them from its peers. ' +
  'If no member has them, see "Blocks that nobody has" in docs/operating/data.md.'
const HIDDEN =
  'The node has all rows. Read these tables through a node or a query server; docs/guides/sql-storage.md says why.'
