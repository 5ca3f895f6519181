/**
 * Commands to freeze contracts and accounts.
 * @module
 */
import { ContractLifeCycle, type NativeResult, type NativeUser } from '@bcos-ts/sdk'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { resultOutput } from '../native.ts'
import { json, message, type Output } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'
import { governance, governing } from './committee.ts'
import { ACCOUNT, CONTRACT_ADDRESS } from './shared.ts'

const CONTRACT_EXAMPLE = '0x30d2a17b6819f0d77f26dd3a9711ae75c291f7f1'
const ACCOUNT_EXAMPLE = '0x965ebffc38b309fa706b809017f360d4f6de909a'

interface Description {
  readonly name: string
  readonly summary: string
  readonly details?: string
}

async function lifeCycle(session: Session): Promise<ContractLifeCycle> {
  return new ContractLifeCycle(await session.user())
}

/** The signer of a change of a contract: the console's account if it is a manager, and otherwise the owner of the group. */
export function managerOf(session: Session, contract: string): Promise<NativeUser> {
  return session.userAmong((user) => new ContractLifeCycle(user).listManager(contract))
}

function ofContract(
  description: Description,
  run: (session: Session, args: Arguments) => Promise<Output>,
  others: readonly Parameter[] = [],
): ConsoleCommand {
  const examples = [description.name, CONTRACT_EXAMPLE, ...others.map(() => ACCOUNT_EXAMPLE)]
  return {
    ...description,
    theme: 'status of contracts and accounts',
    parameters: [CONTRACT_ADDRESS, ...others],
    example: examples.join(' '),
    run,
  }
}

function ofAccount(
  description: Description,
  run: (session: Session, account: string) => Promise<Output>,
): ConsoleCommand {
  return {
    ...description,
    theme: 'status of contracts and accounts',
    parameters: [ACCOUNT],
    example: `${description.name} ${ACCOUNT_EXAMPLE}`,
    run: async (session, args) => run(session, args.get('account')),
  }
}

/** A change of one contract by its manager. */
function change(
  name: string,
  summary: string,
  perform: (cycle: ContractLifeCycle, contract: string) => Promise<NativeResult>,
): ConsoleCommand {
  return ofContract(
    {
      name,
      summary,
      details:
        'The managers of the contract can do this, such as its deployer, and the owner or the committee of the group.',
    },
    async (session, args) => {
      const contract = args.get('contractAddress')
      const cycle = new ContractLifeCycle(await managerOf(session, contract))
      return resultOutput(name, await perform(cycle, contract))
    },
  )
}

function changeManager(
  name: string,
  summary: string,
  perform: (cycle: ContractLifeCycle, contract: string, account: string) => Promise<NativeResult>,
): ConsoleCommand {
  return ofContract(
    { name, summary },
    async (session, args) => {
      const [contract, account] = [args.get('contractAddress'), args.get('account')]
      const cycle = new ContractLifeCycle(await managerOf(session, contract))
      return resultOutput(name, await perform(cycle, contract, account))
    },
    [ACCOUNT],
  )
}

export const STATUS_COMMANDS: readonly ConsoleCommand[] = [
  change('freezeContract', 'freeze a contract: nobody can call it', async (cycle, contract) =>
    cycle.freeze(contract),
  ),
  change('unfreezeContract', 'unfreeze a contract', async (cycle, contract) =>
    cycle.unfreeze(contract),
  ),
  ofContract(
    { name: 'getContractStatus', summary: 'show whether a contract is frozen' },
    async (session, args) => {
      const status = await (await lifeCycle(session)).getStatus(args.get('contractAddress'))
      return message(status.text, { state: status.state, text: status.text })
    },
  ),
  changeManager(
    'grantContractStatusManager',
    'make an account a manager of a contract, who can freeze it',
    async (cycle, contract, account) => cycle.grantManager(contract, account),
  ),
  changeManager(
    'revokeContractStatusManager',
    'remove a manager of a contract',
    async (cycle, contract, account) => cycle.revokeManager(contract, account),
  ),
  ofContract(
    { name: 'listContractStatusManager', summary: 'list the managers of a contract' },
    async (session, args) =>
      json(await (await lifeCycle(session)).listManager(args.get('contractAddress'))),
  ),
  ofAccount(
    {
      name: 'freezeAccount',
      summary: 'freeze an account: the chain no longer executes its transactions',
      details:
        'The owner or a committee member can do this. An account that has deployed nothing may need chargeGas first.',
    },
    async (session, account) =>
      resultOutput('freezeAccount', await (await governing(session)).freezeAccount(account)),
  ),
  ofAccount({ name: 'unfreezeAccount', summary: 'unfreeze an account' }, async (session, account) =>
    resultOutput('unfreezeAccount', await (await governing(session)).unfreezeAccount(account)),
  ),
  ofAccount(
    { name: 'getAccountStatus', summary: 'show whether an account is frozen' },
    async (session, account) => {
      const status = await (await governance(session)).getAccountStatus(account)
      return message(status.text, { state: status.state, text: status.text })
    },
  ),
]
