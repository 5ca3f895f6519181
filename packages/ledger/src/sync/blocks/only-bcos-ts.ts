import { hasExtension, type VersionRules } from '@bcos-ts/protocol'
import { extensionNames, EXTENSIONS } from '@bcos-ts/protocol/internal/groups'
import type { BlockStore } from '@bcos-ts/protocol/ports'

/** Every other extension builds on one of these. */
const BASE_EXTENSIONS = extensionNames().filter((name) => EXTENSIONS[name].needs === undefined)

/** Whether the group has an extension. It then has no C++ member, so every node that commits a block can prove it. */
export function hasOnlyBcosTs(
  chain: Pick<BlockStore, 'systemConfig'>,
  rules: VersionRules,
): boolean {
  const terms = { rules, config: (key: string) => chain.systemConfig(key)?.value }
  return BASE_EXTENSIONS.some((name) => hasExtension(name, terms))
}
