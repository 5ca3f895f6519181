/**
 * Opens the member's account in the assets that others have created, so that they can pay it and send it invoices by its name.
 * @module
 */
import { Backoff, fromHex, messageOf } from '@bcos-ts/common/internal'
import { readAccount } from '@bcos-ts/privacy/internal'
import { everyItem, type SigningAccount } from '@bcos-ts/sdk'
import { refuse, unlessOutage, unlessRefused } from '../errors.ts'
import { MAIN } from '../host.ts'
import { claimedName, claimOfEntry, hiddenAssetsOf, issuerOf } from './asset-claims.ts'
import type { AssetRef } from './group-memory.ts'
import type { Group } from './group.ts'
import { memberOf } from './parties.ts'
import { firstSharedBlock } from './shipped.ts'
import { textsIn } from './texts-in.ts'

/**
 * How many assets of each creator this member adopts automatically. For a hidden asset, every member sends a
 * transaction that opens its account. A public asset only adds a line to the listing of assets, so that quota is
 * higher.
 */
const SHARES = { hidden: 20, public: 200 }
/**
 * The pauses between attempts to open an account in a hidden asset. They grow, because each refused attempt can cost a
 * transaction.
 */
const BACKOFF = { firstMs: 2000, maxMs: 600_000 }

/**
 * Returns the assets that members have created, up to a quota for each creator. Any contract can emit the event
 * `AssetCreated`, so an event counts only if the asset's issuer has signed its transaction.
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
    // A public asset is normally registered in the contract of hidden assets too. In a group without that contract, take the
    // contract that has emitted the event as the asset.
    const { by, id, isHidden } = (await claimOfEntry(group, entry)) ?? {
      id: contract,
      isHidden: false,
      by: await group.parties.ofAddress(sender),
    }
    const kind = isHidden ? 'hidden' : 'public'
    // All accounts that a member has registered without a name share one quota of assets. It is separate from the quota of
    // the member's named accounts, so that they cannot use that one up.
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
 * Creates the account `main`, and opens it in new hidden assets. `done` has the assets that earlier calls have handled.
 * No account is created for a member that already has named accounts and keeps their keys outside the service. Throws
 * `SERVICE_NOT_READY` while opening an account is refused, or while the alliance's log has not yet stored the account's
 * name.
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
  // The empty string in `done` records that the account's name (label) is published. The agent cannot publish it while group
  // 1, which stores the names, has no quorum.
  if (await group.parties.hasLabel(`0x${account.address}`)) done.add('')
  await openIn(group, waiting, account, done)
  if (!done.has(''))
    refuse('notReadyForOperator', { message: `group 1 has not stored the label ${MAIN} yet` })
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
      // Skip an account that is already open, for example by the interactive console. It can be paid even if the service
      // lacks its viewing key.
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
    refuse('notReadyForOperator', {
      message: Array.from(refusals.values(), ({ text }) => text).join('; '),
    })
}

/**
 * Publishes a viewing key for each account whose signing key is in an HSM. An HSM key cannot decrypt the reference
 * texts of payments, so payers need another key to encrypt them for. Opening an account in a hidden asset publishes
 * such a key. An account without one is therefore opened in the empty hidden asset that reserves a public asset's name.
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
  // If the member already has an account named `main` whose key is elsewhere, creating a second one would make payments to
  // the member ambiguous.
  const named = await group.parties.namedAddresses(hasKey ? MAIN : undefined)
  return named.length > 0 && !named.includes(ofConsole ?? '')
}

/**
 * Whether other members may need to pay this one although no member's service has created an asset. That is so if the
 * group has invoices, or if this member's interactive console has an account in a hidden asset.
 */
async function hasBusiness(group: Group): Promise<boolean> {
  if ((await firstSharedBlock(group)) !== undefined) return true
  const [address] = (await group.consoleAccount()) ?? []
  return address !== undefined && (await hiddenAssetsOf(group, address)).size > 0
}
