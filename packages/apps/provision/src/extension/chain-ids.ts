/**
 * Ensures that no two groups of a node have the same Ethereum chain id. An Ethereum transaction names no group, so it
 * could otherwise be replayed in the other one.
 * @module
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { syncFolder } from '@bcos-ts/common/internal/files'
import type { StoredGroup } from '@bcos-ts/node/internal'
import { decodeExtensionProposal, encodeExtensionProposal } from '@bcos-ts/protocol/internal'
import { isAfterPeriod } from '@bcos-ts/protocol/internal/groups'
import type { Client } from '@bcos-ts/sdk'
import { ProbeFailedError } from '@bcos-ts/shell/internal'
import { type GroupExtensions, readExtensions } from './group-extensions.ts'
import type { SignedProposal } from './proposal-file.ts'

/** A group that has a chain id, or can get it by a proposal that this node has signed. */
export interface ChainIdUse {
  readonly group: number
  readonly chainId: number
  readonly isProposed: boolean
}

/** Throws `CLI_PROBE_FAILED` if the proposed chain id is one that another group uses or has reserved. */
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

/** Lists the Ethereum chain ids of the groups that are running on the client's node. */
export async function runningChainIds(client: Client): Promise<readonly ChainIdUse[]> {
  const uses: ChainIdUse[] = []
  for (const group of await client.node.getGroupList()) {
    const chainId = await client.group(group).getEthereumChainId()
    if (chainId !== undefined) uses.push({ group, chainId, isProposed: false })
  }
  return uses
}

/**
 * Lists the Ethereum chain ids that these groups use or have reserved, even if they are stopped or removed. Throws if a
 * group's data cannot be read.
 */
export async function chainIdsOf(
  groups: readonly StoredGroup[],
  client: Client,
): Promise<readonly ChainIdUse[]> {
  const uses: ChainIdUse[] = []
  for (const group of groups) uses.push(...usesOf(group, await readExtensions(group, client)))
  return uses
}

/**
 * Returns a group's chain id. If it has none yet, returns those of the unexpired proposals that this node has signed.
 * Only a later block ends a proposal, and not the clock: a leader can give a block any time after that of the last one.
 */
export function usesOf(
  stored: StoredGroup,
  { chainId, height, timeMs = 0 }: GroupExtensions,
): readonly ChainIdUse[] {
  const group = stored.genesis.groupId
  if (chainId !== undefined) return [{ group, chainId, isProposed: false }]
  const open = signedFor(stored).filter(
    (one) => !isAfterPeriod({ number: height + 1, timeMs }, one),
  )
  return open.map(({ value }) => ({ group, chainId: Number(value), isProposed: true }))
}

/**
 * Records in `group.N.signed` that the node signs this proposal. A signature cannot be withdrawn, so the chain id stays
 * reserved until the proposal expires.
 */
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
