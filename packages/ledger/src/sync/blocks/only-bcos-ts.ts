import { EXTENSION_KEYS, type VersionRules } from '@bcos-ts/protocol'
import type { BlockStore } from '@bcos-ts/protocol/ports'

/** Whether the group has an extension. It then has no C++ member, so every node that commits a block can prove it. */
export function hasOnlyBcosTs(
  chain: Pick<BlockStore, 'systemConfig'>,
  rules: VersionRules,
): boolean {
  // Every other extension builds on one of these.
  const keys = [
    EXTENSION_KEYS.ethereum,
    EXTENSION_KEYS.hidden_transfers,
    EXTENSION_KEYS.closed_group,
  ]
  return (
    rules.hasHiddenTransfers === true || keys.some((key) => chain.systemConfig(key) !== undefined)
  )
}
