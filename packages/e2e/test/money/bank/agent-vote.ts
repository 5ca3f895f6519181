/**
 * An administrator asks the agent of its member to sign the retirement of an account as a vote, with itself as the successor.
 * The bank has no agents, so the step runs the part of an agent that signs votes, and sends whatever that signs.
 * @module
 */
import { EMPTY_BYTES, fromHex, recordOf, toHex } from '@bcos-ts/common/internal'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { GROUP_MEMBERS_ADDRESS, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { ClosedGroupVotes } from '@bcos-ts/provision/internal'
import { accountOfSuccessor, type SigningAccount } from '@bcos-ts/sdk'
import { Violation } from './findings.ts'
import type { Message } from './group.ts'
import { type KeyParts, sendBySdk } from './key-clients.ts'
import { tokenPayment } from './key-payments.ts'
import { GROUP_IDS, type Plan } from './plan.ts'
import { FEE_COINS } from './root-key.ts'

/** No step replaces its root key. */
const MEMBER = 'member0'
/** The account with the money of the member, and that of its administrator. No other step uses them. */
const [TILL, ADMINISTRATOR] = ['till', 'administrator'] as const
const TOKENS = 700n

/** Seeds from 4000 on end with the step if they have a closed group. By then it has the extension `ownership`. */
export function withAgentVote(plan: Plan): Plan {
  const group = GROUP_IDS.find((id) => plan.features.groups[id].access === 'closed')
  if (plan.seed < 4000 || group === undefined) return plan
  return { ...plan, steps: [...plan.steps, { kind: 'agentVote', group }] }
}

/** Resolves with false in a group whose accounts have no owners. */
export async function askAgentForVote(parts: KeyParts): Promise<boolean> {
  const { books, network, features, report } = parts
  const { group } = books
  const { ownership } = recordOf(await group.client.request('getExtensions'))
  if (features.groups[group.id].access !== 'closed' || recordOf(ownership)['isOn'] !== true)
    return false
  // The step must know the outcome of each call.
  network.leaders[group.id].cheat = undefined
  await openTill(parts)
  const [till, administrator] = [group.address(TILL), network.accountOfKey(ADMINISTRATOR)]
  const user = { client: group.client, account: network.account(MEMBER) }
  const agent = new ClosedGroupVotes(user, await createNodeSuites())
  const signRetirement = (account: string, successor: string) => {
    const signature = 'retireAccount(address,address)'
    const { to, data } = group.message(GROUP_MEMBERS_ADDRESS, signature, account, successor)
    return agent.sign({ group: group.id, to, data: toHex(data), account: administrator.address })
  }
  if ((await signRetirement(group.address('alice'), ZERO_ADDRESS)) === undefined)
    report('access', 'an agent does not sign the vote to retire an account without an owner')
  if ((await signRetirement(till, ZERO_ADDRESS)) !== undefined)
    report('keys', 'an agent signs the retirement of its own account as a vote')
  const raw = await signRetirement(till, administrator.address)
  if (raw !== undefined) {
    report('keys', 'an agent signs the naming of a successor as a vote')
    await group.client.transactRaw(fromHex(raw))
  }
  const theft = tokenPayment(books, { to: ADMINISTRATOR, amount: TOKENS })
  await sendBySdk(parts, accountOfSuccessor(administrator, till), theft)
  await books.update()
  if (books.model.balance('token', TILL) !== TOKENS)
    report('keys', 'one administrator takes the money of its member')
  return true
}

/** The member registers both accounts, and becomes the owner of the till. */
async function openTill(parts: KeyParts): Promise<void> {
  const { books, network } = parts
  const { group } = books
  const [member, bank] = [network.account(MEMBER), network.account('bank')]
  const send = async (by: SigningAccount, message: Message): Promise<void> => {
    const { isDone, text } = await sendBySdk(parts, by, message)
    if (!isDone) throw new Violation('access', 'a member cannot open an account that it owns', text)
  }
  const ask = (by: SigningAccount, signature: string, ...values: readonly string[]) =>
    send(by, group.message(GROUP_MEMBERS_ADDRESS, signature, ...values))
  for (const name of [TILL, ADMINISTRATOR]) group.name(name, network.accountOfKey(name).address)
  const accounts = [group.address(TILL), group.address(ADMINISTRATOR)]
  await Promise.all([
    ask(member, 'setAccounts(string,string)', accounts.join(), 'write'),
    send(bank, tokenPayment(books, { to: TILL, amount: TOKENS })),
    ...(group.hasGenesisCoins ? accounts : []).map((to) =>
      send(bank, { to, data: EMPTY_BYTES, value: FEE_COINS }),
    ),
  ])
  await ask(network.accountOfKey(TILL), 'setOwner(address)', member.address)
}
