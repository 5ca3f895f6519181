/**
 * Consequences of removing a sealer from a group.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { maxFaulty } from '@bcos-ts/protocol/internal/quorum'
import type { Client, RpcError } from '@bcos-ts/sdk/internal'

/** Error of a node for the view of a group without one. */
const NO_VIEW = -40_007

export interface SealerCount {
  /** The sealers that vote; in rPBFT the committee. */
  readonly voters: number
  readonly isRaft: boolean
}

/** Number of voters that may fail without stopping the group. */
export function toleranceOf({ voters, isRaft }: SealerCount): number {
  return isRaft ? Math.max(0, Math.floor((voters - 1) / 2)) : maxFaulty(voters)
}

export interface SealerLoss {
  readonly warning: string
  readonly stopsGroup: boolean
}

/**
 * A warning to confirm before a node stops being a sealer; `undefined` when there is no risk. Nodes count as reachable
 * when the requested node is connected to them.
 */
export async function lossOfSealer(
  client: Client,
  nodeId: string,
): Promise<SealerLoss | undefined> {
  const [sealers, inReach, isRaft, committee] = await Promise.all([
    client.getSealerList(),
    client.node.getNodeIDList(),
    isRaftGroup(client),
    committeeOf(client),
  ])
  const left = sealers.filter((sealer) => sealer !== nodeId)
  // The contract refuses to remove the last sealer.
  if (left.length === sealers.length || left.length === 0) return undefined
  const before = { voters: committee?.length ?? sealers.length, isRaft }
  const after = { voters: Math.min(before.voters, left.length), isRaft }
  const tolerance = toleranceOf(after)
  const needed = after.voters - tolerance
  const running = left.filter((sealer) => inReach.includes(sealer)).length
  if (running < needed) {
    const warning = `of the ${left.length} sealers that remain, ${running} are connected, and blocks need the votes of ${needed}: the group will produce no more blocks`
    return { warning, stopsGroup: true }
  }
  if (tolerance > 0) return undefined
  const now = toleranceOf(before)
  const warning = `the group will have ${left.length} ${left.length === 1 ? 'sealer' : 'sealers'} and tolerate no failure (now ${now}): when one stops, no more blocks are made`
  return { warning, stopsGroup: false }
}

/** The committee of rPBFT. Other groups, and releases before 2.6, refuse the request. */
async function committeeOf(client: Client): Promise<readonly string[] | undefined> {
  try {
    return await client.getEpochSealersList()
  } catch (error) {
    if (isBcosError<RpcError>(error, 'SDK_RPC_ERROR')) return undefined
    throw error
  }
}

/** Raft groups have no view. */
async function isRaftGroup(client: Client): Promise<boolean> {
  try {
    await client.getPbftView()
    return false
  } catch (error) {
    if (!isBcosError<RpcError>(error, 'SDK_RPC_ERROR')) throw error
    return error.details.rpcCode === NO_VIEW
  }
}
