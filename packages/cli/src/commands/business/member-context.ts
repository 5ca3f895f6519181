/**
 * The options that the commands for business share, and their connection to the service of the member.
 * @module
 */
import { FOLDER_DEFAULT, serviceInitOf } from '@bcos-ts/provision/internal/service'
import type { ServiceInit } from '@bcos-ts/service'
import type { commands, DecimalMark, MemberContext } from '@bcos-ts/service/internal'
import { EXIT_OK, UsageError, wholeNumber } from '@bcos-ts/shell/internal/client'
import { type Command, Option } from 'commander'
import type { CommandContext } from '../context.ts'
import { requireOrganisation } from '../organisation-folder.ts'

const WAIT_SECONDS = '120'
const INTERRUPTED =
  '\nInterrupted. It may still take effect. Type the same command again: it takes effect only once.'

export interface MemberFlags {
  readonly folder: string
  readonly group?: string
  readonly json?: boolean
  readonly account?: string
  readonly key?: string
  readonly wait?: string
  readonly acceptAuditor?: string
  readonly limit?: string
  readonly decimalMark?: DecimalMark
}

const ACCOUNT_OPTION = ['--account <name>', 'account of this member (default: main)'] as const
export const WAIT_OPTION: readonly [flags: string, description: string, value: string] = [
  '--wait <seconds>',
  'how long to wait for an outcome; then the exit code is 3',
  WAIT_SECONDS,
]

export function reading(command: Command): Command {
  return command
    .option('-d, --folder <folder>', 'folder of the organisation', FOLDER_DEFAULT)
    .option('-g, --group <group>', 'name or number of the group (default: the only one)')
    .option('--json', 'print JSON')
}

export function listing(command: Command): Command {
  return reading(command).option('--limit <number>', 'how many to list', '50')
}

export function writing(command: Command): Command {
  return reading(command)
    .option(...ACCOUNT_OPTION)
    .option('--key <key>', 'your own idempotency key: with it, the command takes effect only once')
    .option(...WAIT_OPTION)
}

export function withDecimalMark(command: Command): Command {
  const mark = new Option('--decimal-mark <mark>', 'decides how 1,234 and 1.234 are read')
  return command.addOption(mark.choices(['.', ',']))
}

/** Adds the options of a command that takes an amount. */
export const withAmount = (command: Command): Command => withDecimalMark(writing(command))

/** Adds the options of a command that pays an amount. */
export function paying(command: Command): Command {
  return withAmount(command).option(
    '--accept-auditor <keys>',
    'pay although these public keys, separated by commas, have replaced an auditor',
  )
}

export const limitOf = ({ limit = '' }: MemberFlags): number => wholeNumber('--limit', limit)

export const numberOf = (what: string, text: string): number =>
  wholeNumber(what, text.normalize('NFKC'), { max: 999_999_999 })

/** The settings of the service of the member in a folder. Throws `CLI_USAGE` for an additional node, which has no keys. */
export function memberServiceOf(folder: string): ServiceInit {
  const init = serviceInitOf(folder)
  if (init !== undefined) return init
  throw new UsageError(folder, 'a further node has no keys; use the first folder of the member')
}

/** Runs a command with the service of the folder, which this process runs only if no other one does. Resolves with the exit code. */
export async function withMemberContext(
  { terminal, clock, timers }: Pick<CommandContext, 'terminal' | 'clock' | 'timers'>,
  flags: MemberFlags,
  run: (all: typeof commands, member: MemberContext) => Promise<number | void>,
): Promise<number> {
  const folder = requireOrganisation(flags.folder)
  const waitSeconds = wholeNumber('--wait', flags.wait ?? WAIT_SECONDS, { min: 0 })
  const service = await import('@bcos-ts/service/internal/client')
  const gateway = new service.ServiceGateway(memberServiceOf(folder), { hasThread: false })
  const client = new service.ServiceClient(gateway, service.LOCAL_ACTOR)
  const interrupt = (): void => {
    terminal.say(INTERRUPTED)
    process.kill(process.pid, 'SIGINT')
  }
  const isWrite = flags.wait !== undefined
  if (isWrite) process.once('SIGINT', interrupt)
  try {
    const { group, account, key, json: isJson = false } = flags
    const options = {
      group,
      account,
      key,
      isJson,
      waitSeconds,
      acceptedAuditors: flags.acceptAuditor?.split(','),
    }
    const member = await service.commands.openMemberContext({
      client,
      folder,
      terminal,
      clock,
      timers,
      ...options,
    })
    return (await run(service.commands, member)) ?? EXIT_OK
  } catch (error) {
    if (isWrite) service.commands.warnOfEarlierRuns({ folder, terminal }, error)
    throw error
  } finally {
    process.off('SIGINT', interrupt)
    await gateway.close()
  }
}
