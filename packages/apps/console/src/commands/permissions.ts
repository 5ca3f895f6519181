/**
 * Commands for write permissions.
 * @module
 */
import {
  type NativeResult,
  type NativeUser,
  ownerToKeep,
  Permission,
  type PermissionEntry,
  type PermissionKind,
} from '@bcos-ts/sdk/internal'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import {
  confirmFirstGrant,
  riskOfAssigning,
  riskOfEarlyGrant,
  riskOfFounding,
} from '../lock-out.ts'
import { resultOutput } from '../native.ts'
import { table } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'
import { ACCOUNT, CONTRACT_ADDRESS, UNCHANGED } from './shared.ts'
import { managerOf } from './status.ts'

const TABLE: Parameter = { name: 'tableName', kind: 'table', help: 'name of the table' }

const ACCOUNT_EXAMPLE = '0xc0d0e6ccc0b44c12196266548bec4a3616160e7d'
const CONTRACT_EXAMPLE = '0xc0ce097a5757e2b6e189aa70c7d55770ace47767'

/** A grant that the user has typed. */
interface Grant {
  readonly session: Session
  readonly user: NativeUser
  readonly account: string
  readonly subject: string
}

/** A permission, with its commands to grant, revoke and list. */
interface Right {
  /** The end of the names of its commands. */
  readonly name: string
  readonly what: string
  /** What other accounts can no longer do after the first grant. */
  readonly lost: string
  /** The table or contract that it is about; missing for a permission of the whole group. */
  readonly subject?: { readonly parameter: Parameter; readonly example: string }
  /** Says what a grant does to other accounts. Resolves with `false` if the user declines it. */
  confirm?(grant: Grant): Promise<boolean>
  grant(service: Permission, account: string, subject: string): Promise<NativeResult>
  revoke(service: Permission, account: string, subject: string): Promise<NativeResult>
  list(service: Permission, subject: string): Promise<readonly PermissionEntry[]>
}

function groupRight(name: string, what: string, kind: PermissionKind): Right {
  return {
    name,
    what,
    lost: 'do it',
    confirm: (grant) =>
      kind === 'permission'
        ? confirmManager(grant)
        : confirmFirstGrant(grant.session, grant.user, [kind]),
    grant: (service, account) => service.grant(kind, account),
    revoke: (service, account) => service.revoke(kind, account),
    list: (service) => service.list(kind),
  }
}

async function confirmManager({ session, user, account }: Grant): Promise<boolean> {
  const { supportedVersion } = await user.client.node.getClientVersion()
  // From 2.5 on, the chain refuses this grant.
  const risk = /^2\.[0-4]\./.test(supportedVersion)
    ? await riskOfFounding(session, user, account)
    : undefined
  return risk === undefined || session.confirm(`grantPermissionManager: ${risk}.`)
}

async function confirmWriter({ session, user, account, subject }: Grant): Promise<boolean> {
  const risk = await riskOfEarlyGrant(user, subject)
  if (risk !== undefined) return session.confirm(`grantUserTableManager: ${risk}.`)
  const owner = await ownerToKeep(user, subject, account)
  if (owner !== undefined)
    session.say(`${owner} owns ${subject}, so this first grant keeps it as a writer too`)
  return true
}

const RIGHTS: readonly Right[] = [
  groupRight('DeployAndCreateManager', 'deploy contracts and create tables', 'deployAndCreate'),
  groupRight('PermissionManager', 'grant and revoke permissions', 'permission'),
  groupRight('NodeManager', 'add and remove nodes', 'node'),
  groupRight('CNSManager', 'register names of contracts', 'cns'),
  groupRight('SysConfigManager', 'set parameters of the group', 'systemConfig'),
  {
    name: 'UserTableManager',
    what: 'write a table',
    lost: 'write it',
    confirm: confirmWriter,
    subject: { parameter: TABLE, example: 't_test' },
    grant: (service, account, name) => service.grantUserTable(name, account),
    revoke: (service, account, name) => service.revokeUserTable(name, account),
    list: (service, name) => service.listUserTable(name),
  },
  {
    name: 'ContractWritePermission',
    what: 'write to a contract',
    lost: 'write to it',
    subject: { parameter: CONTRACT_ADDRESS, example: CONTRACT_EXAMPLE },
    grant: (service, account, contract) => service.grantContractWrite(contract, account),
    revoke: (service, account, contract) => service.revokeContractWrite(contract, account),
    list: (service, contract) => service.listContractWrite(contract),
  },
]

function commandsOf(right: Right): readonly ConsoleCommand[] {
  const { name, what, lost, subject } = right
  const parameters = subject === undefined ? [] : [subject.parameter]
  const example = subject === undefined ? name : `${name} ${subject.example}`
  const subjectIn = (args: Arguments): string => (subject ? args.get(subject.parameter.name) : '')
  const change = (verb: 'grant' | 'revoke', summary: string): ConsoleCommand => ({
    name: `${verb}${name}`,
    theme: 'permissions',
    summary,
    parameters: [...parameters, ACCOUNT],
    example: `${verb}${example} ${ACCOUNT_EXAMPLE}`,
    run: async (session, args) => {
      const isOfContract = subject?.parameter === CONTRACT_ADDRESS
      const [account, target] = [args.get('account'), subjectIn(args)]
      const user = await (isOfContract ? managerOf(session, target) : session.administrator())
      const grant = { session, user, account, subject: target }
      if (verb === 'grant' && (await right.confirm?.(grant)) === false) return UNCHANGED
      const result = await right[verb](new Permission(user), account, target)
      return resultOutput(`${verb}${name}`, result)
    },
  })
  const list: ConsoleCommand = {
    name: `list${name}`,
    theme: 'permissions',
    summary: `list the accounts that can ${what}`,
    parameters,
    example: `list${example}`,
    run: async (session, args) => {
      const entries = await right.list(new Permission(await session.user()), subjectIn(args))
      const rows = entries.map(({ address, enableNumber }) => [address, enableNumber])
      const empty =
        'No account is on this list. Everybody can do it, unless an owner has the right alone.'
      return table(['address', 'enable_num'], rows, empty)
    },
  }
  const allow = `allow an account to ${what}; accounts without this permission can no longer ${lost}`
  const revoke = `revoke the permission of an account to ${what}`
  return [change('grant', allow), change('revoke', revoke), list]
}

const ASSIGN_TABLE: ConsoleCommand = {
  name: 'assignTable',
  theme: 'permissions',
  summary: 'give a table from before safe_rules its owner: the account or contract that writes it',
  parameters: [TABLE, ACCOUNT],
  details:
    'The owner stays for good. grantUserTableManager allows further writers. A script needs --yes for an address that the chain has not seen.',
  example: `assignTable t_test ${CONTRACT_EXAMPLE}`,
  run: async (session, args) => {
    const user = await session.administrator()
    const [name, owner] = [args.get(TABLE.name), args.get(ACCOUNT.name)]
    const risk = await riskOfAssigning(session, user, { table: name, owner })
    if (risk !== undefined && !(await session.confirm(`assignTable: ${risk}.`))) return UNCHANGED
    const result = await new Permission(user).assignTable(name, owner)
    return resultOutput('assignTable', result)
  },
}

export const PERMISSION_COMMANDS: readonly ConsoleCommand[] = [
  ...RIGHTS.flatMap(commandsOf),
  ASSIGN_TABLE,
]
