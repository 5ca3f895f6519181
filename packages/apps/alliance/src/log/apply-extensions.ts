/**
 * Applies the statements in which members propose extensions and collect the signatures of all nodes. They do not
 * update `Notes.lastAt`, so that releases which ignore them still accept the same later statements.
 * @module
 */
import { fromHex, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { decodeExtensionProposal, extensionDigest } from '@bcos-ts/protocol/internal'
import { agreedGroups } from './agreed-group.ts'
import type { Change, Stated } from './apply-members.ts'
import type { ExtensionsProposed, ExtensionsSigned } from './content.ts'
import { additionalNodes, notesOf } from './notes.ts'
import { type AllianceState, type ProposedExtensions, withEntry } from './state.ts'

/** Applies a sealer's proposal of extensions. A member has one proposal in each group, and a new one replaces the old. */
export function applyExtensionsProposed(
  state: AllianceState,
  { group, genesis, proposals: texts, signatures }: ExtensionsProposed,
  stated: Stated,
  suite: CryptoSuite,
): Change {
  const { id, by, at } = stated
  const agreed = agreedGroups(state).find(({ number }) => number === group)
  if (!agreed?.members.some(({ member, role }) => member === by && role === 'sealer'))
    return `only sealers of ${agreed?.name ?? `group ${group}`} propose its extensions`
  if (agreed.protection !== 'closed')
    return `${agreed.name} is not closed; its sealers run "bcos-ts group close ${agreed.name}" first`
  const proposals = texts.flatMap((text) => decodeExtensionProposal(text) ?? [])
  const names = new Set(proposals.map(({ name }) => name))
  if (names.size === 0 || names.size !== texts.length || names.has('closed_group'))
    return 'it does not name different extensions that a closed group can switch on'
  if (at <= (notesOf(state).extensions?.get(`${by} ${group}`)?.at ?? -1))
    return 'it is a repetition of an old statement'
  const proposed = { id, by, at, group, genesis, proposals, approvals: [], signatures: new Map() }
  return withSignatures(state, { proposed, signatures }, stated, suite)
}

export function applyExtensionsSigned(
  state: AllianceState,
  { proposal, signatures }: ExtensionsSigned,
  stated: Stated,
  suite: CryptoSuite,
): Change {
  const proposed = proposedExtensions(state).find(({ id }) => id === proposal)
  return proposed === undefined
    ? 'there is no such proposal, or its member has replaced it'
    : withSignatures(state, { proposed, signatures }, stated, suite)
}

/** The latest proposal of each member in each group. Only the chain knows whether one is still open. */
export function proposedExtensions(state: AllianceState): readonly ProposedExtensions[] {
  return [...(notesOf(state).extensions?.values() ?? [])]
}

/**
 * Verifies and records one node's signatures for a proposal. A member submits those of its first node, which counts as
 * its approval. An additional node submits its own.
 */
function withSignatures(
  state: AllianceState,
  { proposed, signatures }: { proposed: ProposedExtensions; signatures: readonly string[] },
  { by, publicKey }: Stated,
  suite: CryptoSuite,
): Change {
  const { group, genesis, proposals } = proposed
  const member = state.members.get(by)
  const additional = additionalNodes(state).find((one) => one.nodeId === toHex(publicKey))
  const nodeId = member?.place.nodeId ?? additional?.nodeId
  const { members = [] } = agreedGroups(state).find(({ number }) => number === group) ?? {}
  if (
    nodeId === undefined ||
    !members.some((one) => one.member === (member?.id ?? additional?.member))
  )
    return 'only the members of a group sign its extensions'
  if (proposed.signatures.has(nodeId)) return 'this node has signed already'
  const isSigned = proposals.every((proposal, at) => {
    const signature = fromHex(signatures[at] ?? '')
    if (signature.length !== suite.signatureBytes || !suite.isWellFormed(signature)) return false
    const key = suite.recover(signature, extensionDigest(genesis, proposal, suite))
    return key !== undefined && toHex(key) === nodeId
  })
  if (!isSigned) return 'the node has not signed this'
  const next = {
    ...proposed,
    approvals: [...new Set([...proposed.approvals, ...(member ? [by] : [])])],
    signatures: withEntry(proposed.signatures, nodeId, signatures),
  }
  const notes = notesOf(state)
  const extensions = new Map(notes.extensions).set(`${proposed.by} ${group}`, next)
  return { ...state, notes: { ...notes, extensions } }
}
