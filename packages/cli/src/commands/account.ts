import { existsSync } from 'node:fs'
import { toHex } from '@bcos-ts/common'
import type { SuiteName } from '@bcos-ts/crypto'
import { curveOf } from '@bcos-ts/crypto/internal/key-file'
import { isPkcs11Uri } from '@bcos-ts/crypto/internal/pkcs11'
import { ownKeysHere, ownKeysOf } from '@bcos-ts/provision/internal/keys'
import {
  ACCOUNT_FOLDER_DEFAULT,
  createAccountFile,
  describeAccounts,
  existingPassword,
  fieldsOf,
  newPassword,
  type PrivateKeyFormat,
  readAccount,
  tableOf,
  type Terminal,
  UsageError,
} from '@bcos-ts/shell/internal'
import { type Command, Option } from 'commander'
import { addAccountCommands } from './alliance/account-commands.ts'
import { addAccountReplacement, addRecoveryAnswer } from './alliance/emergencies.ts'
import {
  withMemberContext,
  type MemberFlags,
  reading,
  WAIT_OPTION,
} from './business/member-context.ts'
import type { CommandContext } from './context.ts'
import { ENCODING } from './options.ts'
import { tokenPin } from './token-pin.ts'

interface NewOptions {
  readonly suite: SuiteName | undefined
  readonly format: PrivateKeyFormat
  readonly passwordFile?: string
  readonly encoding?: string
  readonly output: string | undefined
  readonly folder?: string
}

interface ShowOptions {
  readonly suite?: SuiteName
  readonly passwordFile?: string
  readonly encoding?: string
}

export function addAccount(context: CommandContext): void {
  const { program, terminal } = context
  const account = program.command('account')
  account
    .command('new')
    .description('create an account: a private key and its address')
    .addOption(
      new Option('--suite <suite>', 'cryptography of the chain, if no organisation tells it')
        .choices(['standard', 'guomi'])
        .default('standard'),
    )
    .addOption(
      new Option('--format <format>', 'without or with a password')
        .choices(['pem', 'p12'])
        .default('pem'),
    )
    .option(
      '--password-file <file>',
      'read the password of a p12 file from the first line of this file',
    )
    .option(...ENCODING)
    .option(
      '-o, --output <folder>',
      'folder with the accounts, unless an organisation has backups',
      ACCOUNT_FOLDER_DEFAULT,
    )
    .option(
      '-d, --folder <folder>',
      'the organisation that backs it up (default: the one in the current folder)',
    )
    .action(async (options: NewOptions, command: Command) => {
      const isGiven = (name: string): boolean => command.getOptionValueSource(name) !== 'default'
      const [suite, output] = [
        isGiven('suite') ? options.suite : undefined,
        isGiven('output') ? options.output : undefined,
      ]
      await makeAccount(terminal, { ...options, suite, output })
    })
  account
    .command('show')
    .description('show the address and the public key of an account')
    .argument(
      '<file>',
      'PEM, PKCS#12, digits, a file of WeBASE or Ethereum tools, or a PKCS#11 address of a key',
    )
    .addOption(
      new Option(
        '--suite <suite>',
        'suite, if the file does not contain it (default: "standard")',
      ).choices(['standard', 'guomi']),
    )
    .option('--password-file <file>', 'read the password from the first line of this file')
    .option(...ENCODING)
    .action(async (file: string, options: ShowOptions) => showAccount(terminal, file, options))
  account
    .command('list')
    .description('list the accounts in a folder')
    .argument(
      '[folder]',
      'folder with the accounts (default: "account", and that of the organisation)',
    )
    .action(async (folder: string | undefined) => listAccounts(terminal, folder))
  addOpen({ ...context, program: account })
  addAccountReplacement({ ...context, program: account })
  addRecoveryAnswer({ ...context, program: account })
  addAccountCommands({ program: account, terminal })
}

function addOpen({ program, action, ...parts }: CommandContext): void {
  reading(program.command('open'))
    .description('create a named account for "pay --account", or open it in further assets')
    .argument('<name>', 'such as payroll')
    .argument('[assets...]', 'hidden assets in which it can be paid (default: all present ones)')
    .option(...WAIT_OPTION)
    .action(
      action((name: string, assets: readonly string[], flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) => all.openAccount(member, name, assets)),
      ),
    )
}

async function makeAccount(terminal: Terminal, options: NewOptions): Promise<void> {
  const { format, passwordFile, output, folder } = options
  const own = folder === undefined ? ownKeysHere() : ownKeysOf(folder)
  if (folder !== undefined && own === undefined)
    throw new UsageError('--folder', `${folder} is no organisation that this user can write`)
  const suite = options.suite ?? (own?.isGuomi === true ? 'guomi' : 'standard')
  if (format === 'pem' && passwordFile !== undefined) {
    throw new UsageError('--password-file', 'PEM files have no password: add --format p12')
  }
  const { address, file } = await createAccountFile({
    folder: output ?? own?.accounts ?? ACCOUNT_FOLDER_DEFAULT,
    suite,
    format,
    askPassword: async (owner) => newPassword(terminal, `the account ${owner}`, options),
  })
  await own?.keep(file)
  terminal.print(
    fieldsOf(terminal, [
      ['address', address],
      ['suite', suite],
      ['file', file],
      ['public key', `${file}.pub`],
    ]),
  )
}

async function showAccount(
  terminal: Terminal,
  file: string,
  { suite, ...flags }: ShowOptions,
): Promise<void> {
  const found = await readAccount(
    file,
    async () =>
      (isPkcs11Uri(file) ? tokenPin() : undefined) ??
      (await existingPassword(terminal, file, flags)),
    suite === undefined ? {} : { curve: curveOf(suite) },
  )
  terminal.print(
    fieldsOf(terminal, [
      ['address', found.address],
      ['suite', found.suite],
      ['format', found.format],
      ['public key', toHex(found.publicKey)],
    ]),
  )
  if (found.format === 'number' && suite === undefined) {
    terminal.say(
      'The file does not contain the suite. Use --suite guomi for the address on a chain with national cryptography.',
    )
  }
}

async function listAccounts(terminal: Terminal, given: string | undefined): Promise<void> {
  const usual = [ACCOUNT_FOLDER_DEFAULT, ownKeysHere()?.accounts ?? ''].filter((one) =>
    existsSync(one),
  )
  const folders =
    given === undefined && usual.length > 0 ? usual : [given ?? ACCOUNT_FOLDER_DEFAULT]
  const rows = (await Promise.all(folders.map((folder) => describeAccounts(folder)))).flat()
  terminal.print(tableOf(terminal, ['address', 'suite', 'format', 'file'], rows))
}
