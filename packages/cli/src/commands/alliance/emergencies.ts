/**
 * The commands for stolen keys. This file connects them to the agent, the backup and the terminal.
 * @module
 */
import { existsSync } from 'node:fs'
import { relative } from 'node:path'
import { bareHex, type Clock, isBcosError } from '@bcos-ts/common/internal'
import {
  connectAgent,
  FOLDER_DEFAULT,
  readSettings,
} from '@bcos-ts/provision/internal/organisation'
import type { OpenBackup } from '@bcos-ts/recovery/internal'
import type { EmergencyParts } from '@bcos-ts/service/internal'
import {
  askYesNo,
  EXIT_OK,
  isTty,
  MEMBER_FOLDER,
  readText,
  type Terminal,
  UsageError,
  visible,
  writeNew,
} from '@bcos-ts/shell/internal'
import { memberKeyId } from '@bcos-ts/shell/internal/secrets'
import { memberServiceOf } from '../business/member-context.ts'
import { loadStaff } from '../business/owner-commands.ts'
import type { CommandContext } from '../context.ts'
import type { BackupFlags } from './backups.ts'
import type { FormerFlags, OpenedFile } from './former-file.ts'
import { FOLDER_OPTION, type FolderFlag } from './member-commands.ts'
import { RIGHTS, sayOfOldAccount } from './warnings.ts'

/** The exit code of a command that has left work undone. A payment whose outcome is open has the same. */
const EXIT_UNFINISHED = 3

/** Retires an account, and names its successor. It moves nothing. */
async function retireAccount(
  terminal: Terminal,
  folder: string,
  [old, by]: readonly [string, string],
): Promise<void> {
  const control = connectAgent(folder)
  const done = await control.replaceAccount({ account: old, by })
  terminal.clearStatus()
  for (const one of done) {
    terminal.print(`${one.group}: 0x${one.account} ${RIGHTS[one.right]} in place of ${old}.`)
    sayOfOldAccount(terminal, one, old)
  }
  if (done.every((one) => one.old === 'succeeded' || one.old === 'retired')) return
  const all = (await control.directory()).organisations.flatMap(({ accounts }) => accounts)
  if (all.some((one) => one.address === old && one.sharedWith !== undefined))
    terminal.say(
      'Warning: another member has registered the old account too. It can write until all have unregistered it.',
    )
}

export interface TokenFlag {
  readonly callUnknownTokens?: boolean | undefined
}

export const TOKEN_OPTION = [
  '--call-unknown-tokens',
  'without asking, also move tokens that "asset create" has not made; their code runs as your account',
] as const

async function emergencyPartsOf(
  terminal: Terminal,
  { folder, callUnknownTokens }: FolderFlag & TokenFlag,
): Promise<EmergencyParts> {
  return {
    init: memberServiceOf(folder),
    replace: (old, by) => retireAccount(terminal, folder, [old, by]),
    inherited: async () =>
      (await connectAgent(folder).accounts()).flatMap(({ account, right }) =>
        right === 'none' ? `0x${account}` : [],
      ),
    confirm: async (warning) => {
      terminal.clearStatus()
      terminal.say(warning)
      if (callUnknownTokens === true) return true
      if (isTty(terminal.input)) return askYesNo(terminal, 'Move these assets?')
      terminal.say(`If you trust them, repeat this with ${TOKEN_OPTION[0]}.`)
      return false
    },
    onProgress: (text) => terminal.status(text),
    onReport: (line) => {
      terminal.clearStatus()
      terminal.print(line)
    },
  }
}

/** Prints what could not be moved, or that everything has moved. Returns the exit code. */
function reportLeft(terminal: Terminal, left: readonly string[]): number {
  terminal.clearStatus()
  for (const line of left) terminal.say(`Left: ${line}.`)
  if (left.length > 0) {
    terminal.say(
      'Remove these causes. Then "bcos-ts account replace OLD_ADDRESS" or "bcos-ts recover --take-over" continues.',
    )
    return EXIT_UNFINISHED
  }
  terminal.print(
    'All coins, tokens, NFTs and hidden money have moved. Claims in other contracts are not checked.',
  )
  return EXIT_OK
}

export interface EncryptionFlags {
  readonly keyManager?: string | undefined
  readonly plainKeys?: boolean | undefined
}

const wasEncrypted = ({ index, latest }: OpenBackup): boolean =>
  (index.dataKey ?? latest.dataKey) !== undefined

/**
 * Throws `CLI_USAGE` if the former folder of a member was encrypted, and the flags neither name a key manager for the new root key nor
 * allow plain keys. The former key manager is not used by default, because the thief of the old key may reach it, or may have written its
 * address.
 */
export async function assertStaysEncrypted(
  { keyManager, plainKeys, backupTo }: EncryptionFlags & BackupFlags,
  former: OpenedFile | undefined,
  clock: Clock,
): Promise<void> {
  if (former === undefined || keyManager !== undefined || plainKeys === true) return
  const { hasDataKey } = await import('@bcos-ts/recovery/internal')
  if (await hasDataKey(former.keys, backupTo, clock))
    throw new UsageError(
      former.path,
      'the former folder was encrypted. Name a key manager that the thief cannot reach with --key-manager HOST:PORT, or add --plain-keys',
    )
}

/** Takes over the accounts and logins of the member's former folder from its backup. Resolves with the exit code. */
export async function takeOverFrom(
  terminal: Terminal,
  flags: FolderFlag & EncryptionFlags & TokenFlag,
  backup: OpenBackup,
): Promise<number> {
  const { folder, plainKeys } = flags
  if (wasEncrypted(backup) && memberKeyId(folder) === undefined && plainKeys !== true)
    throw new UsageError(
      folder,
      `the former folder was encrypted, and this one is not. Stop the member, run "bcos-ts encrypt ${folder} --key-manager HOST:PORT" and start it, or add --plain-keys`,
    )
  const { groupsOnServers, readPreviousFolder, replacesLogins, takeOverLogins } =
    await import('@bcos-ts/recovery/internal')
  const { takeOver } = await import('@bcos-ts/service/internal')
  const parts = await emergencyPartsOf(terminal, flags)
  const { number, timeMs } = backup.index
  parts.onReport(
    `Taking over from backup ${number} of the former root key, made ${new Date(timeMs).toISOString()}.`,
  )
  const { NewLogins, staffOf } = await loadStaff()
  const logins = new NewLogins(folder)
  const restoreLogins = async (): Promise<void> => {
    for (const file of await takeOverLogins(folder, backup, logins))
      parts.onReport(`The users are in ${visible(relative('.', file))}`)
  }
  const former = await readPreviousFolder(backup)
  const isEarlier = replacesLogins(folder, backup)
  const left = await takeOver(parts, { ...former, isEarlier, restoreLogins })
  const staff = (await staffOf(folder)) ?? []
  parts.onReport(
    `Users and API tokens: ${visible(staff.map(({ name }) => name).join(', ')) || 'none'}`,
  )
  if (existsSync(logins.file))
    parts.onReport(
      `The thief may know their old passwords and tokens, so all have new ones. Distribute them from ${visible(relative('.', logins.file))}, and then delete that file.`,
    )
  if (former.webhooks.length > 0)
    parts.onReport(
      `These webhooks are not taken over, because the thief knows their secrets and can have added one: ${visible(former.webhooks.join(', '))}. Add yours again on the page Settings of the web console.`,
    )
  if (backup.index.files.some(({ path }) => path.startsWith(`${MEMBER_FOLDER.relayKeys.path}/`)))
    parts.onReport(
      'The relay is not taken over, because the thief knows its keys, and can have changed its partners. Tell your partners, and see "The root key is stolen" in the guide "Send tokens to another alliance".',
    )
  for (const group of await groupsOnServers(backup))
    parts.onReport(
      `The former node kept group ${group} on a database server, whose password the thief knows. The new node keeps it on its own disk until you run "bcos-ts move".`,
    )
  return reportLeft(terminal, left)
}

/**
 * The last step of `join` with a new root key: takes over the former accounts if `--former-recovery-file` is given. Otherwise it only
 * prints the command for that, because a script may replace the accounts itself. Resolves with the exit code.
 */
export async function afterNewRootKey(
  { terminal, clock }: Pick<CommandContext, 'terminal' | 'clock'>,
  flags: FormerFlags & BackupFlags & EncryptionFlags & TokenFlag,
  former: OpenedFile | undefined,
): Promise<number> {
  const { folder, formerRecoveryFile, backupTo } = flags
  const hint = folder === FOLDER_DEFAULT ? '' : ` --folder ${folder}`
  const next = `bcos-ts recover ${visible(former?.path ?? 'OLD_RECOVERY_FILE')} --take-over${hint}`
  const without = `Without its backups, run "bcos-ts account replace --all${hint}" and "bcos-ts operations start-anew${hint}".`
  if (former === undefined || formerRecoveryFile === undefined) {
    terminal.print(
      `The assets are still in the old accounts, and the service pays nothing yet. Now run: ${next}`,
    )
    if (former === undefined) terminal.print(without)
    return EXIT_OK
  }
  const { readBackup } = await import('@bcos-ts/recovery/internal')
  terminal.status('checking the former backup')
  try {
    const backup = await readBackup(former.keys, {}, clock).catch((error: unknown) => {
      // The backups are also looked for at `--backup-to`, because the new machine may have mounted them elsewhere.
      if (backupTo === undefined || !isBcosError(error, 'RECOVERY_DESTINATION')) throw error
      return readBackup(former.keys, { backups: backupTo }, clock)
    })
    return await takeOverFrom(terminal, flags, backup)
  } catch (error) {
    terminal.clearStatus()
    terminal.say(
      `The new root key is in force, but not all has moved. Continue with "${next}". ${without}`,
    )
    throw error
  }
}

/** Adds the command `replace` to `program`, which is the command `account`. */
export function addAccountReplacement({ program, terminal, action }: CommandContext): void {
  type Given = string | undefined
  const replace = async (
    old: Given,
    by: Given,
    flags: FolderFlag & TokenFlag & { readonly all?: true; readonly answer?: string },
  ): Promise<number> => {
    const { folder, all, answer } = flags
    if ((old === undefined) !== (all === true))
      throw new UsageError('account replace', 'name either an account or --all')
    if (old !== undefined && by !== undefined && readSettings(folder).furtherNodeOf !== undefined) {
      await retireAccount(terminal, folder, [`0x${bareHex(old)}`, by])
      terminal.say(
        'A further node has no keys. To move the assets, repeat this in the first folder.',
      )
      return EXIT_OK
    }
    const { answersIn, replaceAccount, takeOver } = await import('@bcos-ts/service/internal')
    const answers = answer === undefined ? [] : answersIn(await readText(answer), answer)
    const parts = { ...(await emergencyPartsOf(terminal, flags)), answers }
    const code = reportLeft(
      terminal,
      await (old === undefined ? takeOver(parts, undefined) : replaceAccount(parts, old, by)),
    )
    // With a named successor, assets that are left are no failure: a script may keep its key elsewhere, and move them itself.
    return by === undefined ? code : EXIT_OK
  }
  program
    .command('replace')
    .description(
      'retire a lost or stolen account, and move its rights, name and assets to a new one',
    )
    .argument('[old]', 'name or address of the account, such as main')
    .argument('[new]', 'address of its successor (default: a new key)')
    .option('--all', 'after a new root key: every account of the former one')
    .option('--answer <file>', "the regulator's answer, if a viewing key is lost")
    .option(...TOKEN_OPTION)
    .option(...FOLDER_OPTION)
    .action(action(replace))
}

/** Adds the command with which an auditor answers a member's recovery. `program` is the command `account`. */
export function addRecoveryAnswer({ program, terminal, action }: CommandContext): void {
  const answer = async (
    member: string,
    key: string,
    { folder, output }: FolderFlag & { readonly output?: string },
  ): Promise<number> => {
    const { answerRecoveries } = await import('@bcos-ts/service/internal')
    const { text, done, left } = await answerRecoveries(memberServiceOf(folder), member, key)
    const file = output ?? `${member}.answer`
    if (text !== undefined) {
      await writeNew(file, text, 0o600)
      for (const line of done) terminal.print(line)
      terminal.print(`Send ${visible(file)} to ${visible(member)}. It is no secret.`)
    }
    for (const line of left) terminal.say(`Left: ${line}.`)
    return left.length > 0 ? EXIT_UNFINISHED : EXIT_OK
  }
  program
    .command('answer')
    .description('as the regulator, let a member move hidden money whose viewing key is lost')
    .argument('<member>', 'name of the member')
    .argument('<key>', 'its new public viewing key. Get it by a call, because a thief can ask too')
    .option('-o, --output <file>', 'the new file (default: MEMBER.answer)')
    .option(...FOLDER_OPTION)
    .action(action(answer))
}
