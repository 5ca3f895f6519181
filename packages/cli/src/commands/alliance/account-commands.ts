/**
 * Commands for the accounts that may write for an organisation.
 * @module
 */
import type { AccountView } from '@bcos-ts/alliance/internal'
import { bareHex } from '@bcos-ts/common/internal'
import type { AccountRight } from '@bcos-ts/protocol/internal'
import { connectAgent, groupNumber, namesIn } from '@bcos-ts/provision/internal/organisation'
import { tableOf } from '@bcos-ts/shell'
import type { CommandContext } from '../context.ts'
import { APPROVE_HELP } from './approve-help.ts'
import { FOLDER_OPTION, type FolderFlag } from './member-commands.ts'
import { RIGHTS, warnOfUnowned } from './warnings.ts'

interface Flags extends FolderFlag {
  readonly groups?: string
  readonly vote?: boolean
  readonly label?: string
}

const GROUPS_OPTION = [
  '-g, --groups <groups>',
  'names or numbers, separated by commas (default: all that this organisation seals, except group 1)',
] as const

const RETIREMENTS = [
  ['retire', true, 'stop a key for all members: alone as its owner, and otherwise by vote'],
  ['release', false, 'vote to end the retirement of an account, and its ownership'],
] as const

/** Adds the commands for an organisation's accounts to `program`, which is the command `account`. */
export function addAccountCommands({
  program,
  terminal,
}: Pick<CommandContext, 'program' | 'terminal'>): void {
  const set = async (
    accounts: readonly string[],
    flags: Flags,
    right: AccountRight,
  ): Promise<void> => {
    const control = connectAgent(flags.folder)
    const view = await control.view()
    const groups = namesIn(flags.groups ?? '').map((name) => groupNumber(view, name))
    const { label } = flags
    const done = await control.register({
      accounts,
      right,
      ...(label !== undefined && { label }),
      ...(groups.length > 0 && { groups }),
    })
    if (done.length === 0) terminal.print('These groups are open: every account may write.')
    for (const { account, group } of done)
      terminal.print(`${group}: 0x${account} ${RIGHTS[right]}.`)
    if (right === 'none') return
    const isGiven = (one: AccountView) => done.some(({ account }) => account === one.account)
    warnOfUnowned(terminal, (await control.accounts()).filter(isGiven))
    const given = new Set(accounts.map((account) => `0x${bareHex(account)}`))
    for (const { name, isSelf, accounts: owned } of (await control.directory()).organisations) {
      for (const { address, group } of owned.filter((one) => given.has(one.address))) {
        const place = group === undefined ? '' : ` in group ${group}`
        if (!isSelf)
          terminal.say(
            `Warning: ${address} stays attributed to ${name}${place}, which had it first. Use another account.`,
          )
        else if (done.length === 0) terminal.print(`${address} is attributed to ${name}${place}.`)
      }
    }
  }
  program
    .command('register')
    .description('let accounts write for this organisation in the groups of its alliance')
    .argument('<addresses...>', 'addresses of the accounts')
    .option(...GROUPS_OPTION)
    .option('--label <text>', 'shown beside the accounts, to all members')
    .option('--vote', 'let them also vote on settings, permissions and frozen states')
    .option(...FOLDER_OPTION)
    .action((accounts: readonly string[], flags: Flags) =>
      set(accounts, flags, flags.vote === true ? 'vote' : 'write'),
    )
  program
    .command('unregister')
    .description('take back the registration of accounts')
    .argument('<addresses...>', 'addresses of the accounts')
    .option(...GROUPS_OPTION)
    .option(...FOLDER_OPTION)
    .action((accounts: readonly string[], flags: Flags) => set(accounts, flags, 'none'))
  program
    .command('registered')
    .description('list the accounts of this organisation in closed groups')
    .option(...FOLDER_OPTION)
    .action(async ({ folder }: FolderFlag) => {
      const accounts = await connectAgent(folder).accounts()
      const rows = accounts.map((one) => [one.group, `0x${one.account}`, RIGHTS[one.right]])
      terminal.print(tableOf(terminal, ['group', 'account', 'right'], rows))
      warnOfUnowned(terminal, accounts)
    })
  addRetirements({ program, terminal })
}

function addRetirements({ program, terminal }: Pick<CommandContext, 'program' | 'terminal'>): void {
  for (const [name, isRetired, description] of RETIREMENTS) {
    program
      .command(name)
      .description(description)
      .addHelpText('after', APPROVE_HELP)
      .argument('<address>', 'address of the account')
      .option(GROUPS_OPTION[0], 'names or numbers (default: all in which it was registered)')
      .option(...FOLDER_OPTION)
      .action(async (account: string, flags: Flags) => {
        const control = connectAgent(flags.folder)
        const view = await control.view()
        const groups = namesIn(flags.groups ?? '').map((one) => groupNumber(view, one))
        const init = { account, isRetired, ...(groups.length > 0 && { groups }) }
        for (const { group, isDone } of await control.setRetired(init)) {
          const outcome = isDone ? `is ${name}d` : 'has this vote, and needs more from the sealers'
          terminal.print(`${group}: 0x${bareHex(account)} ${outcome}.`)
        }
      })
  }
}
