import { EXTENSION_KEYS, type VersionRules } from '@bcos-ts/protocol'
import type { BlockStore } from '@bcos-ts/protocol/ports'

/** Whether the group has an extension. It then has no C++ member, so every node that commits a block can prove it. */
export function hasOnlyBcosTs(
  chain: Pick<BlockStore, 'systemConfig'>,
  rules: VersionRules,
): boolean {
  const keys = Object.values(EXTENSION_KEYS)
  return (
    rules.hasHiddenTransfers === true || keys.some((key) => chain.systemConfig(key) !== undefined)
  )
}
