import { isBcosError } from '@bcos-ts/common'
import type { Group } from '@bcos-ts/ledger/internal'
import { ETHEREUM_CHAIN_ID_KEY } from '@bcos-ts/protocol/internal/ethereum'
import type { GroupRegistry } from './group-registry.ts'

/** Another group with the Ethereum chain id of this one. A group that does not run has the id of its genesis. */
export function groupWithSameChainId(
  groupId: number,
  registry: GroupRegistry,
  running: (groupId: number) => Group | undefined,
): number | undefined {
  const chainIdOf = (id: number): number | undefined => {
    const voted = running(id)?.chain.systemConfig(ETHEREUM_CHAIN_ID_KEY)?.value
    try {
      return voted === undefined ? registry.read(id).genesis.ethereum?.chainId : Number(voted)
    } catch (error) {
      // The other group reports its damaged file when it starts.
      if (isBcosError(error)) return undefined
      throw error
    }
  }
  const own = chainIdOf(groupId)
  if (own === undefined) return undefined
  return registry.ids().find((id) => id !== groupId && chainIdOf(id) === own)
}
