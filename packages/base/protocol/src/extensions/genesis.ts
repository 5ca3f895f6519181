/**
 * What a genesis file and block 0 say about the extensions that have no settings (protocol/extensions).
 * @module
 */
import { type ExtensionFields, extensionsOf } from './fields.ts'
import { type ExtensionName, EXTENSIONS, extensionsOfNewGroup } from './table.ts'

/**
 * Whether `NAME=true` in `[extensions]` gives block 0 the row `KEY=1` and nothing else. `direct_calls` is older than this
 * rule: every genesis file has its key in `[tx]`, and `enableEthereum` writes its row.
 */
export function isPlainExtension(name: ExtensionName): boolean {
  return EXTENSIONS[name].value === '1' && name !== 'direct_calls'
}

/** The plain extensions of a genesis, in the order of the table. */
export function plainExtensionsOf(genesis: ExtensionFields): readonly ExtensionName[] {
  return [...extensionsOf(genesis)].filter(isPlainExtension)
}

/** The keys in `[extensions]` of a new genesis file. The caller adds those of `ethereum` and `closed_group`, with their settings. */
export function genesisKeysOf(names: ReadonlySet<ExtensionName>): Record<string, string> {
  const keys: Record<string, string> = {}
  for (const name of names) {
    const { flagHelp, genesisKeys } = EXTENSIONS[name]
    if (isPlainExtension(name) || flagHelp !== undefined)
      Object.assign(keys, { [name]: 'true' }, genesisKeys)
  }
  // The template of a genesis file would switch it on.
  if (!names.has('ownership') && extensionsOfNewGroup(names).has('ownership'))
    keys['ownership'] = 'false'
  return keys
}
