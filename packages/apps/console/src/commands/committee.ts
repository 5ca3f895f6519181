/**
 * Commands for committee, votes and operators.
 * @module
 */
import {
  Governance,
  type GovernanceMember,
  NativeAddress,
  type NativeResult,
  SystemContract,
} from '@bcos-ts/sdk/internal'
import type { ConsoleCommand } from '../command.ts'
import { ArgumentError, NotFoundError } from '../errors.ts'
import { confirmFirstGrant, riskOfFounding, riskOfMember } from '../lock-out.ts'
import { resultOutput, voteOutput } from '../native.ts'
import { json, message, type Output, table, toJson } from '../output.ts'
import type { Session } from '../session.ts'
import { ACCOUNT, ACCOUNT_EXAMPLE, UNCHANGED } from './shared.ts'

export async function governance(session: Session): Promise<Governance> {
  return new Governance(await session.user())
}

/** For a command that changes something. */
export async function governing(session: Session): Promise<Governance> {
  return new Governance(await session.administrator())
}

interface CommandHelp {
  readonly name: string
  readonly summary: string
  readonly details?: string
}

/** A command with one account as argument. */
function aboutAccount(
  about: CommandHelp,
  run: (governance: Governance, account: string) => Promise<Output>,
  open = governance,
): ConsoleCommand {
  return {
    ...about,
    theme: 'committee',
    parameters: [ACCOUNT],
    example: `${about.name} ${ACCOUNT_EXAMPLE}`,
    run: async (session, args) => run(await open(session), args.get('account')),
  }
}

const VOTING =
  'Each member of the committee votes by this command; it is done when the votes are enough.'

async function grantMember(session: Session, account: string): Promise<Output> {
  const name = 'grantCommitteeMember'
  const user = await session.administrator()
  const risk =
    (await riskOfFounding(session, user, account)) ?? (await riskOfMember(session, user, account))
  if (risk !== undefined && !(await session.confirm(`${name}: ${risk}.`))) return UNCHANGED
  // `Governance` refuses the handover that the user may have confirmed.
  const contract = new SystemContract(user, NativeAddress.chainGovernance)
  return voteOutput(
    name,
    await contract.write({ signature: `${name}(address)`, values: [account] }),
  )
}

function vote(
  name: string,
  summary: string,
  perform: (governance: Governance, account: string) => Promise<NativeResult>,
): ConsoleCommand {
  return aboutAccount(
    { name, summary, details: VOTING },
    async (chain, account) => voteOutput(name, await perform(chain, account)),
    governing,
  )
}

function listOf(
  name: string,
  summary: string,
  ask: (governance: Governance) => Promise<readonly GovernanceMember[]>,
): ConsoleCommand {
  return {
    name,
    theme: 'committee',
    summary,
    parameters: [],
    example: name,
    run: async (session) => {
      const members = await ask(await governance(session))
      const rows = members.map(({ address, enableNumber }) => [address, enableNumber])
      return table(['address', 'enable_num'], rows, 'There is none.')
    },
  }
}

export const COMMITTEE_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'grantCommitteeMember',
    theme: 'committee',
    summary:
      'vote for a new committee member; without a committee, the account becomes its first member',
    details: `${VOTING} The console asks before the signer could lose its rights to the account; a script then needs --yes.`,
    parameters: [ACCOUNT],
    example: `grantCommitteeMember ${ACCOUNT_EXAMPLE}`,
    run: async (session, args) => grantMember(session, args.get('account')),
  },
  vote('revokeCommitteeMember', 'vote to remove a committee member', async (chain, account) =>
    chain.revokeCommitteeMember(account),
  ),
  listOf('listCommitteeMembers', 'list the members of the committee', async (chain) =>
    chain.listCommitteeMembers(),
  ),
  {
    name: 'updateCommitteeMemberWeight',
    theme: 'committee',
    summary: 'vote for another weight of a committee member',
    parameters: [ACCOUNT, { name: 'weight', kind: 'number', help: 'the new weight, 1 or more' }],
    example: `updateCommitteeMemberWeight ${ACCOUNT_EXAMPLE} 2`,
    run: async (session, args) => {
      const chain = await governing(session)
      const [account, weight] = [args.get('account'), args.number('weight')]
      return voteOutput(
        'updateCommitteeMemberWeight',
        await chain.updateCommitteeMemberWeight(account, weight),
      )
    },
  },
  aboutAccount(
    { name: 'queryCommitteeMemberWeight', summary: 'show the weight of a committee member' },
    async (chain, account) => {
      const weight = await chain.queryCommitteeMemberWeight(account)
      if (weight === undefined) {
        throw new NotFoundError(`member ${account}`, 'listCommitteeMembers shows the members')
      }
      return message(`Account: ${account} Weight: ${weight}`, { account, weight })
    },
  ),
  {
    name: 'updateThreshold',
    theme: 'committee',
    summary: 'vote for another threshold',
    parameters: [
      {
        name: 'threshold',
        kind: 'number',
        help: 'a vote needs more than this percentage of all weights, 0 to 99',
      },
    ],
    example: 'updateThreshold 75',
    run: async (session, args) => {
      const percent = args.number('threshold')
      if (percent > 99) {
        throw new ArgumentError('updateThreshold', 'threshold', 'the threshold is 0 to 99')
      }
      return voteOutput(
        'updateThreshold',
        await (await governing(session)).updateThreshold(percent),
      )
    },
  },
  {
    name: 'queryThreshold',
    theme: 'committee',
    summary: 'show the threshold: a vote needs more than this percentage of all weights',
    parameters: [],
    example: 'queryThreshold',
    run: async (session) => {
      const percent = await (await governance(session)).queryThreshold()
      return message(`Effective threshold : ${percent}%`, { threshold: percent })
    },
  },
  aboutAccount(
    { name: 'queryVotesOfMember', summary: 'list the open votes on an account' },
    async (chain, account) => json(toJson(await chain.queryVotesOfMember(account))),
  ),
  {
    name: 'queryVotesOfThreshold',
    theme: 'committee',
    summary: 'list the open votes on the threshold',
    parameters: [],
    example: 'queryVotesOfThreshold',
    run: async (session) => json(toJson(await (await governance(session)).queryVotesOfThreshold())),
  },
  {
    name: 'grantOperator',
    theme: 'committee',
    summary:
      'make an account an operator, who can deploy contracts, create tables and register names',
    details: 'Only the owner or a committee member can do this.',
    parameters: [ACCOUNT],
    example: `grantOperator ${ACCOUNT_EXAMPLE}`,
    run: async (session, args) => {
      const user = await session.administrator()
      if (!(await confirmFirstGrant(session, user, ['deployAndCreate', 'cns']))) return UNCHANGED
      const result = await new Governance(user).grantOperator(args.get('account'))
      return resultOutput('grantOperator', result)
    },
  },
  aboutAccount(
    { name: 'revokeOperator', summary: 'remove an operator' },
    async (chain, account) => resultOutput('revokeOperator', await chain.revokeOperator(account)),
    governing,
  ),
  listOf('listOperators', 'list the operators', async (chain) => chain.listOperators()),
]
