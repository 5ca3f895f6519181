/**
 * Finds, lists and sends the documents of a member.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { DOCUMENTS_ADDRESS } from '@bcos-ts/protocol/internal/documents'
import {
  type DocumentRecord,
  Documents,
  type ListedDocument,
  type OpenDocument,
} from '@bcos-ts/sdk'
import { uploadDocument } from '@bcos-ts/sdk/internal'
import { openPieces } from '@bcos-ts/shell/internal/secrets'
import type { Document, Page } from '../api/types.ts'
import { refuse, unlessRefused } from '../errors.ts'
import type { Actions } from './action.ts'
import type { Group } from './group.ts'
import { memberOf, rootOf } from './parties.ts'

/** The most document records that are searched for one page of a listing. */
const SEARCHED_MAX = 2000
/**
 * How long the service assumes that the node still has an uploaded document. The node deletes an upload if its
 * transaction has not come within a day, and this is half of that.
 */
const UPLOAD_VALID_MS = 43_200_000

/** Finds a document by id or number. Throws `SERVICE_NOT_FOUND` if the group has no such document. */
export async function findDocument(
  { client }: Group,
  text: string,
): Promise<DocumentRecord & { readonly position?: number }> {
  const documents = new Documents({ client })
  const [listed] = /^\d{1,9}$/.test(text)
    ? await documents.list({ before: Number(text) + 1, limit: 1 })
    : []
  if (listed?.position === Number(text)) return listed
  const found = /^0x[0-9a-f]{64}$/i.test(text)
    ? await documents.get(text).catch(unlessRefused)
    : undefined
  return found ?? refuse('noSuchDocument', { document: text })
}

export async function shownDocument(
  group: Group,
  record: DocumentRecord & { readonly position?: number },
): Promise<Document> {
  const { id, position, erasedBlock, sentMs } = record
  const { parties } = group
  const sender = await parties.ofAddress(record.sender)
  const signer = await parties.ofAddress(record.account, () => sentMs)
  const recipients = await Promise.all(
    record.recipients.map(async ({ member, status }) => ({
      party: await parties.ofAddress(member),
      status,
    })),
  )
  const isParty = sender.isOwn || recipients.some(({ party }) => party.isOwn)
  // If the node lacks the document's content, show the document without name and size. Reading the document then reports
  // why.
  const content = isParty ? await findContent(group, id) : undefined
  return {
    id,
    number: position,
    name: content?.name,
    size: content?.size,
    sender,
    ...(memberOf(signer) !== memberOf(sender) && { signer }),
    recipients,
    isErased: erasedBlock !== undefined,
    time: new Date(sentMs).toISOString(),
  }
}

/** Opens the content of a document. `undefined` if the document is erased, or the node lacks it. */
export const findContent = ({ client }: Group, id: string): Promise<OpenDocument | undefined> =>
  new Documents({ client }).open(id).catch(unlessMissing)

function unlessMissing(error: unknown): undefined {
  if (isBcosError(error, 'SDK_RPC_ERROR') || isBcosError(error, 'PROTOCOL_DOCUMENT'))
    return undefined
  throw error
}

export async function isOwnDocument(
  { parties }: Group,
  { sender, recipients }: DocumentRecord,
): Promise<boolean> {
  const { accounts } = await parties.self()
  const members = new Set([sender, ...recipients.map(({ member }) => member)])
  return accounts.some(({ address, group }) => group === undefined && members.has(address))
}

export async function listDocuments(
  group: Group,
  before: number,
  limit: number,
): Promise<Page<Document>> {
  const documents = new Documents({ client: group.client })
  const items: Document[] = []
  for (
    let searched = 0;
    before > 0 && items.length < limit && searched < SEARCHED_MAX;
    searched += 100
  ) {
    const records = await documents.list({ before, limit: 100 })
    if (records.length === 0) before = 0
    for (const record of records) {
      if (items.length === limit) break
      if (await isOwnDocument(group, record)) items.push(await shownDocument(group, record))
      before = record.position
    }
  }
  return { items, ...(before > 0 && { next: String(before) }) }
}

/** The documents of all members from a block on, the oldest first. */
export async function* documentsFrom(
  { client }: Group,
  block: number,
): AsyncGenerator<ListedDocument> {
  const documents = new Documents({ client })
  const [last] = await documents
    .list({ limit: 1 })
    .catch((error: unknown) =>
      isBcosError(error, 'PROTOCOL_DOCUMENT') ? [] : Promise.reject(error),
    )
  if (last === undefined || last.block < block) return
  let [low, high] = [0, last.position]
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    const [record] = await documents.list({ before: middle + 1, limit: 1 })
    if ((record?.block ?? 0) < block) low = middle + 1
    else high = middle
  }
  for (; low <= last.position; low += 100) {
    const before = Math.min(low + 100, last.position + 1)
    yield* (await documents.list({ before, limit: before - low })).toReversed()
  }
}

export const DOCUMENTS: Actions<'sendDocument'> = {
  sendDocument: {
    approval: 'never',
    check: async ({ name, to }, { group }) => {
      const members = await Promise.all(to.split(/[,，]/).map((one) => group.parties.member(one)))
      const self = members.find(({ isSelf }) => isSelf)
      if (self !== undefined) refuse('sentToSelf', { name: self.name })
      return { name, to: [...new Set(members.map((one) => one.name))].join(',') }
    },
    plan: async ({ group, terms: { name, to }, payload: { upload = '' }, account }) => {
      const members = await Promise.all(to.split(',').map((one) => group.parties.member(one)))
      const content = await openPieces(upload).catch(() => refuse('uploadGone'))
      const contract = async () => group.contract(account, DOCUMENTS_ADDRESS)
      const { id, call } = await uploadDocument(
        group.client,
        { name, content, to: members.map(rootOf) },
        contract,
      )
      return {
        ...group.unsigned(DOCUMENTS_ADDRESS, call),
        result: { document: id },
        validMs: UPLOAD_VALID_MS,
      }
    },
    text: ({ name, to }) =>
      `Send the document ${JSON.stringify(name)} to ${to?.replaceAll(',', ', ')}`,
  },
}
