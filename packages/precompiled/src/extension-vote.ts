/**
 * Switches an extension on when all nodes and the committee have signed its proposal (protocol/extensions). Until then
 * it reads only committed rows, so a refused transaction has the same result as on a C++ node.
 * @module
 */
import { equalBytes, toHex } from '@bcos-ts/common'
import { selectorOf } from '@bcos-ts/protocol/abi'
import {
  type Address,
  type ClosedGroup,
  decodeClosedGroup,
  decodeExtensionProposal,
  DEFAULT_RULES,
  ENABLE_EXTENSION,
  EXTENSION_KEYS,
  extensionDigest,
  type ExtensionProposal,
  hasExtension,
  obstacleToExtension,
  SystemTableName as Name,
  type VersionRules,
  withHiddenTransfers,
} from '@bcos-ts/protocol/internal'
import { enableEthereum } from '@bcos-ts/protocol/internal/ethereum'
import {
  type BlockAt,
  extensionsOf,
  isInPeriod,
  plainExtensionsOf,
} from '@bcos-ts/protocol/internal/groups'
import type { NativeContext, StateTables } from '@bcos-ts/protocol/internal/ports'
import { readValue, writeGroup, writeValue } from './closed-group/stored.ts'
import { committedCommittee } from './contracts/committee-votes.ts'
import { committedNodes, NodeType } from './contracts/consensus.ts'
import { committedConfig } from './contracts/system-config.ts'
import { readArgument } from './framework/decode-arguments.ts'
import { argumentBytes, SELECTOR_BYTES } from './framework/dispatch.ts'
import { endOwner } from './governors.ts'

const WORD = 32

/** The arguments of `enable`. */
export interface SignedText {
  readonly text: string
  readonly signatures: Uint8Array
}

/** `undefined` for other call data. */
export function signedTextIn({ suite }: NativeContext, input: Uint8Array): SignedText | undefined {
  const selector = selectorOf(ENABLE_EXTENSION, suite)
  if (!equalBytes(input.subarray(0, SELECTOR_BYTES), selector)) return undefined
  const text = String(readArgument('string', argumentBytes(input), 0))
  const signatures = readArgument('bytes', argumentBytes(input), WORD)
  return signatures instanceof Uint8Array ? { text, signatures } : undefined
}

/**
 * Switches on the extension that the text proposes. Returns `false`, and leaves no trace, unless it has all signatures that the proposal
 * needs.
 */
export function enableExtension(context: NativeContext, { text, signatures }: SignedText): boolean {
  const { tables, suite, isFreeStorage, rules = DEFAULT_RULES } = context
  const proposal = decodeExtensionProposal(text)
  if (proposal === undefined) return false
  if (!isInPeriod(blockOf(context), proposal)) return false
  const config = (key: string): string | undefined => committedConfig(tables, key)?.value
  const terms = { suite, rules, isFreeStorage, config }
  if (obstacleToExtension(proposal.name, terms) !== undefined) return false
  const hasCommittee = !hasExtension('closed_group', terms)
  return isSigned(context, proposal, { signatures, hasCommittee }) && enable(tables, proposal)
}

/**
 * Whether the proposal has the signatures of every node, and of a committee by its weights and threshold. In a closed group the committee
 * has no power.
 */
function isSigned(
  { tables, suite }: NativeContext,
  proposal: ExtensionProposal,
  { signatures, hasCommittee }: { readonly signatures: Uint8Array; readonly hasCommittee: boolean },
): boolean {
  const nodes = new Set(committedNodes(tables).keys())
  const { weights, threshold } = committedCommittee(tables)
  const voters = new Map<Address, number>(hasCommittee ? weights : [])
  const total = [...voters.values()].reduce((sum, weight) => sum + weight, 0)
  const needsVotes = voters.size > 0
  const digest = extensionDigest(genesisOf(tables), proposal, suite)
  let votes = 0
  for (let at = 0; at < signatures.length; at += suite.signatureBytes) {
    const signature = signatures.slice(at, at + suite.signatureBytes)
    const key = suite.isWellFormed(signature) ? suite.recover(signature, digest) : undefined
    if (key === undefined) return false
    const account = toHex(suite.address(key))
    votes += voters.get(account) ?? 0
    // A foreign or repeated signature ends the check, which bounds its work.
    if (![nodes.delete(toHex(key)), voters.delete(account)].includes(true)) return false
  }
  return nodes.size === 0 && (!needsVotes || votes / total > threshold)
}

function enable(tables: StateTables, proposal: ExtensionProposal): boolean {
  const { name, value } = proposal
  const group = name === 'closed_group' ? decodeClosedGroup(value) : undefined
  if (group !== undefined && !hasTheSealers(tables, group)) return false
  // An earlier transaction of this block may have switched the extension on.
  if (readValue(tables, EXTENSION_KEYS[name]) !== '') return false
  if (group !== undefined) writeGroup(tables, group)
  else if (name !== 'ethereum') writeValue(tables, EXTENSION_KEYS[name], value)
  else {
    const hasDirectCalls = extensionsOf(proposal).has('direct_calls')
    const start = { chainId: Number(value), balances: [], hasDirectCalls }
    enableEthereum(tables, start, tables.parentNumber + 1)
  }
  for (const included of plainExtensionsOf(proposal))
    writeValue(tables, EXTENSION_KEYS[included], '1')
  if (name === 'safe_rules_2') endOwner(tables)
  return true
}

/** The block that is being executed. */
export function blockOf({ tables, timestamp = 0n }: NativeContext): BlockAt {
  return { number: tables.parentNumber + 1, timeMs: Number(timestamp) }
}

/** The hash of block 0, 64 digits. */
export function genesisOf(tables: StateTables): string {
  return tables.committedRows(Name.numberToHash, '0')[0]?.fields.get('value') ?? ''
}

/** Whether the members that are not observers have exactly the nodes that seal before this block. */
export function hasTheSealers(tables: StateTables, { members }: ClosedGroup): boolean {
  const named = members.flatMap(({ role, nodeId }) => (role === 'observer' ? [] : nodeId))
  const sealers = [...committedNodes(tables)].flatMap(([nodeId, type]) =>
    type === NodeType.sealer ? nodeId : [],
  )
  return named.toSorted().join() === sealers.toSorted().join()
}

const rulesWithHiddenTransfers = new WeakMap<VersionRules, VersionRules>()

/** The rules of the genesis, with hidden transfers if a vote has switched them on. */
export function rulesInForce({ tables, rules = DEFAULT_RULES }: NativeContext): VersionRules {
  if (committedConfig(tables, EXTENSION_KEYS.hidden_transfers) === undefined) return rules
  const voted = rulesWithHiddenTransfers.get(rules) ?? {
    ...withHiddenTransfers(rules),
    hasHiddenAssetsV2: true,
  }
  rulesWithHiddenTransfers.set(rules, voted)
  return voted
}
