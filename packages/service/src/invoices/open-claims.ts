/**
 * Keeps in the journal which open claims a member owes or owns. The register has no list for an account, so the service reads each
 * claim of the group once, and again only after an event of that claim.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal'
import { everyItem } from '@bcos-ts/sdk'
import type { Scope } from '../business/action.ts'
import type { Group } from '../business/group.ts'
import { ServiceError } from '../errors.ts'
import { claimCount, findClaim, invoiceContracts, isOpenFor } from './claims.ts'

const NOTE = 'open-claims-v1'
const AT_ONCE = 200
const INDEX_WAIT_MS = 10_000

export interface ScopeWithNotes extends Scope {
  readonly store: {
    note(name: string): string | undefined
    setNote(name: string, text: string): void
  }
}

/** Whether each claim is confirmed, by its number. */
type OpenClaims = Map<number, boolean>

/** `open` is complete for these accounts, up to the number `count` and up to the block with this hash. */
interface Progress {
  readonly accounts: readonly string[]
  readonly block: number
  readonly hash: string
  readonly count: number
  readonly open: readonly (readonly [number, boolean])[]
}

/** Throws `SERVICE_UNAVAILABLE` while the index is behind. */
export function ownOpenClaims(scope: ScopeWithNotes): Promise<OpenClaims> {
  return scope.group.invoices.openClaimUpdates.run(() => follow(scope))
}

async function follow({ group, store }: ScopeWithNotes): Promise<OpenClaims> {
  const accounts = await group.parties.namedAddresses()
  const block = await indexedHeight(group)
  const hash = await group.client.getBlockHashByNumber(block)
  const stored: Progress | null = JSON.parse(store.note(NOTE) ?? 'null')
  // A further account can have old claims, and a restored node can have other blocks.
  const isUsable =
    stored !== null &&
    accounts.every((one) => stored.accounts.includes(one)) &&
    stored.block <= block &&
    stored.hash === (await group.client.getBlockHashByNumber(stored.block).catch(unlessAbsent))
  const open: OpenClaims = new Map(isUsable ? stored.open : [])
  let count = isUsable ? stored.count : 0
  const save = (): void => {
    const progress: Progress = { accounts, block, hash, count, open: [...open] }
    store.setNote(NOTE, JSON.stringify(progress))
  }
  if (isUsable && stored.block < block) {
    const changed = await changedSince(group, stored, block)
    while (changed.length > 0) await update(group, open, accounts, changed.splice(0, AT_ONCE))
    save()
  }
  for (const last = await claimCount(group); count < last; save()) {
    const first = count + 1
    const length = Math.min(AT_ONCE, last - count)
    const numbers = Array.from({ length }, (_, at) => first + at)
    await update(group, open, accounts, numbers)
    count += length
  }
  return open
}

/** A node that has started from a snapshot can lack an old block. */
function unlessAbsent(error: unknown): undefined {
  if (isBcosError(error, 'SDK_RPC_ERROR')) return undefined
  throw error
}

/** The latest block, once the index has it. */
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

async function changedSince(group: Group, known: Progress, toBlock: number): Promise<number[]> {
  const filter = { contract: await invoiceContracts(group), fromBlock: known.block + 1, toBlock }
  const numbers = new Set<number>()
  // The number is the third argument of `Transfer`, and the first of `Confirmed` and `Ended`.
  for await (const { topics } of everyItem(group.client.index.events, filter))
    numbers.add(Number(topics[3] ?? topics[1]))
  return [...numbers].filter((one) => one <= known.count)
}

async function update(
  group: Group,
  open: OpenClaims,
  accounts: readonly string[],
  numbers: readonly number[],
): Promise<void> {
  for (const number of numbers) open.delete(number)
  const [, book] = await invoiceContracts(group)
  if (book === undefined) {
    for (const number of numbers) {
      const claim = await findClaim(group, number)
      if (claim && isOpenFor(claim, accounts)) open.set(number, claim.isConfirmed)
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
    if (isOpen[at] === true) open.set(number, isConfirmed[at] === true)
}
