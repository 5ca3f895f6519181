/**
 * Converts between a set of extensions and the fields in which genesis parameters, proposals, the statements of an
 * alliance and options name them. The first six extensions have fields of their own, which programs and stored statements
 * use. Every later one is named in the list `extensions`, so this file does not grow with the table.
 * @module
 */
import {
  type ExtensionName,
  extensionNames,
  type OptionalExtension,
  optionalExtensions,
  type PrivateExtension,
} from './table.ts'

/** Every field that names an extension. A value has some of them. */
export interface ExtensionFields {
  readonly extensions?: readonly string[] | undefined
  readonly ethereum?: { readonly chainId: number; readonly hasDirectCalls?: boolean } | undefined
  readonly ethereumChainId?: number | undefined
  readonly closed?: object | undefined
  readonly rules?: { readonly hasHiddenTransfers?: boolean } | undefined
  readonly hasDirectCalls?: boolean | undefined
  readonly hasHiddenTransfers?: boolean | undefined
  readonly hasHiddenSettlement?: boolean | undefined
  readonly privateExtensions?: readonly string[] | undefined
}

const PRIVATE_EXTENSIONS: readonly PrivateExtension[] = ['hidden_settlement', 'documents']

/** The extensions that the fields name, in the order of the table. Unknown names are left out. */
export function extensionsOf(fields: ExtensionFields): ReadonlySet<ExtensionName> {
  const { extensions = [], privateExtensions = [], ethereum, rules } = fields
  const hasOwnField: Partial<Record<ExtensionName, boolean | undefined>> = {
    ethereum: (ethereum ?? fields.ethereumChainId) !== undefined,
    hidden_transfers: rules?.hasHiddenTransfers ?? fields.hasHiddenTransfers,
    closed_group: fields.closed !== undefined,
    direct_calls: ethereum?.hasDirectCalls ?? fields.hasDirectCalls,
    hidden_settlement: fields.hasHiddenSettlement,
  }
  const listed = new Set([...extensions, ...privateExtensions])
  return new Set(extensionNames().filter((name) => hasOwnField[name] === true || listed.has(name)))
}

/** Whether an extension is named in the list `extensions`, because it has no field of its own. */
export function isListedExtension(name: ExtensionName): boolean {
  return extensionNames().indexOf(name) > extensionNames().indexOf('documents')
}

/** The two lists of names that genesis parameters and the statements of an alliance have. */
export interface ExtensionLists {
  readonly privateExtensions?: readonly PrivateExtension[]
  readonly extensions?: readonly ExtensionName[]
}

/** The lists for a set of extensions. An empty list is left out. */
export function extensionListsOf(names: ReadonlySet<string>): ExtensionLists {
  const privateExtensions = PRIVATE_EXTENSIONS.filter((name) => names.has(name))
  const extensions = extensionNames().filter((name) => names.has(name) && isListedExtension(name))
  return {
    ...(privateExtensions.length > 0 && { privateExtensions }),
    ...(extensions.length > 0 && { extensions }),
  }
}

/** The names that `privateExtensions` of a request to an agent can have: all optional ones without a field of their own. */
export function privateExtensionsIn(names: readonly unknown[] = []): readonly OptionalExtension[] {
  return optionalExtensions().filter((name) => name !== 'hidden_transfers' && names.includes(name))
}

/** The fields in which a request to an agent names the chosen extensions. Agents of all releases read this form. */
export function requestFieldsOf(chosen: readonly OptionalExtension[]): {
  readonly hasHiddenTransfers?: boolean
  readonly privateExtensions?: readonly OptionalExtension[]
} {
  const privateExtensions = privateExtensionsIn(chosen)
  return {
    ...(chosen.includes('hidden_transfers') && { hasHiddenTransfers: true }),
    ...(privateExtensions.length > 0 && { privateExtensions }),
  }
}
