import type { AgreedGroup, Step } from '@bcos-ts/alliance/internal'
import { type ActualRoles, stepsOf } from '@bcos-ts/alliance/internal/agent'
/**
 * Gives a member of a closed group a new root key, with the votes that the agents of an alliance choose. Its node stays.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import { decodeClosedGroup, GROUP_MEMBERS_ADDRESS, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type { Group, Message } from './group.ts'
import { type KeyParts, sendBySdk, sendVotes } from './key-clients.ts'
import { type Member, RIVAL } from './key-plan.ts'
import { MEMBERS } from './plan.ts'
import { until } from './time.ts'

/** Enough for the fees of a plan. */
export const FEE_COINS: bigint = 10n ** 14n
const SET_ACCOUNTS = 'setAccounts(string,string)'
const SET_MEMBER = 'setMember(address,string,string)'

export async function replaceRootKey(parts: KeyParts, member: Member): Promise<void> {
  const { books, network, time } = parts
  const { group } = books
  const [formerKey, former] = [network.keyOf(member), network.account(member)]
  const key = `${formerKey}'`
  network.newRoots.set(member, { group: group.id, key })
  const { address } = network.account(member)
  group.name(key, address)
  books.model.replaceSealer(formerKey, key)
  if (group.hasGenesisCoins)
    await sendBySdk(parts, network.account('bank'), {
      to: address,
      data: EMPTY_BYTES,
      value: FEE_COINS,
    })
  const closed = (await rolesOf(parts, member)).closed!
  const at = closed.members.findIndex((one) => one.member === former.address)
  const agreed: AgreedGroup = {
    ...closed,
    number: group.id,
    name: 'bank',
    protection: 'closed',
    closingVotes: new Map(),
    isVersion2: true,
    members: closed.members.with(at, { ...closed.members[at]!, member: address }),
    formerKeys: [[former.address, address]],
  }
  await until(time, 'the new root key of a member seals', async () => {
    const actual = await rolesOf(parts, member)
    const votes = MEMBERS.map((name) => network.account(name)).flatMap((account) =>
      stepsOf(agreed, actual, account.address)
        .slice(0, 1)
        .map((step) => sendBySdk(parts, account, messageOf(group, step))),
    )
    await Promise.all(votes)
    const own = actual.closed?.members.find((one) => one.member === address)
    return votes.length === 0 && own?.role === 'sealer'
  })
  await network.agree(group.id)
  await tryFormerKey(parts, formerKey)
}

/** Its thief has the help of a member, and then of careless sealers. */
async function tryFormerKey(parts: KeyParts, key: string): Promise<void> {
  const { books, network, report } = parts
  const { group } = books
  const former = network.accountOfKey(key)
  const ask = (signature: string, ...values: readonly string[]): Message =>
    group.message(GROUP_MEMBERS_ADDRESS, signature, ...values)
  await sendBySdk(parts, network.account(RIVAL), ask(SET_ACCOUNTS, former.address, 'write'))
  const payment = await group.encode({ do: 'pay', asset: 'token', to: 'bob', amount: 7 }, group)
  if ((await sendBySdk(parts, former, payment)).isDone)
    report('keys', 'a replaced root key pays after another member has registered it')
  const voters = MEMBERS.slice(0, 3).map((name) => network.account(name))
  const nodeId = 'ab'.repeat(64)
  if (!(await sendVotes(parts, voters, ask(SET_MEMBER, former.address, 'observer', nodeId))).isDone)
    return
  report('keys', 'a replaced root key becomes a member again')
  await sendVotes(parts, voters, ask(SET_MEMBER, former.address, 'none', ''))
}

function messageOf(group: Group, step: Step): Message {
  const to = GROUP_MEMBERS_ADDRESS
  if (step.kind === 'consent') return group.message(to, SET_ACCOUNTS, to, 'write')
  if (step.kind === 'newKey')
    return group.message(to, 'replaceMember(address,address)', step.former, step.member)
  if (step.kind !== 'member') throw new Error(`a new root key needs no step ${step.kind}`)
  const role = step.isWriter === true ? 'writer' : step.role
  return group.message(to, SET_MEMBER, step.member, role, step.nodeId)
}

/** What an agent sees. Only the node of this member can be behind. */
async function rolesOf(
  { books: { group }, network }: KeyParts,
  member: Member,
): Promise<ActualRoles> {
  const { client } = group
  const read = async (signature: string, ...values: readonly string[]) => {
    const { data } = group.message(GROUP_MEMBERS_ADDRESS, signature, ...values)
    const { output } = await client.call(ZERO_ADDRESS, GROUP_MEMBERS_ADDRESS, data)
    // A group without the function answers with an error code.
    return output.length > 32 ? String(decodeAbi(['string'], output)[0]) : undefined
  }
  const position = MEMBERS.indexOf(member)
  const own = network.client(group.id, network.transport(position))
  const isBehind = (await own.getBlockNumber().catch(() => -1)) < (await client.getBlockNumber())
  const [sealers, observers] = [await client.getSealerList(), await client.getObserverList()]
  const connected = new Set([...sealers, ...observers])
  const behind = isBehind ? network.nodeIds(group.id)[position] : undefined
  return {
    sealers,
    observers,
    connected,
    current: new Set([...connected].filter((id) => id !== behind)),
    closed: decodeClosedGroup((await read('describe()'))!)!,
    consents: (await read('rightsOf(address)', GROUP_MEMBERS_ADDRESS))!,
    replacedMembers: await read('replacedMembers()'),
  }
}
