/**
 * The fields in which a statement names the extensions of a group.
 * @module
 */
import { ETHEREUM_CHAIN_ID_MAX } from '@bcos-ts/protocol/internal/ethereum'
import { extensionListsOf } from '@bcos-ts/protocol/internal/groups'
import type { GroupExtensionFields } from './content.ts'
import type { Fields } from './fields.ts'

/**
 * Reads a statement's extension fields. Invalid values and unknown names are dropped instead of rejected, because
 * stored logs can have such a statement as accepted.
 */
export function readGroupExtensions(fields: Fields): GroupExtensionFields {
  const ethereumChainId = fields.countIfValid('ethereumChainId', ETHEREUM_CHAIN_ID_MAX)
  const hasHiddenTransfers = fields.is('hasHiddenTransfers', true)
  const hasBase = (name: string): boolean => hasHiddenTransfers || name !== 'hidden_settlement'
  // Accept each extension only in the list to which it belongs, because lower revisions look for it only there.
  const { privateExtensions } = extensionListsOf(
    new Set(fields.textsIfValid('privateExtensions', hasBase)),
  )
  const { extensions } = extensionListsOf(new Set(fields.textsIfValid('extensions', () => true)))
  return {
    ...(ethereumChainId !== undefined && { ethereumChainId }),
    ...(hasHiddenTransfers && { hasHiddenTransfers }),
    ...(privateExtensions && { privateExtensions }),
    ...(extensions && { extensions }),
  }
}

/** Copies the fields that name extensions: from a statement to its group, and from the group to its genesis. */
export function extensionFieldsOf(source: GroupExtensionFields): GroupExtensionFields {
  const { ethereumChainId, hasHiddenTransfers, privateExtensions, extensions } = source
  return {
    ...(ethereumChainId !== undefined && { ethereumChainId }),
    ...(hasHiddenTransfers && { hasHiddenTransfers }),
    ...(privateExtensions && { privateExtensions }),
    ...(extensions && { extensions }),
  }
}
