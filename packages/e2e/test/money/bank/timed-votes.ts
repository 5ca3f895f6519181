/**
 * A closed group adopts `safe_rules_2` while votes to freeze accounts are open, and then days pass. A vote freezes an
 * account within seven days, and never later.
 * @module
 */
import { decodeClosedGroup, GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { GroupSignature } from '@bcos-ts/protocol/internal/hidden'
import { Governance, NativeAddress, NativeContract } from '@bcos-ts/sdk'
import { switchOn } from './extension.ts'
import { type KeyParts, sendVotes } from './key-clients.ts'
import { membersOf } from './node-files.ts'
import { GROUP_IDS, type Plan } from './plan.ts'

const DAY_MS = 86_400_000

/**
 * Seeds from 6000 on end with the step if a closed group has `safe_rules`. A bridge would lose its trust in those days, and a
 * group on its own thread has the real time.
 */
export function withTimedVotes(plan: Plan): Plan {
  const { groups, hasBridge, first, isSingle } = plan.features
  const group = GROUP_IDS.find((id) => groups[id].tableOwners === 'safe_rules')
  if (plan.seed < 6000 || group === undefined || hasBridge || isSingle || first === 'own thread')
    return plan
  return { ...plan, steps: [...plan.steps, { kind: 'timedVotes', group }] }
}

/** The accounts of the members that vote now. Earlier steps may have made one a witness. */
async function sealersOf({ books: { group }, network, features }: KeyParts) {
  const user = { client: group.client, account: network.account('bank') }
  const call = { signature: GroupSignature.describe, values: [], outputs: ['string'] }
  const [text] = await new NativeContract(user, GROUP_MEMBERS_ADDRESS).read(call)
  const { members = [] } = decodeClosedGroup(String(text)) ?? {}
  return membersOf(features, group.id)
    .map((name) => network.account(name))
    .filter(({ address }) => members.some((one) => one.member === address && one.role === 'sealer'))
}

/** Resolves with false if the group does not adopt the extension, or if one member decides alone. */
export async function voteOverDays(
  parts: KeyParts & { readonly folder: string },
): Promise<boolean> {
  const { books, network, features, time, report } = parts
  const { group } = books
  // A shrunk plan may have lost this feature.
  if (features.groups[group.id].access !== 'closed') return false
  const [early, ...late] = await sealersOf(parts)
  if (early === undefined) return false
  // The step must know the outcome of each call.
  network.leaders[group.id].cheat = undefined
  const governance = new Governance({ client: group.client, account: early })
  const freezes = async (name: string, voters: typeof late): Promise<boolean> => {
    const { address } = network.accountOfKey(name)
    const call = group.message(NativeAddress.chainGovernance, 'freezeAccount(address)', address)
    await sendVotes(parts, voters, call)
    await network.agree(group.id)
    return (await governance.getAccountStatus(address)).state === 'frozen'
  }
  // Together with the early vote these are a majority, and without it they are not.
  const others = late.slice(0, Math.floor((late.length + 1) / 2))

  for (const name of ['old in time', 'old too late']) if (await freezes(name, [early])) return false
  const adoption = { kind: 'switchOn', extension: 'safe_rules_2', chainId: 0 } as const
  if (!(await switchOn({ ...parts, group, isClosed: true }, adoption))) return false
  await network.agree(group.id)
  for (const name of ['new in time', 'new too late']) await freezes(name, [early])
  time.leap(6 * DAY_MS)
  for (const name of ['old in time', 'new in time'])
    if (!(await freezes(name, others))) report('access', 'a vote is lost within seven days', name)
  time.leap(2 * DAY_MS)
  for (const name of ['old too late', 'new too late'])
    if (await freezes(name, others)) report('access', 'a vote counts after seven days', name)
  return true
}
