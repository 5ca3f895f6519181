/**
 * Finds the Ethereum chain ids of the groups of a node. One id belongs to one group, because an Ethereum transaction names
 * no group, and would run in each group with its id.
 * @module
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { syncFolder } from '@bcos-ts/common/internal/files'
import type { StoredGroup } from '@bcos-ts/node'
import { decodeExtensionProposal, encodeExtensionProposal } from '@bcos-ts/protocol'
import type { Client } from '@bcos-ts/sdk'
import { ProbeFailedError } from '@bcos-ts/shell'
import { type GroupExtensions, readExtensions } from './group-extensions.ts'
import type { SignedProposal } from './proposal-file.ts'

/** A group that has a chain id, or can get it by a proposal that this node has signed. */
export interface ChainIdUse {
  readonly group: number
  readonly chainId: number
  readonly isProposed: boolean
}

/** Throws `CLI_PROBE_FAILED` when the proposal is for the id of another group. */
export function assertOwnChainId(
  { group, proposal }: Pick<SignedProposal, 'group' | 'proposal'>,
  uses: readonly ChainIdUse[],
): void {
  const other = uses.find((one) => one.group !== group && one.chainId === Number(proposal.value))
  if (other === undefined) return
  const how = other.isProposed ? 'has a signed proposal for' : 'has'
  throw new ProbeFailedError(
    `group ${other.group} of this node ${how} the chain id ${other.chainId}, so each signed transaction would run in both groups; propose another id`,
  )
}

/** The ids of the groups that run on the node of a client. */
export async function runningChainIds(client: Client): Promise<readonly ChainIdUse[]> {
  const uses: ChainIdUse[] = []
  for (const group of await client.node.getGroupList()) {
    const chainId = await client.group(group).getEthereumChainId()
    if (chainId !== undefined) uses.push({ group, chainId, isProposed: false })
  }
  return uses
}

/** The ids of the groups of a folder, also of stopped and removed ones. Throws the errors of data that cannot be read. */
export async function chainIdsOf(
  groups: readonly StoredGroup[],
  client: Client,
): Promise<readonly ChainIdUse[]> {
  const uses: ChainIdUse[] = []
  for (const group of groups) uses.push(...usesOf(group, await readExtensions(group, client)))
  return uses
}

/** The chain id of a group, or else those of the signed proposals that have not lapsed. */
export function usesOf(
  stored: StoredGroup,
  { chainId, height }: GroupExtensions,
): readonly ChainIdUse[] {
  const group = stored.genesis.groupId
  if (chainId !== undefined) return [{ group, chainId, isProposed: false }]
  const open = signedFor(stored).filter(({ lastBlock }) => lastBlock > height)
  return open.map(({ value }) => ({ group, chainId: Number(value), isProposed: true }))
}

/** Records that the node signs this proposal. A signature cannot be withdrawn, so its id is taken until it lapses. */
export function recordSigned(group: StoredGroup, { proposal }: SignedProposal): void {
  appendFileSync(recordOf(group), `${encodeExtensionProposal(proposal)}\n`, { flush: true })
  syncFolder(dirname(recordOf(group)))
}

const recordOf = ({ settingsFile, genesis }: StoredGroup): string =>
  join(dirname(settingsFile), `group.${genesis.groupId}.signed`)

function signedFor(group: StoredGroup): readonly SignedProposal['proposal'][] {
  const file = recordOf(group)
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split(/\r?\n/) : []
  return lines.flatMap((line) => decodeExtensionProposal(line) ?? [])
}
