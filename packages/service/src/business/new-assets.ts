/**
 * Opens the member's account in the assets that others have created, so that they can pay it and send it invoices by its name.
 * @module
 */
import { fromHex, messageOf } from '@bcos-ts/common'
import { Backoff } from '@bcos-ts/common/internal'
import { readAccount } from '@bcos-ts/privacy/internal'
import { everyItem, type SigningAccount } from '@bcos-ts/sdk'
import { fail, unlessOutage, unlessRefused } from '../errors.ts'
import { MAIN } from '../store/keys.ts'
import { claimedName, claimOfEntry, hiddenAssetsOf, issuerOf } from './asset-claims.ts'
import type { AssetRef } from './group-memory.ts'
import type { Group } from './group.ts'
import { memberOf } from './parties.ts'
import { firstSharedBlock } from './shipped.ts'
import { textsIn } from './texts-in.ts'

/**
 * How many assets of each creator are adopted automatically. A hidden asset costs every member a transaction, while a public one
 * costs only a line in a listing.
 */
const SHARES = { hidden: 20, public: 200 }
/** A refused opening can cost a transaction, so the pause after each refusal grows. */
const BACKOFF = { firstMs: 2000, maxMs: 600_000 }

/**
 * Returns the assets that members have created, up to the quota of each. Any contract can log the event, so it counts only if its
 * signer is the asset's issuer.
 */
export async function createdAssets(group: Group): Promise<readonly AssetRef[]> {
  const seen = group.newAssets
  const { index } = group.client
  const { indexedBlock: toBlock } = await index.status()
  const filter = {
    event: 'AssetCreated(string)',
    fromBlock: seen.nextBlock,
    toBlock,
    order: 'oldest',
  } as const
  for await (const { sender, contract, data } of toBlock < seen.nextBlock
    ? []
    : everyItem(index.events, filter)) {
    const [entry = ''] = data.length > 1000 ? [] : textsIn(fromHex(data), 1)
    if (claimedName(entry) === undefined) continue
    // In a group without hidden assets, a public asset has no entry.
    const { by, id, isHidden } = (await claimOfEntry(group, entry)) ?? {
      id: contract,
      isHidden: false,
      by: await group.parties.ofAddress(sender),
    }
    const kind = isHidden ? 'hidden' : 'public'
    // The unnamed keys of a member share one quota, and cannot use up that of the member itself.
    const share = `${kind} ${by.registeredBy === undefined ? memberOf(by) : `keys of ${by.registeredBy}`}`
    const count = seen.counts.get(share) ?? 0
    if (by.address !== sender || seen.byId.has(id) || count >= SHARES[kind]) continue
    seen.counts.set(share, count + 1)
    seen.byId.set(id, { id, isHidden })
    if (!isHidden) seen.publicEntry ??= entry
  }
  seen.nextBlock = Math.max(seen.nextBlock, toBlock + 1)
  return [...seen.byId.values()]
}

/**
 * Creates the account `main`, and opens it in new hidden assets. `done` has the assets that earlier calls have handled. A member
 * that has labelled accounts, and keeps all their keys elsewhere, gets no account. Throws `SERVICE_NOT_READY` while an opening is
 * refused, or the alliance's log lacks the label.
 */
export async function prepareMember(
  group: Group,
  done: Set<string>,
  mayWrite: () => Promise<boolean>,
): Promise<void> {
  const assets = await createdAssets(group)
  const waiting = assets.filter(({ id, isHidden }) => isHidden && !done.has(id))
  if (done.has('') ? waiting.length === 0 : assets.length === 0 && !(await hasBusiness(group)))
    return
  if (!(await mayWrite()) || (await keepsKeysElsewhere(group))) return
  const account = await group.inTurn(MAIN, () => group.writer(MAIN))
  // The empty text in `done` marks the account as labelled. The agent leaves the label out while group 1 has no quorum.
  if (await group.parties.hasLabel(`0x${account.address}`)) done.add('')
  await openIn(group, waiting, account, done)
  if (!done.has('')) fail('SERVICE_NOT_READY', `group 1 has not stored the label ${MAIN} yet`)
}

async function openIn(
  group: Group,
  waiting: readonly AssetRef[],
  account: SigningAccount,
  done: Set<string>,
): Promise<void> {
  const { refusals } = group.newAssets
  for (const { id } of waiting) {
    const { backoff = new Backoff(BACKOFF), dueMs = -Infinity } = refusals.get(id) ?? {}
    if (group.clock.nowMs() < dueMs) continue
    try {
      // Leave an account alone that the console has opened. It can be paid, even if the service lacks its viewing key.
      if ((await readAccount(group.hidden, id, account.address).catch(unlessRefused)) === undefined)
        await group.inTurn(MAIN, () => group.open(id, account))
      done.add(id)
      refusals.delete(id)
    } catch (error) {
      unlessOutage(error)
      refusals.set(id, {
        backoff,
        dueMs: group.clock.nowMs() + backoff.next(),
        text: `${id}: ${messageOf(error)}`,
      })
    }
  }
  if (refusals.size > 0)
    fail('SERVICE_NOT_READY', Array.from(refusals.values(), ({ text }) => text).join('; '))
}

/**
 * Publishes a viewing key for each account in an HSM, which cannot decrypt references with its signing key. If the account has no
 * hidden asset, it is opened in the empty entry of a public one.
 */
export async function publishViewingKeys(group: Group, done: Set<string>): Promise<void> {
  const { publicEntry } = group.newAssets
  if (publicEntry === undefined) return
  for (const name of group.accountNames().filter((one) => !done.has(`key of ${one}`))) {
    const account = await group.present(name).catch(unlessOutage)
    const address = `0x${account?.address}`
    if (account === undefined || !(await group.parties.hasLabel(address))) continue
    const isNeeded =
      (await group.keys.isInHardware(address, group.suite)) &&
      (await issuerOf(group, publicEntry)) !== undefined &&
      (await hiddenAssetsOf(group, address)).size === 0
    if (isNeeded)
      await group.inTurn(name, () => group.open(publicEntry, account)).catch(unlessOutage)
    done.add(`key of ${name}`)
  }
}

async function keepsKeysElsewhere(group: Group): Promise<boolean> {
  const names = group.accountNames()
  if (names.includes(MAIN)) return false
  const [ofConsole] = (await group.consoleAccount()) ?? []
  const hasKey = names.length > 0 || ofConsole !== undefined
  // A second account with the label `main` would make the name of the member ambiguous.
  const named = await group.parties.namedAddresses(hasKey ? MAIN : undefined)
  return named.length > 0 && !named.includes(ofConsole ?? '')
}

/**
 * Whether others may need this member's account even though no service has created an asset: the group has invoices, or the console
 * has an account in a hidden asset.
 */
async function hasBusiness(group: Group): Promise<boolean> {
  if ((await firstSharedBlock(group)) !== undefined) return true
  const [address] = (await group.consoleAccount()) ?? []
  return address !== undefined && (await hiddenAssetsOf(group, address)).size > 0
}
