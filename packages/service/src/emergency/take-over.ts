import { bareHex } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal'
import { decodeClosedGroup, GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol'
/**
 * The one command after a new root key: it retires the accounts that a thief may have, brings the guards over, and moves the assets.
 * The old keys never enter the new folder, except for the viewing keys, which only read.
 * @module
 */
import { GroupSignature } from '@bcos-ts/protocol/internal/hidden'
import { ownershipOf } from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/audit'
import type { Group } from '../business/group.ts'
import { rootOf } from '../business/parties.ts'
import { safe } from '../commands/desk.ts'
import { fail, problemOf, unlessRefused } from '../errors.ts'
import { ServiceGateway } from '../gateway.ts'
import { shownRule } from '../operations/approval.ts'
import { ACTIONS } from '../operations/record.ts'
import { addressOfKey, MAIN } from '../store/keys.ts'
import { NO_SETTINGS, parseSecret, parseSettings, Settings } from '../store/settings.ts'
import { Emergency, type EmergencyParts } from './emergency.ts'
import { lineOf, moveAssets } from './move-assets.ts'
import { FIRST_GROUP, successorFor } from './replace-account.ts'

const PERIOD_MS = 500
/** How long a group may stay without a new block while this member waits for it. */
const STANDSTILL_MS = 180_000
const ACCOUNT_NAME = /^[\p{L}\p{N}_-]{1,64}$/u

/** The last backup of the former folder. A thief may have written it. */
export interface FormerBackup {
  /** The address of the former root key. */
  readonly rootKey: string
  /** Whether the user has chosen another backup than the newest. */
  readonly isEarlier: boolean
  readonly secret: string | undefined
  readonly settings: string | undefined
  /** The texts of the service's keys, by the names of their files. */
  readonly accounts: ReadonlyMap<string, string>
  /** The addresses of the keys of the console. */
  readonly consoleAccounts: readonly string[]
  readonly viewingKeys: readonly string[]
  readonly restoreLogins: () => Promise<void>
}

/** For each old address, the account of the service that succeeds it. `undefined` gives it a successor of its own. */
type Successions = Map<string, string | undefined>

/** Without a backup, it replaces all accounts of former root keys, and brings no guards. It can be repeated. Resolves with what is left to do. */
export function takeOver(
  parts: EmergencyParts,
  former: FormerBackup | undefined,
): Promise<readonly string[]> {
  return Emergency.run(parts, async (emergency) => {
    const roots = await formerRootsOf(emergency)
    if (former === undefined ? roots.length === 0 : !roots.includes(former.rootKey))
      fail(
        'SERVICE_REFUSED',
        former === undefined
          ? 'this member has never had another root key; name the account to replace'
          : 'this recovery file does not belong to a former root key of this member',
      )
    for (const group of await emergency.groups()) await untilPassed(emergency, group, roots)
    const successions = await planSuccessions(emergency, former)
    await retire(emergency, successions)
    for (const text of former?.viewingKeys ?? [])
      await emergency.connection.keys.keepFormerViewingKey(text)
    try {
      await moveAssets(emergency, new Set(successions.keys()))
    } finally {
      if (former !== undefined) await bringGuards(emergency, former, roots[0] === former.rootKey)
    }
    for (const address of new Set(await parts.inherited()))
      emergency.left.push(
        `${address} may not write, and its key was not in the backup. If you trust that key, run "bcos-ts account register ${address}". Otherwise run "bcos-ts account replace ${address}"`,
      )
  })
}

async function formerRootsOf(emergency: Emergency): Promise<readonly string[]> {
  const { accounts } = await emergency.self()
  return accounts.flatMap(({ address, group }) => (group === undefined ? address : [])).slice(0, -1)
}

/** Waits until the node has the blocks in which the sealers have passed the accounts to the new root key. */
async function untilPassed(
  emergency: Emergency,
  group: Group,
  formerRoots: readonly string[],
): Promise<void> {
  const { client, parties, number } = group
  let [height, stillMs, cause] = [-1, 0, '']
  const hasPassed = async (): Promise<boolean> => {
    const { blockNumber, knownHighestNumber } = await client.getSyncStatus()
    if (blockNumber > height) [height, stillMs] = [blockNumber, 0]
    emergency.parts.onProgress(
      `waiting for group ${number}: block ${height} of ${Math.max(height, knownHighestNumber)}`,
    )
    const closed = decodeClosedGroup(
      (await group
        .read(GROUP_MEMBERS_ADDRESS, GroupSignature.describe, 'string')
        .catch(unlessRefused)) ?? '',
    )
    if (closed === undefined) return height > 0 && height >= knownHighestNumber - 1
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
    // The node starts a group a moment after the agent has written its files.
    return hasPassed().catch(
      (error: unknown) => ((cause = ` (${problemOf(error).message})`), false),
    )
  })
}

/** The names of the key files count first, and then the labels. No account gets the money of another one, such as a customer's. */
async function planSuccessions(
  emergency: Emergency,
  former: FormerBackup | undefined,
): Promise<Successions> {
  const { keys, suite } = await emergency.connection.group(FIRST_GROUP)
  const { accounts } = await emergency.self()
  const files = [...(former?.accounts ?? [])].map(
    ([file, text]) => [addressOfKey(text, suite), file.replace(/\..*/, '')] as const,
  )
  const labelled = accounts
    .filter(({ isFormer }) => isFormer)
    .map(({ address, label = '' }) => [address, foldedName(label)] as const)
  const named = [...files, ...labelled.filter(([, label]) => former?.accounts.has(label) ?? true)]
  const others = former?.consoleAccounts ?? (await emergency.parts.inherited())
  const successions: Successions = new Map()
  for (const group of await emergency.groups()) {
    const own = new Set(await group.parties.ownAddresses())
    const starts = [...named, ...others.map((address) => [address, ''] as const)].filter(
      ([address = '']) => own.has(address),
    )
    const lines = await Promise.all(
      starts.map(async ([address = '', name]) =>
        (await lineOf(group, address)).map((one) => [one, name] as const),
      ),
    )
    for (const [address = '', name] of [
      ...starts.filter(([, one]) => one !== ''),
      ...lines.flat(),
    ]) {
      const isOld =
        starts.some(([one]) => one === address) ||
        (await keys.accountAt(address, suite)) === undefined
      if (isOld && !successions.has(address))
        successions.set(address, ACCOUNT_NAME.test(name) ? name : undefined)
    }
  }
  for (const [, name] of files.filter(([address]) => address === undefined))
    emergency.parts.onReport(
      safe(
        `Warning: the key of the account ${name} was in an HSM. Its successor is the key in keys/service/${name}.pem.`,
      ),
    )
  return successions
}

/** All keys stop before any asset moves. `main` is the first. */
async function retire(emergency: Emergency, successions: Successions): Promise<void> {
  const { keys, suite } = await emergency.connection.group(FIRST_GROUP)
  const groups = await emergency.groups()
  const root = rootOf(await emergency.self())
  const ordered = [...successions].toSorted(
    ([, a], [, b]) => Number(b === MAIN) - Number(a === MAIN),
  )
  for (const [address, name] of ordered) {
    if (name !== undefined && !keys.accountNames().includes(name))
      await keys.createAccount(name, suite)
    const owned = await Promise.all(groups.map(({ client }) => ownershipOf(client, address)))
    const group = groups.find((_, at) => owned[at]?.owner === root)
    if (group === undefined) continue
    const by =
      name === undefined
        ? await successorFor(emergency, address)
        : `0x${(await group.present(name)).address}`
    if (by !== address) await emergency.parts.replace(address, by)
  }
  for (const group of groups) {
    const names = (await group.parties.ownAddresses()).flatMap((one) => successions.get(one) ?? [])
    for (const name of new Set(names)) await group.writer(name)
  }
}

async function bringGuards(
  emergency: Emergency,
  former: FormerBackup,
  isFirstRoot: boolean,
): Promise<void> {
  const { init, onReport } = emergency.parts
  const secret = parseSecret(former.secret ?? '')
  const settings =
    former.settings === undefined
      ? { ...NO_SETTINGS, isNew: true as const }
      : parseSettings(former.settings)
  const hasPaid = settings.isNew !== true
  if (hasPaid ? secret === undefined : former.settings === undefined && secret !== undefined)
    fail(
      'SERVICE_DAMAGED',
      'the backup lacks the secret or the settings of the service; choose another one with --backup',
    )
  const { content: own } = new Settings(init.folder, false)
  // A repetition must not bring back a token that was removed since.
  if (!own.former?.rootKeys.includes(former.rootKey)) await former.restoreLogins()
  if (!hasPaid && !isFirstRoot)
    return void emergency.left.push(
      'the former folder has never got the guards either; run "bcos-ts recover --take-over" with the recovery file before it',
    )
  const heights: Record<string, number> = {}
  for (const { number, client } of await emergency.groups())
    heights[number] = await client.getBlockNumber()
  const gateway = new ServiceGateway(init, { hasThread: false })
  try {
    await gateway.send({
      name: 'takeOverGuards',
      guards: { rootKey: former.rootKey, isEarlier: former.isEarlier, secret, settings, heights },
    })
  } finally {
    await gateway.close()
  }
  onReport(
    'The service knows its earlier idempotency keys. A thief can have changed the backup, so check these rules:',
  )
  const { approvalRules } = new Settings(init.folder, true).content
  for (const group of await emergency.groups())
    await emergency.report(
      group,
      ACTIONS.setApprovalRule.text({ rule: shownRule(approvalRules[group.number]) }),
    )
  return undefined
}
