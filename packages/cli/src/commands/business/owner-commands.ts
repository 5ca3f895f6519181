/**
 * The commands with which the owner of a member's folder decides alone. The log of actions records them.
 * @module
 */
import { FOLDER_DEFAULT } from '@bcos-ts/provision/internal/service'
import { UsageError } from '@bcos-ts/shell/internal/client'
import type * as Staff from '@bcos-ts/web/internal/staff'
import { type Command, Option } from 'commander'
import type { CommandContext } from '../context.ts'
import { requireOrganisation } from '../organisation-folder.ts'
import { withMemberContext, type MemberFlags, memberServiceOf, reading } from './member-context.ts'

export const loadStaff = (): Promise<typeof Staff> => import('@bcos-ts/web/internal/staff')

/** Adds the commands of the folder's owner to `program`, which is the command `operations`. */
export function addOwnerCommands({ program, action, ...parts }: CommandContext): void {
  reading(program.command('reset-rule'))
    .description('set the approval rule again without a second person, if its people cannot')
    .option('--people <names>', 'its new people, separated by commas (default: the same names)')
    .addOption(new Option('--remove', 'require no second person any more').conflicts('people'))
    .action(
      action(async (flags: MemberFlags & { readonly people?: string; readonly remove?: true }) => {
        const { namesIn } = await import('@bcos-ts/provision/internal/organisation')
        const named = flags.people === undefined ? undefined : namesIn(flags.people)
        if (named?.length === 0) throw new UsageError('--people', 'name at least two users')
        return withMemberContext(parts, flags, async (all, member) => {
          const { logCommand, renewForReset, staffOf } = await loadStaff()
          return all.resetRule(member, {
            people: flags.remove ? [] : named,
            knownActors: await staffOf(member.folder),
            renew: async (people, listed) => {
              const { staff, renewed, file } = await renewForReset(member.folder, people, listed)
              if (renewed.length === 0) return staff
              parts.terminal.say(
                `Another user may know the secrets of ${renewed.join(', ')}, so they are new now. Give each person theirs from ${file}, and then delete that file.`,
              )
              await logCommand(member, 'renewLogins', { names: renewed })
              return staff
            },
            log: (name, details) => logCommand(member, name, details),
          })
        })
      }),
    )
  addStartAnew(program, parts)
  addConfirmGuards({ program, action, ...parts })
}

function addConfirmGuards({ program, action, clock, terminal }: CommandContext): void {
  const confirm = async (flags: MemberFlags & { readonly code?: string }): Promise<number> => {
    const folder = requireOrganisation(flags.folder)
    const { commands, ServiceGateway } = await import('@bcos-ts/service/internal/client')
    const { logCommand } = await loadStaff()
    const gateway = new ServiceGateway(memberServiceOf(folder), { hasThread: false })
    try {
      return await commands.confirmGuards({
        gateway,
        terminal,
        code: flags.code,
        log: (name, details) => logCommand({ folder, clock }, name, details),
      })
    } finally {
      await gateway.close()
    }
  }
  program
    .command('confirm-guards')
    .description('show users, API tokens and approval rules that may be old, and pay with them')
    .option('-d, --folder <folder>', 'folder of the organisation', FOLDER_DEFAULT)
    .option('--code <code>', 'confirm without a question: the code that the command has printed')
    .action(action(confirm))
}

function addStartAnew(program: Command, parts: Pick<CommandContext, 'clock' | 'terminal'>): void {
  program
    .command('start-anew')
    .description('let a new folder pay without the idempotency keys and rules of the lost one')
    .option('-d, --folder <folder>', 'folder of the organisation', FOLDER_DEFAULT)
    .action(async (flags: MemberFlags) => {
      const folder = requireOrganisation(flags.folder)
      parts.terminal.say(
        'Warning: this does not bring back the relay and the guardian keys of the lost folder. If your groups have channels to other chains, they expire without a relay. Check them with "bcos-ts relay status".',
      )
      const { ServiceGateway } = await import('@bcos-ts/service/internal/client')
      const gateway = new ServiceGateway(memberServiceOf(folder), { hasThread: false })
      await (await loadStaff()).logCommand({ folder, clock: parts.clock }, 'startAnew', {})
      try {
        await gateway.send({ name: 'takeOverGuards', guards: undefined })
      } finally {
        await gateway.close()
      }
      parts.terminal.print(
        'The service pays again. It would pay an idempotency key, a list or an invoice of the lost folder a second time, so compare your open orders with "bcos-ts payments" first. Then set your approval rules again.',
      )
    })
}
