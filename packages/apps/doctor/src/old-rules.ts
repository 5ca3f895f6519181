/**
 * Finds groups whose rules or settings are less safe than those of a new group (operating/upgrade).
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { NodeFiles, StoredGroup } from '@bcos-ts/node/internal'
import { missingExtensions } from '@bcos-ts/protocol/internal/groups'
import {
  type ChainIdUse,
  type GroupExtensions,
  openTablesOf,
  readExtensions,
  usesOf,
} from '@bcos-ts/provision/internal'
import { urlOfNode } from '@bcos-ts/provision/internal/organisation'
import { Client, httpTransport } from '@bcos-ts/sdk'
import { localTokenOf } from '@bcos-ts/shell/internal'
import { failed, type Finding, skipped, warning } from './finding.ts'
import { say, sayMissing } from './messages.ts'

const TIMEOUT_MS = 5000

/** The tables of an encrypted database are found by reading its whole state. */
const LISTING_MS = 20_000

const TABLES_SHOWN = 20

const SEALERS_FOR_ONE_LIAR = 4

const KEYS = {
  undoneWrites: 'tx_execute.refuse_undone_writes',
  indirectAdministration: 'tx_execute.refuse_indirect_administration',
} as const

/** Only warnings. `running` are the files of the node if it runs. */
export async function checkRules(
  groups: readonly StoredGroup[],
  running: NodeFiles | undefined,
): Promise<readonly Finding[]> {
  const client =
    running &&
    new Client({
      transport: httpTransport({
        url: urlOfNode(running),
        getToken: localTokenOf(running.folder),
        timeoutMs: TIMEOUT_MS,
      }),
    })
  const findings: Finding[] = []
  const uses: ChainIdUse[] = []
  for (const group of groups) {
    try {
      const extensions = await readExtensions(group, client)
      findings.push(...checkGroup(group, extensions))
      if (client !== undefined && running !== undefined)
        findings.push(...(await checkTables(group, extensions, { client, files: running })))
      uses.push(...usesOf(group, extensions))
    } catch (error) {
      // The check of the data has the remedy.
      const check = say('groupRules', { group: group.genesis.groupId })
      findings.push(skipped(check, failed(check, error).detail))
    }
  }
  await client?.close()
  return [...findings, ...checkChainIds(uses)]
}

function checkGroup(
  { genesis, config }: StoredGroup,
  { names, sealerCount, hasCommittee }: GroupExtensions,
): Finding[] {
  const { groupId: group, consensusType } = genesis
  const check = say('groupRules', { group })
  const findings = (config.execution.tolerated ?? []).map((hazard) =>
    warning(
      check,
      say('toleratesUnsafe', { key: KEYS[hazard] }),
      say('removeKeyRemedy', { group }),
    ),
  )
  const { undecidedWaitMs, isWaitExplicit = false, hasCppMembers = false } = config.sync
  // The vote on `safe_rules` includes `safe_rules_2`.
  const missing = missingExtensions(names).filter(
    (name) => name !== 'safe_rules_2' || names.has('safe_rules'),
  )
  for (const name of missing) findings.push(warning(check, ...sayMissing(name, group)))
  if (!hasCommittee && !names.has('closed_group') && !names.has('safe_rules'))
    findings.push(warning(check, say('noCommittee'), say('noCommitteeRemedy')))
  const isWanted = names.size === 0 ? hasCppMembers : !isWaitExplicit
  const toleratesLiars = consensusType !== 'raft' && sealerCount >= SEALERS_FOR_ONE_LIAR
  if (toleratesLiars && undecidedWaitMs !== Infinity && !isWanted) {
    const detail = say('acceptsUnproven', { seconds: undecidedWaitMs / 1000 })
    findings.push(warning(check, detail, say('acceptsUnprovenRemedy', { group })))
  }
  return findings
}

async function checkTables(
  stored: StoredGroup,
  { names }: GroupExtensions,
  { client, files }: { readonly client: Client; readonly files: NodeFiles },
): Promise<Finding[]> {
  const group = stored.genesis.groupId
  const source = { group: stored, files, limitMs: LISTING_MS }
  const open = await openTablesOf(client.group(group), source).catch((error: unknown) => {
    // The group is stopped, or the node is no member of it.
    if (isBcosError(error, 'SDK_RPC_ERROR')) return []
    throw error
  })
  const check = say('groupRules', { group })
  // `assignTable` needs the extension.
  const remedy = names.has('safe_rules')
    ? say('openTablesRemedy')
    : sayMissing('safe_rules', group)[1]
  if (open === undefined) return [warning(check, say('tablesUnlisted'), remedy)]
  if (open.length === 0) return []
  const more = open.length > TABLES_SHOWN ? ', …' : ''
  const tables = open.slice(0, TABLES_SHOWN).join(', ') + more
  return [warning(check, say('openTables', { count: open.length, tables }), remedy)]
}

function checkChainIds(uses: readonly ChainIdUse[]): Finding[] {
  return [...new Set(uses.map(({ chainId }) => chainId))].flatMap((id) => {
    const same = uses.filter(({ chainId }) => chainId === id)
    const groups = [...new Set(same.map(({ group }) => group))]
    const detail = say('sharedChainId', { id, groups: groups.join(', ') })
    return groups.length > 1
      ? warning(say('chainIdsCheck'), detail, say('sharedChainIdRemedy'))
      : []
  })
}
