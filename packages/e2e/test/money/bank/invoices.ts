/**
 * A creditor claims its invoices, and the service of the debtor is asked to confirm each claim. It must confirm each content once.
 * @module
 */
import { join } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import { Cns, NativeContract } from '@bcos-ts/sdk'
import { type Operation, operationOf } from '@bcos-ts/service/internal'
import { Prng } from '@bcos-ts/testing/simulator'
import type { DocumentSteps } from './documents.ts'
import { Violation } from './findings.ts'
import { MemberService } from './member-service.ts'
import { describe, type InvoiceAction, MEMBERS, type Plan } from './plan.ts'
import type { ServiceParts } from './service.ts'
import { until } from './time.ts'

/** The positions of their nodes. */
const [DEBTOR, CREDITOR] = [1, 2] as const
/** All invoices have this size, so only their content tells them apart. */
const BYTES = 90

/** Seeds from 4000 on get the step if they have documents. */
export function withInvoices(plan: Plan): Plan {
  const { seed, features, steps } = plan
  if (seed < 4000 || features.groups[1].hasDocuments !== true) return plan
  const random = new Prng(seed + 7)
  const claims = [
    { text: 'invoice A' },
    { text: 'invoice A', isSameDocument: true, isAfterRestore: random.chance(0.5) },
    { text: 'invoice B' },
    { text: 'invoice A', isAfterRestore: random.chance(0.5) },
  ]
  // The creditor deploys the register, and a vote for an operator could forbid that.
  const vote = steps.findIndex((step) => describe(step).includes('operator'))
  const at = random.below(1 + (vote < 0 ? steps.length : vote))
  return { ...plan, steps: steps.toSpliced(at, 0, { kind: 'invoices', group: 1, claims }) }
}

/** Resolves with what has happened, for the counts. */
export async function claimInvoices(
  parts: ServiceParts,
  documents: DocumentSteps,
  { claims }: InvoiceAction,
): Promise<readonly string[]> {
  const { books, report } = parts
  const group = String(books.group.id)
  const lost = new Set<unknown>()
  const [creditor, debtor] = [serviceOf(parts, CREDITOR, lost), serviceOf(parts, DEBTOR, lost)]
  const confirmed = new Set<string>()
  const happened: string[] = []
  try {
    for (const [at, { text, isSameDocument, isAfterRestore }] of claims.entries()) {
      if (isSameDocument !== true) await sendInvoice(documents, text)
      const document = documents.latestId
      // A shrunk plan may have lost its documents.
      if (document === undefined) break
      const key = `claim-${at}`
      const { result, problem } = await outcomeOf(parts, CREDITOR, () =>
        creditor
          .client()
          .call('createReceivable', { group, document, debtor: 'debtor', wait: 1 }, { key }),
      )
      const receivable = result?.receivable
      if (receivable === undefined)
        throw new Violation('access', 'a creditor cannot claim its invoice', problem?.message)
      if (isAfterRestore === true) await debtor.maintain('restore')
      const answer = await outcomeOf(parts, DEBTOR, () =>
        debtor.client().call('confirmReceivable', { group, receivable, wait: 1 }, { key }),
      )
      const isConfirmed = await isConfirmedOnChain(parts, receivable)
      if (isConfirmed && confirmed.has(text))
        report('once', 'a debtor confirms an invoice twice', describe(claims[at]))
      if (!isConfirmed && !confirmed.has(text))
        report('access', 'a debtor cannot confirm a new invoice', answer.problem?.message)
      confirmed.add(text)
      happened.push(isConfirmed ? 'invoice confirmed' : 'invoice refused')
    }
    if (happened.length === 0) return happened
    await loseInvoice(parts, documents, { creditor, debtor, lost, loss: 'lost' })
    await loseInvoice(parts, documents, { creditor, debtor, lost, loss: 'erased' })
  } finally {
    await Promise.all([creditor.stop(), debtor.stop()])
  }
  return happened
}

/** The debtor confirms an invoice without its service, and then no node supplies that document. */
async function loseInvoice(
  parts: ServiceParts,
  documents: DocumentSteps,
  {
    creditor,
    debtor,
    lost,
    loss,
  }: {
    loss: 'lost' | 'erased'
    creditor: MemberService
    debtor: MemberService
    lost: Set<unknown>
  },
): Promise<void> {
  const { books, report } = parts
  const common = { group: String(books.group.id), wait: 1 }
  const claim = async (name: string) => {
    const key = `${loss}-${name}`
    await sendInvoice(documents, key)
    const request = { ...common, document: documents.latestId!, debtor: 'debtor' }
    const { result } = await outcomeOf(parts, CREDITOR, () =>
      creditor.client().call('createReceivable', request, { key }),
    )
    return result!.receivable!
  }
  const confirm = (key: string, receivable: number, lostUpTo?: number) =>
    outcomeOf(parts, DEBTOR, () =>
      debtor
        .client()
        .call('confirmReceivable', { ...common, receivable, lostUpTo }, { key: `${loss}-${key}` }),
    )
  const first = await claim('first')
  if (loss === 'lost') lost.add(documents.latestId)
  await (
    await registerFor(parts, MEMBERS[DEBTOR])
  ).write({ signature: 'confirm(uint256)', values: [first] })
  if (loss === 'erased')
    await documents.take({ kind: 'document', action: 'erase', node: CREDITOR, which: 0 })
  const next = await claim('next')
  const { problem } = await confirm('unaware', next)
  if (problem?.message.includes(`--lost-up-to ${first}`) !== true)
    report('once', 'a debtor is not warned of a lost invoice', problem?.message)
  for (const one of [
    await confirm('aware', next, first),
    await confirm('later', await claim('later')),
  ])
    if (one.state !== 'succeeded')
      report('access', 'a lost invoice blocks a debtor', one.problem?.message)
}

/** Each member signs with its root key, and uses its own node, which has its documents. */
function serviceOf(
  { folder, books, network, time }: ServiceParts,
  node: 1 | 2,
  lost: ReadonlySet<unknown>,
): MemberService {
  const accountsOf = (position: 1 | 2) => {
    const { address } = network.account(MEMBERS[position])
    return { root: address, main: address }
  }
  const self = node === DEBTOR ? 'debtor' : 'creditor'
  // The node is asked for a document that it does not have.
  const unlessLost = (value: unknown) => (lost.has(value) ? `0x${'00'.repeat(32)}` : value)
  return new MemberService({
    folder: join(folder, self),
    group: books.group.id,
    self,
    members: { debtor: accountsOf(DEBTOR), creditor: accountsOf(CREDITOR) },
    keys: { main: network.keysOf(network.keyOf(MEMBERS[node])).secretKey },
    time,
    connect: () => {
      const link = network.transport(node)
      return {
        request: (method, params) =>
          link.request(method, method === 'getDocumentPiece' ? params.map(unlessLost) : params),
        close: () => link.close(),
      }
    },
  })
}

function sendInvoice(documents: DocumentSteps, text: string): Promise<void> {
  const terms = { node: CREDITOR, to: DEBTOR, text, bytes: BYTES, isBrief: false }
  return documents.take({ kind: 'document', action: 'send', trouble: 'none', ...terms })
}

/** Repeats a request until it has an outcome. It begins when the index of the node has all blocks. */
async function outcomeOf(
  { books, network, time }: ServiceParts,
  node: number,
  request: () => Promise<Operation>,
): Promise<Operation> {
  const { index } = network.client(books.group.id, network.transport(node))
  const height = await network.agree(books.group.id)
  let operation: Operation | undefined
  await until(time, 'an operation on a receivable has an outcome', async () => {
    if ((await index.status()).indexedBlock < height) return false
    operation = await request().catch((error: unknown) => {
      const refused = operationOf(error)
      if (refused === undefined && !isBcosError(error, 'SERVICE_UNAVAILABLE')) throw error
      return refused
    })
    return operation !== undefined && operation.outcome !== 'unknown'
  })
  return operation!
}

async function registerFor(
  { books: { group }, network }: ServiceParts,
  name: Parameters<ServiceParts['network']['account']>[0],
): Promise<NativeContract> {
  await network.agree(group.id)
  const user = { client: group.client, account: network.account(name) }
  const [register] = await new Cns(user).selectByName('Receivables')
  return new NativeContract(user, register!.address)
}

async function isConfirmedOnChain(parts: ServiceParts, receivable: number): Promise<boolean> {
  const register = await registerFor(parts, 'bank')
  const [, , , isConfirmed] = await register.read({
    signature: 'claims(uint256)',
    values: [receivable],
    outputs: ['address', 'address', 'bytes32', 'bool'],
  })
  return isConfirmed === true
}
