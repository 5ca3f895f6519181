/**
 * Gives an open group the owner or the committee that its sealers have signed (protocol/safe-rules). Until the signatures are
 * sufficient it reads only committed rows, so a refused transaction has the same result as on a C++ node.
 * @module
 */
import { toHex } from '@bcos-ts/common'
import { EXTENSION_KEYS, type NodeId, SystemTableName } from '@bcos-ts/protocol/internal'
import {
  decodeGovernorsProposal,
  governorsDigest,
  type GovernorsProposal,
  isInPeriod,
  OWNER_KEY,
  REPLACED_KEY,
} from '@bcos-ts/protocol/internal/groups'
import type { NativeContext, StateTables } from '@bcos-ts/protocol/internal/ports'
import { readValue, writeValue } from './closed-group/stored.ts'
import { accessTable, addGrant, prefixed } from './contracts/access-rows.ts'
import { setFrozen, viewAccount } from './contracts/account-rows.ts'
import { resetCommitteeVotes } from './contracts/committee-votes.ts'
import { committedNodes, NodeType } from './contracts/consensus.ts'
import { fieldOf, systemTable } from './contracts/rows.ts'
import { committedConfig } from './contracts/system-config.ts'
import { blockOf, genesisOf, rulesInForce, type SignedText } from './extension-vote.ts'
import { governorsOf, markReplaced, replacedIn } from './governors.ts'
import { hasSafeRules, hasSafeRules2 } from './safe-rules.ts'

const { tableAccess, config, consensus } = SystemTableName
/** The lists that a member of the committee is on. A thief may have added its own accounts to them, so new governors start with empty ones. */
const ADMINISTERED = [tableAccess, config, consensus] as const

/** Names the governors that the text proposes. Returns `false`, and changes nothing, unless the right nodes have signed it. */
export function nameGovernors(context: NativeContext, { text, signatures }: SignedText): boolean {
  const { tables, suite } = context
  const proposal = decodeGovernorsProposal(text)
  if (proposal === undefined || !isInPeriod(blockOf(context), proposal)) return false
  if (!hasSafeRules(tables) || committedConfig(tables, EXTENSION_KEYS.closed_group)) return false
  const digest = governorsDigest(genesisOf(tables), proposal, suite)
  const signers = signersOf(context, signatures, digest)
  if (signers === undefined || !areEnough(tables, signers)) return false
  const { governors, firstBlock } = proposal
  // A proposal from before the last change could bring back those whom that change has removed.
  const [last] = systemTable(tables, config).select(REPLACED_KEY)
  if (last !== undefined && firstBlock <= Number(fieldOf(last, 'enable_num'))) return false
  if (replacedIn(tables).some((account) => governors.weights.has(account))) return false
  install(context, proposal)
  return true
}

/** The nodes that have signed; `undefined` if a signature is foreign or repeated, which bounds the work. */
function signersOf(
  { tables, suite }: NativeContext,
  signatures: Uint8Array,
  digest: Uint8Array,
): ReadonlySet<NodeId> | undefined {
  const nodes = committedNodes(tables)
  const signers = new Set<NodeId>()
  for (let at = 0; at < signatures.length; at += suite.signatureBytes) {
    const signature = signatures.slice(at, at + suite.signatureBytes)
    const key = suite.isWellFormed(signature) ? suite.recover(signature, digest) : undefined
    const nodeId = key === undefined ? '' : toHex(key)
    if (!nodes.has(nodeId) || signers.has(nodeId)) return undefined
    signers.add(nodeId)
  }
  return signers
}

/**
 * All sealers must sign. Without `safe_rules_2`, the vote switches that extension on, so the observers must sign too. In a group without
 * governors one sealer is enough, because it could also found the committee.
 */
function areEnough(tables: StateTables, signers: ReadonlySet<NodeId>): boolean {
  const nodes = [...committedNodes(tables)]
  if (!hasSafeRules2(tables)) return signers.size === nodes.length
  const sealers = nodes.flatMap(([nodeId, type]) => (type === NodeType.observer ? [] : nodeId))
  const count = sealers.filter((nodeId) => signers.has(nodeId)).length
  return count > 0 && (count === sealers.length || governorsOf(tables).length === 0)
}

function install(context: NativeContext, { governors, without = [] }: GovernorsProposal): void {
  const { tables } = context
  const { weights, threshold } = governors
  const call = { ...context, rules: rulesInForce(context), blockNumber: tables.parentNumber + 1 }
  // Without `safe_rules_2`, the row of the owner has outlasted the founding of a committee.
  const former = [...new Set([...governorsOf(tables), readValue(tables, OWNER_KEY)])].filter(
    Boolean,
  )
  markReplaced(
    tables,
    [...former, ...without].filter((account) => !weights.has(account)),
  )
  for (const table of ADMINISTERED) accessTable(tables).remove(table, { writer: undefined })
  resetCommitteeVotes(tables, former, governors)
  writeValue(tables, OWNER_KEY, threshold === undefined ? [...weights.keys()].join() : '')
  for (const account of weights.keys()) {
    // A thief that has seen the proposal may have frozen the account.
    const view = viewAccount(call, account)
    if (view.exists && view.isFrozen) setFrozen(call, view.table, false)
    for (const table of threshold === undefined ? [] : ADMINISTERED)
      addGrant(call, { table, address: prefixed(account) }, undefined)
  }
  if (readValue(tables, EXTENSION_KEYS.safe_rules_2) === '')
    writeValue(tables, EXTENSION_KEYS.safe_rules_2, '1')
}
