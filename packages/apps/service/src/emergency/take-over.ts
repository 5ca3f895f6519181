/**
 * The command `recover --take-over`, which a member runs after getting a new root key. It retires the accounts whose
 * keys a thief may have, inherits the idempotency keys and approval rules of the previous folder, and moves the assets.
 * The old private keys never enter the new folder, except for the viewing keys, which cannot sign.
 * @module
 */
import { bareHex, messageOf, until } from '@bcos-ts/common/internal'
import { decodeClosedGroup, GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { GroupSignature } from '@bcos-ts/protocol/internal/hidden'
import { ownershipOf } from '@bcos-ts/sdk'
import { readGuardDoubts } from '@bcos-ts/shell/internal'
import type { PreviousFolderState } from '../call.ts'
import type { Group } from '../chain/group.ts'
import { rootOf } from '../chain/parties.ts'
import { fail, problemOf, refuse, unlessRefused } from '../errors.ts'
import { ServiceGateway } from '../gateway.ts'
import { follows } from '../guards/version.ts'
import type { ServiceInit } from '../host.ts'
import { shownRule } from '../operations/approval.ts'
import { ACTIONS } from '../operations/record.ts'
import {
  NO_SETTINGS,
  parseSecret,
  parseSettings,
  Settings,
  type SettingsContent,
} from '../store/settings.ts'
import { safe } from '../text.ts'
import { Emergency, type EmergencyParts, type FormerBackup } from './emergency.ts'
import { moveAssets } from './move-assets.ts'
import { retireFormerAccounts } from './successions.ts'

const PERIOD_MS = 500
/** How long a group may go without a new block before the wait for it to accept the new root key is given up. */
const STANDSTILL_MS = 180_000

/**
 * Replaces the accounts of an earlier root key and inherits its service's state, and resolves with the steps that
 * remain for a person. It is safe to repeat. Without a backup, it replaces all accounts of earlier root keys, but
 * restores no idempotency keys or approval rules.
 */
export function takeOver(
  parts: EmergencyParts,
  former: FormerBackup | undefined,
): Promise<readonly string[]> {
  return Emergency.run(parts, async (emergency) => {
    const roots = await formerRootsOf(emergency)
    if (former === undefined ? roots.length === 0 : !roots.includes(former.rootKey))
      refuse('forOperator', {
        message:
          former === undefined
            ? 'this member has never had another root key; name the account to replace'
            : 'this recovery file does not belong to a former root key of this member',
      })
    const wait = async (group: Group): Promise<void> => {
      const work = () => untilPassed(emergency, group, roots)
      if (!(await emergency.attempt(group, 'all accounts', work)))
        emergency.skipped.add(group.number)
    }
    await Promise.all((await emergency.groups()).map(wait))
    const retired = await retireFormerAccounts(emergency, former)
    try {
      if (former !== undefined) await inheritState(emergency, former, roots)
    } catch (error) {
      // Report the error and continue, because a backup that a thief has corrupted must not prevent moving the assets to
      // safety.
      emergency.left.push(safe(`the idempotency keys and approval rules: ${messageOf(error)}`))
    }
    await moveAssets(emergency, retired)
    for (const address of new Set(await parts.inherited()))
      emergency.left.push(
        `${address} is not replaced, and may not write. If you trust that key, run "bcos-ts account register ${address}". Otherwise run "bcos-ts account replace ${address}"`,
      )
  })
}

async function formerRootsOf(emergency: Emergency): Promise<readonly string[]> {
  const { accounts } = await emergency.self()
  return accounts.flatMap(({ address, group }) => (group === undefined ? address : [])).slice(0, -1)
}

/** Waits until the node has the blocks in which the group has made the member's new root key the owner of its accounts. */
async function untilPassed(
  emergency: Emergency,
  group: Group,
  formerRoots: readonly string[],
): Promise<void> {
  const { client, parties, number } = group
  let [height, stillMs, cause] = [-1, 0, '']
  const hasPassed = async (): Promise<boolean> => {
    const { blockNumber, knownHighestNumber, peers } = await client.getSyncStatus()
    if (blockNumber > height) [height, stillMs] = [blockNumber, 0]
    emergency.parts.onProgress(
      `waiting for group ${number}: block ${height} of ${Math.max(height, knownHighestNumber)}`,
    )
    const closed = decodeClosedGroup(
      (await group
        .read(GROUP_MEMBERS_ADDRESS, GroupSignature.describe, 'string')
        .catch(unlessRefused)) ?? '',
    )
    if (closed === undefined) return peers.length > 0 && height >= knownHighestNumber - 1
    const root = bareHex(rootOf(await emergency.self()))
    if (
      !closed.members.some(
        ({ member, role, isWriter }) => member === root && (role === 'sealer' || isWriter),
      )
    )
      return false
    for (const address of await parties.ownAddresses())
      if (formerRoots.includes((await ownershipOf(client, address))?.owner ?? '')) return false
    return true
  }
  await until({ periodMs: PERIOD_MS, timers: emergency.connection.timers }, () => {
    if ((stillMs += PERIOD_MS) > STANDSTILL_MS)
      fail(
        'SERVICE_UNAVAILABLE',
        `group ${number} has not passed the accounts to the new root key yet${cause}; "bcos-ts doctor" says why`,
      )
    // Keep polling after an error, because the node starts a group a moment after the agent has written its files.
    return hasPassed().catch(
      (error: unknown) => ((cause = ` (${problemOf(error).message})`), false),
    )
  })
}

/** Parses the service's secret and settings in a backup. Throws `SERVICE_DAMAGED` if it has only one of the two files. */
function settingsIn(former: FormerBackup): Pick<PreviousFolderState, 'secret' | 'settings'> {
  const secret = parseSecret(former.secret ?? '')
  const settings = former.settings === undefined ? undefined : parseSettings(former.settings)
  if (settings === undefined ? secret !== undefined : secret === undefined && !settings.isNew)
    fail(
      'SERVICE_DAMAGED',
      'the backup lacks the secret or the settings of the service; choose another one with --backup',
    )
  return { secret, settings: settings ?? { ...NO_SETTINGS, isNew: true } }
}

/**
 * Takes over the viewing keys, logins, secret and settings from the backup of the previous folder. `roots` are the earlier root
 * keys, the oldest first.
 */
async function inheritState(
  emergency: Emergency,
  former: FormerBackup,
  roots: readonly string[],
): Promise<void> {
  const [{ init, onReport }, { rootKey, isEarlier }] = [emergency.parts, former]
  for (const text of former.viewingKeys) await emergency.connection.keys.keepFormerViewingKey(text)
  const { secret, settings } = settingsIn(former)
  const { rootKeys = [], hasGaps } = new Settings(init.folder, false).content.former ?? {}
  const later = roots.slice(roots.indexOf(rootKey) + 1)
  if (!hasGaps && !later.every((one) => rootKeys.includes(one)))
    refuse('forOperator', {
      message:
        'the member has had a later root key. Take over from its recovery file first, or run "bcos-ts operations start-anew" if that is lost',
    })
  // Restore the users and API tokens only when taking over from this root key for the first time, or from a backup that the
  // user has chosen. Repeating the command must not bring back a token that was removed since.
  const isTaken = isEarlier || !rootKeys.includes(rootKey)
  const doubts = isTaken ? await distrustReasonsOfBackup(init, former, settings, later) : undefined
  if (isTaken) await former.restoreLogins()
  const isComplete = !settings.isNew || rootKey === roots[0]
  const guards = {
    rootKey,
    isEarlier,
    isComplete,
    ...(doubts && { doubts }),
    secret,
    settings,
    ...(await chainFacts(emergency)),
  }
  const gateway = new ServiceGateway(init, { hasThread: false })
  try {
    await gateway.send({ name: 'takeOverGuards', guards })
  } finally {
    await gateway.close()
  }
  if (!isComplete)
    refuse('forOperator', {
      message:
        'the former folder has never got them either; take over from the recovery file before it',
    })
  onReport(
    'The service has its earlier idempotency keys. A thief can have changed the backup, so check these rules:',
  )
  const present = new Settings(init.folder, true)
  for (const group of await emergency.groups())
    await emergency.report(
      group,
      ACTIONS.setApprovalRule.text({ rule: shownRule(present.ruleOf(group.number)) }),
    )
  const { ofBackup } = readGuardDoubts(init.folder)
  if (ofBackup.length > 0)
    onReport(
      safe(
        `The service pays nothing yet, because these guards may not be the newest: ${ofBackup.join('; ')}. Take over from a newer backup, or check them with "bcos-ts operations confirm-guards".`,
      ),
    )
}

async function distrustReasonsOfBackup(
  { host }: ServiceInit,
  { rootKey, doubts, isEarlier }: FormerBackup,
  { version }: SettingsContent,
  laterRoots: readonly string[],
): Promise<readonly string[]> {
  if (isEarlier && laterRoots.length > 0) return ['they are from before the last root key']
  const noted = (await host.guardsInLog?.())?.former[rootKey]
  return follows(version, noted)
    ? doubts
    : [
        ...doubts,
        `the former folder has changed them after this backup, to version ${noted?.number}`,
      ]
}

/**
 * Reads two facts from the chain instead of from the backup, which a thief may have changed: the height of each group,
 * and the member's old named accounts. Those include every account that the previous service signed with, because a
 * service names each of its accounts.
 */
async function chainFacts(
  emergency: Emergency,
): Promise<Pick<PreviousFolderState, 'heights' | 'labelled'>> {
  const heights: Record<string, number | null> = {}
  for (const number of emergency.skipped) heights[number] = null
  for (const { number, client } of await emergency.groups())
    heights[number] = await client.getBlockNumber()
  const { accounts } = await emergency.self()
  return {
    heights,
    labelled: accounts
      .filter((one) => one.isFormer ?? one.removedLabel)
      .map(({ address }) => address),
  }
}
