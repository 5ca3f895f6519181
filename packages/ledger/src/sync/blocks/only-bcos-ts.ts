import { hasExtension, type VersionRules } from '@bcos-ts/protocol'
import { extensionNames, EXTENSIONS } from '@bcos-ts/protocol/internal/groups'
import type { BlockStore } from '@bcos-ts/protocol/ports'

/**
 * The protocol extensions that depend on no other extension. A group that has any extension
 * therefore has one of these.
 */
const BASE_EXTENSIONS = extensionNames().filter((name) => EXTENSIONS[name].needs === undefined)

/** Whether the group has an extension, which C++ nodes cannot run. In such a group, every node that commits a block can prove it. */
export function hasOnlyBcosTs(
  chain: Pick<BlockStore, 'systemConfig'>,
  rules: VersionRules,
): boolean {
  const terms = { rules, config: (key: string) => chain.systemConfig(key)?.value }
  return BASE_EXTENSIONS.some((name) => hasExtension(name, terms))
}
