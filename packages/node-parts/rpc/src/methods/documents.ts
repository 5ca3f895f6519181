import { bareHex, InvariantViolation, messageOf, to0x } from '@bcos-ts/common/internal'
import {
  DOCUMENT_PAGE,
  type DocumentService,
  PIECE_BYTES,
} from '@bcos-ts/protocol/internal/documents'
/**
 * The content of documents (protocol/documents §6). Only in this implementation.
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import { RpcError } from '../errors.ts'
import { type Call, memberGroupOf, type Method } from '../method.ts'
import { parseAddress, parseBytes } from '../params.ts'
import { implement } from './added.ts'

async function using<T>(
  call: Call,
  groupId: number,
  use: (documents: DocumentService) => T | Promise<T>,
): Promise<T> {
  const { documents } = memberGroupOf(call, groupId)
  if (documents === undefined)
    throw new RpcError('RPC_DOCUMENT', 'this server keeps no documents; ask the node')
  try {
    return await use(documents)
  } catch (error) {
    if (error instanceof RpcError || error instanceof InvariantViolation) throw error
    throw new RpcError('RPC_DOCUMENT', messageOf(error))
  }
}

function requireValid(isValid: boolean): void {
  if (!isValid) throw new RpcError('RPC_INVALID_PARAMS')
}

function idOf(text: string): string {
  const id = bareHex(text)
  requireValid(/^[0-9a-f]{64}$/.test(id))
  return id
}

function pieceOf(text: string): Uint8Array {
  requireValid(text.length <= 2 * PIECE_BYTES + 2)
  return parseBytes(text)
}

/** The method that reports the copies of documents. It says nothing about their content, so it is an ordinary reading method. */
export const getDocumentCopies: Method = implement(
  declared.getDocumentCopies,
  (call, [groupId, list]) =>
    using(call, groupId, (documents) => {
      const ids = list === '' ? [] : list.split(',', DOCUMENT_PAGE + 1)
      requireValid(ids.length <= DOCUMENT_PAGE)
      const member = documents.member()
      return {
        member: member && `0x${member}`,
        copies: ids.map((id) => documents.copyOf(idOf(id))),
      }
    }),
)

export const beginDocument: Method = implement(
  declared.beginDocument,
  (call, [groupId, account, manifest]) =>
    using(
      call,
      groupId,
      async (documents) =>
        `0x${await documents.begin(parseAddress(account), pieceOf(manifest), call.caller.client)}`,
    ),
)

export const putDocumentPiece: Method = implement(
  declared.putDocumentPiece,
  (call, [groupId, id, index, piece]) =>
    using(call, groupId, async (documents) => {
      await documents.put(idOf(id), index, pieceOf(piece))
      return true
    }),
)

export const getDocumentPiece: Method = implement(
  declared.getDocumentPiece,
  (call, [groupId, id, index]) => {
    requireValid(index >= 0)
    return using(call, groupId, async (documents) => to0x(await documents.piece(idOf(id), index)))
  },
)

export const checkDocuments: Method = implement(declared.checkDocuments, (call, [groupId]) =>
  using(call, groupId, (documents) => documents.check()),
)
