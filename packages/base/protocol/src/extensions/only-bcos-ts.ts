import type { BlockStore } from '../ports/block-store.ts'
import { DEFAULT_RULES, type VersionRules } from '../version.ts'
import { extensionNames, EXTENSIONS } from './table.ts'
import { hasExtension } from './vote.ts'

/**
 * The protocol extensions that depend on no other extension. A group that has any extension
 * therefore has one of these.
 */
const BASE_EXTENSIONS = extensionNames().filter((name) => EXTENSIONS[name].needs === undefined)

/** Whether the group has an extension, which C++ nodes cannot run. In such a group, every node that commits a block can prove it. */
export function hasOnlyBcosTs(
  chain: Pick<BlockStore, 'systemConfig'>,
  rules: VersionRules = DEFAULT_RULES,
): boolean {
  const terms = { rules, config: (key: string) => chain.systemConfig(key)?.value }
  return BASE_EXTENSIONS.some((name) => hasExtension(name, terms))
}
