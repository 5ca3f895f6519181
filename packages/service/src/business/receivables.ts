/**
 * Claims to the payment of invoices, in the one register of a group.
 * @module
 */
import { createHash } from 'node:crypto'
import { bytesToBigInt } from '@bcos-ts/common'
import { everyItem, type OpenDocument } from '@bcos-ts/sdk'
import type { Page, Receivable } from '../api/types.ts'
import { fail, unlessOutage, unlessRefused } from '../errors.ts'
import type { Actions, Plan, Step } from './action.ts'
import { findContent, findDocument, shownDocument } from './documents.ts'
import type { Group } from './group.ts'
import { actingFor } from './money.ts'
import { isAddress, memberOf, partyText } from './parties.ts'
import { ensureShared, findShared } from './shipped.ts'

const CONFIRMED = 'Confirmed(uint256,address)'
const COMPARED_MAX = 100

async function claimOf(
  group: Group,
  register: string,
  number: number | bigint,
): Promise<readonly string[]> {
  const outputs = ['address', 'address', 'bytes32', 'bool']
  return (
    await group.hidden
      .at(register)
      .read({ signature: 'claims(uint256)', values: [number], outputs })
  ).map(String)
}

/** Throws `SERVICE_NOT_FOUND`. */
export async function getReceivable(group: Group, number: number): Promise<Receivable> {
  const register = await findShared(group, 'Receivables')
  const owner =
    register &&
    (await group.read(register, 'ownerOf(uint256)', 'address', number).catch(unlessRefused))
  if (register === undefined || owner === undefined)
    return fail('SERVICE_NOT_FOUND', `the group has no receivable ${number}`)
  const [creditor = '', debtor = '', document = '', isConfirmed] = await claimOf(
    group,
    register,
    number,
  )
  const record = await findDocument(group, document).catch(unlessOutage)
  const owing = await group.parties.ofAddress(debtor, () =>
    confirmedAt(group, register, number, debtor),
  )
  return {
    number,
    creditor: await group.parties.ofAddress(creditor),
    debtor: owing,
    owner: await group.parties.ofAddress(owner),
    document,
    documentName: record && (await shownDocument(group, record)).name,
    // An unnamed key cannot make a debt of the member that has registered it.
    isConfirmed: isConfirmed === 'true' && owing.registeredBy === undefined,
  }
}

/** The time of the first confirmation; `Infinity` without one. */
async function confirmedAt(
  { client }: Group,
  contract: string,
  number: number,
  debtor: string,
): Promise<number> {
  const filter = { contract, event: CONFIRMED, party: debtor, order: 'oldest' } as const
  for await (const { topics, time } of everyItem(client.index.events, filter))
    if (Number(topics[1]) === number) return time
  return Infinity
}

export async function listReceivables(
  group: Group,
  before: number,
  limit: number,
): Promise<Page<Receivable>> {
  const register = await findShared(group, 'Receivables')
  const last = Math.min(
    before - 1,
    register === undefined ? 0 : Number(await group.read(register, 'count()', 'uint256')),
  )
  const first = Math.max(1, last - limit + 1)
  const items: Receivable[] = []
  for (let number = last; number >= first; number--) items.push(await getReceivable(group, number))
  return { items, ...(first > 1 && { next: String(first) }) }
}

/** The same file gets another id when it is sent again, so the content of the last confirmed invoices is compared. */
async function assertNoCopy(
  group: Group,
  register: string,
  { document }: Receivable,
): Promise<void> {
  const { items } = await group.client.index.events({
    contract: register,
    event: CONFIRMED,
    party: await group.parties.namedAddresses(),
    order: 'newest',
    limit: COMPARED_MAX,
  })
  const own = await findContent(group, document)
  let digest: string | undefined
  for (const { topics } of items) {
    const other = BigInt(topics[1] ?? 0)
    const [, , id = ''] = await claimOf(group, register, other)
    if (id === document) continue
    const earlier = await findContent(group, id)
    if (own === undefined || earlier?.size !== own.size) continue
    if ((digest ??= await digestOf(own)) === (await digestOf(earlier)))
      fail(
        'SERVICE_REFUSED',
        `this member has confirmed receivable ${other} for an invoice with the same content`,
      )
  }
}

async function digestOf(document: OpenDocument): Promise<string> {
  const hash = createHash('sha256')
  for await (const piece of document.pieces()) hash.update(piece)
  return hash.digest('hex')
}

/** Several members can name one document. The contract lets a debtor confirm all such claims, so the service refuses that. */
async function planConfirmation({
  group,
  terms: { receivable = 0 },
  account,
}: Step): Promise<Plan> {
  const claim = await getReceivable(group, receivable)
  const { debtor, creditor, document, isConfirmed } = claim
  const signer = await actingFor(
    group,
    account,
    debtor.address,
    `only ${debtor.name} confirms receivable ${receivable}`,
  )
  if (isConfirmed) fail('SERVICE_REFUSED', `receivable ${receivable} is confirmed already`)
  const { sender, name } = await shownDocument(group, await findDocument(group, document))
  if (sender.name !== memberOf(creditor))
    fail('SERVICE_REFUSED', `${creditor.name} claims an invoice that ${sender.name} has sent`)
  if (name === undefined)
    fail('SERVICE_NOT_READY', `this member does not have the invoice of receivable ${receivable}`)
  const register = (await findShared(group, 'Receivables')) ?? ''
  const { indexedBlock, latestBlock } = await group.client.index.status()
  const filter = {
    contract: register,
    event: CONFIRMED,
    party: await group.parties.namedAddresses(),
    fromBlock: (await findDocument(group, document)).block,
  }
  if (indexedBlock < latestBlock - 1)
    fail('SERVICE_UNAVAILABLE', `the index has reached block ${indexedBlock} of ${latestBlock}`)
  await assertNoCopy(group, register, claim)
  for await (const { topics } of everyItem(group.client.index.events, filter)) {
    const other = BigInt(topics[1] ?? 0)
    if ((await claimOf(group, register, other))[2] === document)
      fail('SERVICE_REFUSED', `this member has confirmed receivable ${other} for the same invoice`)
  }
  return {
    ...group.unsigned(register, { signature: 'confirm(uint256)', values: [receivable] }),
    signer,
  }
}

export const RECEIVABLES: Actions<'createReceivable' | 'confirmReceivable'> = {
  createReceivable: {
    approval: 'never',
    check: async (request, { group }) => {
      const { id, name, sender, recipients } = await shownDocument(
        group,
        await findDocument(group, request.document),
      )
      const debtor = await group.parties.checked(request.debtor)
      const key = isAddress(debtor) ? await group.parties.ofAddress(debtor) : undefined
      if (key?.registeredBy !== undefined)
        fail(
          'SERVICE_REFUSED',
          `${partyText(key)} cannot owe in the name of a member; name the member as the debtor`,
        )
      const [member] = (key?.name ?? debtor).split('/')
      if (!sender.isOwn || !recipients.some(({ party }) => party.name === member))
        fail('SERVICE_REFUSED', `this member has not sent that document to ${debtor}`)
      return { document: id, name, debtor }
    },
    plan: async ({ group, terms, account }) => {
      const register = await ensureShared(group, 'Receivables', account)
      const values = [await group.parties.address(terms.debtor ?? ''), terms.document ?? '']
      return group.unsigned(register, { signature: 'issue(address,bytes32)', values })
    },
    resultOf: ({ output }) => ({ receivable: Number(bytesToBigInt(output)) }),
    text: ({ name = 'a document', debtor }) =>
      `Create a receivable that ${debtor} owes for ${JSON.stringify(name)}`,
  },
  confirmReceivable: {
    approval: 'always',
    check: async ({ receivable }, { group }) => {
      const { documentName: name, creditor } = await getReceivable(group, receivable)
      return { receivable, name, to: creditor.name }
    },
    plan: planConfirmation,
    text: ({ receivable, to, name }) =>
      `Confirm the debt to ${to} in receivable ${receivable}${name === undefined ? '' : `, for ${JSON.stringify(name)}`}`,
  },
}
