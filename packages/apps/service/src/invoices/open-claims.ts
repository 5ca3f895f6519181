/**
 * Keeps in the journal which open receivables a member owes or owns. The contracts have no list for an account, so the service
 * reads each receivable of the group once, and again only after one of its events.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal'
import { everyItem } from '@bcos-ts/sdk'
import type { ScopeWithNotes } from '../chain/action.ts'
import type { OpenClaim, OpenClaims } from '../chain/group-memory.ts'
import type { Group } from '../chain/group.ts'
import { ServiceError } from '../errors.ts'
import { claimCount, findClaim, invoiceContracts, isOpenFor } from './claims.ts'

const NOTE = 'open-claims-v1'
const AT_ONCE = 200
const INDEX_WAIT_MS = 10_000
/** The set of open receivables is saved to the journal after each change, and otherwise once in this many blocks. */
const BLOCKS_PER_NOTE = 1000

/** The form of {@link OpenClaims} in the journal. */
interface Note extends Omit<OpenClaims, 'open'> {
  readonly open: readonly (readonly [number: number, isConfirmed: boolean, version?: string])[]
}

/**
 * Returns the open receivables that this member owes or owns, by number. Throws `SERVICE_UNAVAILABLE` while the node's
 * index is behind.
 */
export function ownOpenClaims(scope: ScopeWithNotes): Promise<OpenClaims['open']> {
  return scope.group.invoices.openClaimUpdates.run(() => follow(scope))
}

function noted({ store }: ScopeWithNotes): OpenClaims | undefined {
  const note: Note | null = JSON.parse(store.note(NOTE) ?? 'null')
  if (note === null) return undefined
  const open = note.open.map(
    ([number, isConfirmed, version = versionAt(note.hash)]) =>
      [number, { isConfirmed, version }] as const,
  )
  return { ...note, open: new Map(open) }
}

async function follow(scope: ScopeWithNotes): Promise<OpenClaims['open']> {
  const { group, store } = scope
  const accounts = await group.parties.namedAddresses()
  const block = await indexedHeight(group)
  const hash = await group.client.getBlockHashByNumber(block)
  const known = group.invoices.openClaims ?? noted(scope)
  // The saved set of open receivables is unusable if the member has gained an account, which can have older receivables, or
  // if the node was restored and now has other blocks. In those cases, read all receivables again.
  const isUsable =
    known !== undefined &&
    accounts.every((one) => known.accounts.includes(one)) &&
    known.block <= block &&
    known.hash === (await group.client.getBlockHashByNumber(known.block).catch(unlessAbsent))
  const open = new Map(isUsable ? known.open : [])
  let count = isUsable ? known.count : 0
  const save = (): void => {
    const states = Array.from(
      open,
      ([number, one]) => [number, one.isConfirmed, one.version] as const,
    )
    const note: Note = { accounts, block, hash, count, open: states }
    store.setNote(NOTE, JSON.stringify(note))
  }
  const changed = isUsable && known.block < block ? await changedSince(group, known, block) : []
  const isWorthSaving = changed.length > 0 || (isUsable && era(known.block) < era(block))
  while (changed.length > 0)
    await update(group, open, { accounts, hash }, changed.splice(0, AT_ONCE))
  if (isWorthSaving) save()
  for (const last = await claimCount(group); count < last; save()) {
    // Drop the copy in memory, so that after a failure the next search continues from the progress in the journal.
    group.invoices.openClaims = undefined
    const first = count + 1
    const length = Math.min(AT_ONCE, last - count)
    const numbers = Array.from({ length }, (_, at) => first + at)
    await update(group, open, { accounts, hash }, numbers)
    count += length
  }
  group.invoices.openClaims = { accounts, block, hash, count, open }
  return open
}

const versionAt = (hash: string): string => hash.slice(2, 14)
const era = (block: number): number => Math.floor(block / BLOCKS_PER_NOTE)

/** For `catch`: ignores a missing block. A node that has started from a snapshot can lack an old one. */
function unlessAbsent(error: unknown): undefined {
  if (isBcosError(error, 'SDK_RPC_ERROR')) return undefined
  throw error
}

/** Returns the number of the latest block, after waiting until the node's index has reached it. */
async function indexedHeight({ client }: Group): Promise<number> {
  const block = await client.getBlockNumber()
  const error = () =>
    new ServiceError('SERVICE_UNAVAILABLE', `the index has not reached block ${block}`)
  await until(
    { periodMs: 100, timers: client.timers, limit: { ms: INDEX_WAIT_MS, error } },
    async () => (await client.index.status()).indexedBlock >= block,
  )
  return block
}

async function changedSince(group: Group, known: OpenClaims, toBlock: number): Promise<number[]> {
  const filter = { contract: await invoiceContracts(group), fromBlock: known.block + 1, toBlock }
  const numbers = new Set<number>()
  // The receivable's number is the third argument of `Transfer`, and the first of `Confirmed` and `Ended`.
  for await (const { topics } of everyItem(group.client.index.events, filter))
    numbers.add(Number(topics[3] ?? topics[1]))
  return [...numbers].filter((one) => one <= known.count)
}

async function update(
  group: Group,
  open: Map<number, OpenClaim>,
  { accounts, hash }: Pick<OpenClaims, 'accounts' | 'hash'>,
  numbers: readonly number[],
): Promise<void> {
  const version = versionAt(hash)
  for (const number of numbers) open.delete(number)
  const [, book] = await invoiceContracts(group)
  if (book === undefined) {
    for (const number of numbers) {
      const claim = await findClaim(group, number)
      if (claim && isOpenFor(claim, accounts))
        open.set(number, { isConfirmed: claim.isConfirmed, version })
    }
    return
  }
  const answer = await group.hidden.at(book).read({
    signature: 'statesOf(uint256[],address[])',
    values: [numbers, accounts],
    outputs: ['bool[]', 'bool[]'],
  })
  const [isOpen = [], isConfirmed = []] = answer.map((list) => [list].flat())
  for (const [at, number] of numbers.entries())
    if (isOpen[at] === true) open.set(number, { isConfirmed: isConfirmed[at] === true, version })
}
