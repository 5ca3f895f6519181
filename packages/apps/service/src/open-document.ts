import { isBcosError } from '@bcos-ts/common'
import { Client, Documents, type OpenDocument } from '@bcos-ts/sdk'
import { localTransport } from '@bcos-ts/sdk/internal'
import { localTokenOf } from '@bcos-ts/shell/internal'
import { findGroup } from './chain/group-names.ts'
import { refuse } from './errors.ts'
import type { ServiceInit } from './host.ts'

/** Reads the content of a document from the node, so that it does not pass through the service. */
export async function openDocument(
  { nodeUrl: url, nodeFolder, host }: ServiceInit,
  group: string,
  id: string,
): Promise<OpenDocument> {
  const groupId = findGroup(await host.groups(), group)?.number ?? 0
  const client = new Client({
    transport: localTransport({ url, getToken: localTokenOf(nodeFolder) }),
    groupId,
  })
  return new Documents({ client }).open(id).catch((error: unknown) => {
    if (isBcosError(error, 'SDK_RPC_ERROR')) refuse('unreadDocument', { message: error.message })
    throw error
  })
}
