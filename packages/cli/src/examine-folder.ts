/**
 * What `bcos-ts doctor` finds in a folder, for that command and for the web console.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type Clock, systemTimers, type Timers } from '@bcos-ts/common/internal'
import {
  checkKeptRelay,
  checkKeyFiles,
  checkRelayContracts,
  examineConditions,
  examineNode,
  type Finding,
} from '@bcos-ts/doctor/internal'
import { nodeFolderOf } from '@bcos-ts/provision/organisation'
import { MAIN_FILE } from './main-file.ts'
import { organisationOf } from './organisation-of.ts'

interface Examination {
  readonly clock: Clock
  readonly timers?: Timers
  /** The path of a relay's settings file. */
  readonly relay?: string | undefined
  readonly isUnattended?: boolean
}

/** Examines the node and the relay of a folder. The folder of a relay need not have a node. */
export async function examineFolder(
  folder: string,
  { clock, timers = systemTimers, relay, isUnattended = false }: Examination,
): Promise<readonly Finding[]> {
  const own = join(folder, 'relay.json')
  const file = relay ?? [own, 'relay.json'].find((one) => existsSync(one))
  const isOnlyRelay =
    (relay !== undefined || file === own) && !existsSync(join(nodeFolderOf(folder), 'config.ini'))
  return [
    ...(isOnlyRelay
      ? []
      : await examineNode(nodeFolderOf(folder), clock, timers, { isUnattended })),
    ...(file === undefined ? [] : await checkRelayContracts(file, clock)),
    ...(await checkKeptRelay(organisationOf(folder) ?? folder, clock)),
  ]
}

/** Like `examineFolder`, and for an organisation it also checks the conditions of production. */
export async function examineWithConditions(
  folder: string,
  examination: Examination,
): Promise<readonly (Finding & { readonly isCondition?: true })[]> {
  const findings = await examineFolder(folder, examination)
  const organisation = organisationOf(folder)
  if (organisation === undefined) return findings
  const conditions = await examineConditions(organisation, { ...examination, program: MAIN_FILE })
  const all = [...Object.values(conditions).flat(), checkKeyFiles(organisation)]
  return [...findings, ...all.map(asCondition)]
}

const asCondition = (finding: Finding) => ({ ...finding, isCondition: true as const })
