/**
 * An open group adopts the safe rules, and its sealers replace a stolen key of its committee. The committee then has its former members,
 * so the model expects no change of rights or money.
 * @module
 */
import { bareHex, concatBytes, toHex } from '@bcos-ts/common/internal'
import { ENABLE_EXTENSION, GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { encodeGovernorsProposal, governorsDigest } from '@bcos-ts/protocol/internal/groups'
import { type Account, Governance, NativeAddress } from '@bcos-ts/sdk'
import { switchOn } from './extension.ts'
import type { Message } from './group.ts'
import { type KeyParts, sendBySdk } from './key-clients.ts'
import { GROUP_IDS, type Plan } from './plan.ts'

/** Seeds from 6000 on end with the step if they have an open group without a price of gas, which the new keys could not pay. */
export function withGovernors(plan: Plan): Plan {
  const { groups } = plan.features
  const group = GROUP_IDS.find((id) => groups[id].access === 'open' && groups[id].gasPrice === 0)
  if (plan.seed < 6000 || group === undefined) return plan
  return { ...plan, steps: [...plan.steps, { kind: 'governors', group }] }
}

/** Resolves with false if the group does not adopt the rules, or if the thief never gets a right. */
export async function replaceThief(
  parts: KeyParts & { readonly folder: string },
): Promise<boolean> {
  const { books, network, features, report } = parts
  const { group } = books
  // A shrunk plan may have lost this feature.
  if (features.groups[group.id].access !== 'open') return false
  // The step must know the outcome of each call.
  network.leaders[group.id].cheat = undefined
  const adoption = { kind: 'switchOn', extension: 'safe_rules', chainId: 0 } as const
  if (!(await switchOn({ ...parts, group, isClosed: false }, adoption))) return false
  await network.agree(group.id)
  const [thief, stranger] = [network.accountOfKey('thief'), network.accountOfKey('stranger')]
  const does = async (account: Account, message: Message): Promise<boolean> => {
    const { isDone } = await sendBySdk(parts, account, message)
    await network.agree(group.id)
    return isDone
  }
  const governance = new Governance({ client: group.client, account: stranger })
  const members = (await governance.listCommitteeMembers()).map(({ address }) => bareHex(address))
  const withThief = await proposalOf(parts, [...members, thief.address])
  if (!(await does(stranger, withThief.signedBy('all')))) return false

  const table = (signature: string, ...values: string[]): Message =>
    group.message(
      signature.startsWith('create') ? NativeAddress.tableFactory : NativeAddress.crud,
      signature,
      'shared',
      ...values,
    )
  const write = table('insert(string,string,string,string)', 'key', '{}', '')
  const grant = ({ address0x }: Account): Message =>
    group.message(NativeAddress.permission, 'insert(string,string)', 'shared', address0x)
  const creator = network.accountOfKey('creator')
  await does(creator, table('createTable(string,string,string)', 'id', 'note'))
  if (!(await does(thief, grant(network.accountOfKey('writer'))))) return false
  if (!(await does(creator, write)))
    report('access', 'a first grant has locked the creator of a table out')

  const withoutThief = await proposalOf(parts, members)
  if (await does(stranger, withoutThief.signedBy('all but one')))
    report('rights', 'some sealers have named a committee without the others')
  if (!(await does(stranger, withoutThief.signedBy('all'))))
    report('access', 'all sealers cannot replace a member of the committee')
  if (await does(stranger, withThief.signedBy('all')))
    report('rights', 'an earlier proposal has brought a replaced key back')
  if ((await does(thief, grant(stranger))) || (await does(stranger, write)))
    report('rights', 'a replaced key has granted a right')
  return true
}

async function proposalOf({ books: { group }, network }: KeyParts, members: readonly string[]) {
  const { client } = group
  const governors = { weights: new Map(members.map((member) => [member, 1])), threshold: 50 }
  const firstBlock = (await client.getBlockNumber()) + 1
  const proposal = { governors, firstBlock, lastBlock: firstBlock + 1000 }
  const digest = governorsDigest(
    bareHex(await client.getBlockHashByNumber(0)),
    proposal,
    network.suite,
  )
  const sealers = await client.getSealerList()
  const keys = [...network.nodeKeys, ...(network.standby ? [network.standby.keys] : [])]
  const signatures = keys
    .filter(({ publicKey }) => sealers.includes(toHex(publicKey)))
    .map((one) => network.suite.sign(digest, one))
  return {
    signedBy: (signers: 'all' | 'all but one'): Message =>
      group.message(
        GROUP_MEMBERS_ADDRESS,
        ENABLE_EXTENSION,
        encodeGovernorsProposal(proposal),
        concatBytes(...signatures.slice(signers === 'all' ? 0 : 1)),
      ),
  }
}
