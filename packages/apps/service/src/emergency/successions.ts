/**
 * After a change of the root key, gives each old account its own successor. A shared successor would mix the money of
 * different accounts, such as the member's own and a customer's.
 * @module
 */
import { bareHex } from '@bcos-ts/common/internal'
import { isPkcs11Uri } from '@bcos-ts/crypto/internal/pkcs11'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { GroupSignature } from '@bcos-ts/protocol/internal/hidden'
import { ownershipOf } from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Group } from '../chain/group.ts'
import { rootOf } from '../chain/parties.ts'
import { successionOf } from '../chain/successors.ts'
import { unlessRefused } from '../errors.ts'
import { MAIN } from '../host.ts'
import { addressOfKey } from '../store/keys.ts'
import type { Emergency, FormerBackup } from './emergency.ts'
import { successorFor } from './replace-account.ts'

const ACCOUNT_NAME = /^[\p{L}\p{N}_-]{1,64}$/u

/**
 * Maps the address of each old account to the name of the service account that replaces it. `undefined` means that a
 * key of the interactive console replaces it.
 */
type Successions = Map<string, string | undefined>

/**
 * After a change of the root key, retires the accounts whose keys are in the previous folder's backup, or all old
 * accounts if there is no backup. Resolves with their addresses.
 */
export async function retireFormerAccounts(
  emergency: Emergency,
  former: FormerBackup | undefined,
): Promise<ReadonlySet<string>> {
  const groups = await emergency.groups()
  const successions: Successions = new Map()
  for (const group of groups) await plan(successions, emergency, group, former)
  const root = rootOf(await emergency.self())
  const mainFirst = [...successions].toSorted(
    ([, a], [, b]) => Number(b === MAIN) - Number(a === MAIN),
  )
  for (const [address, name] of mainFirst) {
    const owned = await Promise.all(groups.map(({ client }) => ownershipOf(client, address)))
    const group = groups.find((_, at) => owned[at]?.owner === root)
    if (group === undefined) continue
    await emergency.attempt(group, `the successor of ${address}`, async () => {
      const by = await (name === undefined
        ? successorFor(emergency, address)
        : serviceKey(group, name, former))
      if (by !== address) await emergency.parts.replace(address, by)
      if (name === undefined) await passLabel(emergency, group, [address, by])
    })
  }
  for (const group of groups) {
    const names = (await group.parties.ownAddresses()).flatMap((one) => successions.get(one) ?? [])
    for (const name of new Set(names))
      await emergency.attempt(group, `the account ${name}`, () =>
        serviceKey(group, name, former).then(() => group.writer(name)),
      )
  }
  return new Set(successions.keys())
}

/**
 * Adds the old accounts of one group to `successions`, each with the name of the account that replaces it. The name is
 * taken from the most trustworthy source: the key files in the backup, then the account's published name, and last the
 * name of an account that it has succeeded, which a thief may have arranged.
 */
async function plan(
  successions: Successions,
  emergency: Emergency,
  group: Group,
  former: FormerBackup | undefined,
): Promise<void> {
  const { keys, suite, parties } = group
  const own = new Set(await parties.ownAddresses())
  const files = Array.from(
    former?.accounts ?? [],
    ([file, text]) => [addressOfKey(text, suite) ?? '', file.replace(/\..*/, '')] as const,
  )
  const labelled = (await parties.self()).accounts
    .filter(({ isFormer }) => isFormer)
    .map(({ address, label = '' }) => [address, foldedName(label)] as const)
    .filter(([, label]) => former?.accounts.has(label) ?? true)
  const named = [...files, ...labelled].filter(
    ([address, name]) => own.has(address) && ACCOUNT_NAME.test(name),
  )
  const others = former?.consoleAccounts ?? [
    ...(await emergency.parts.inherited()),
    ...(await retiredAccounts(group)),
  ]
  const add = (address: string, name: string | undefined) =>
    successions.set(address, successions.get(address) ?? name)
  for (const [address, name] of named) add(address, name)
  for (const [first, name] of [
    ...named,
    ...others.filter((one) => own.has(one)).map((one) => [one, undefined] as const),
  ]) {
    // Also replace every successor of the old account, because a thief may have named it. Skip a successor whose key this
    // folder has, because an earlier run of this command has named that one.
    for (const address of await successionOf(group, first))
      if (address === first || (await keys.accountAt(address, suite)) === undefined)
        add(address, name)
  }
}

/**
 * Returns this member's accounts that a thief, or an earlier run of this command, has already retired. An account is
 * left out if it has a working successor whose key is not in this folder, because the member keeps that key elsewhere.
 */
async function retiredAccounts(group: Group): Promise<readonly string[]> {
  const found: string[] = []
  for (const address of await group.parties.ownAddresses()) {
    const acting =
      (await group
        .read(SUCCESSORS_ADDRESS, GroupSignature.actingAccount, 'address', address)
        .catch(unlessRefused)) ?? address
    if (acting === address) continue
    if (
      acting === `0x${ZERO_ADDRESS}` ||
      (await group.keys.accountAt(acting, group.suite)) !== undefined
    )
      found.push(address)
  }
  return found
}

/** Creates the key of an account of the service unless it exists. Resolves with its address. */
async function serviceKey(
  group: Group,
  name: string,
  former: FormerBackup | undefined,
): Promise<string> {
  if (!group.keys.accountNames().includes(name)) {
    const refusal = isPkcs11Uri(former?.accounts.get(name)?.trim() ?? '')
      ? `the key of ${name} was in an HSM; create a new one there, and write its URI into keys/service/${name}.pem`
      : undefined
    await group.keys.createAccount(name, group.suite, { refusal })
  }
  return `0x${(await group.present(name)).address}`
}

/**
 * Gives the successor the published name (label) of an old account. The agent does that by itself only for names that
 * the present root key has set.
 */
async function passLabel(
  emergency: Emergency,
  { number: group }: Group,
  [old, by]: readonly [string, string],
): Promise<void> {
  const { accounts } = await emergency.self()
  const label = accounts.find(({ address, isFormer }) => address === old && isFormer)?.label
  if (label !== undefined && !accounts.some((one) => one.address === by && one.label !== undefined))
    await emergency.parts.init.host.register({ account: bareHex(by), group, label })
}
