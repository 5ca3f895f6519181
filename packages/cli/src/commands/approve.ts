import { connectAgent, followAgent } from '@bcos-ts/provision/internal/organisation'
import { EXIT_FAILURE, EXIT_OK, UsageError } from '@bcos-ts/shell/internal'
import { completeTrusteeAnswer, type FileFlags } from './alliance/consent.ts'
import { FOLDER_OPTION, type FolderFlag } from './alliance/member-commands.ts'
import { Answers } from './approve/answers.ts'
import { decideNamed, type ApprovalSession, printInbox } from './approve/decide.ts'
import { walkThrough } from './approve/walk.ts'
import type { CommandContext } from './context.ts'
import { ENCODING } from './options.ts'

interface ApproveFlags extends FolderFlag, FileFlags {
  readonly decline?: boolean
  readonly json?: boolean
}

export function addApprove({ program, action, ...context }: CommandContext): void {
  program
    .command('approve')
    .argument('[item]', 'its id, or the name of an organisation that asks to join (default: all)')
    .argument('[words...]', 'the words or digits that the organisation has read to you')
    .option('--decline', 'decline the item')
    .option('--json', 'print the items, or the outcome, as JSON')
    .option('--recovery-file <file>', 'for a change of the own trustee: the file in force')
    .option('--passphrase-file <file>', 'its passphrase (default: asked)')
    .option(...ENCODING)
    .option(...FOLDER_OPTION)
    .action(
      action(async (item: string | undefined, words: readonly string[], flags: ApproveFlags) => {
        const { folder, decline = false, json = false } = flags
        if (decline && item === undefined) throw new UsageError('--decline', 'name the item')
        const control = connectAgent(folder)
        if ((await control.view()).phase === 'joining') {
          context.terminal.status('approved; fetching the ledger')
          await followAgent(folder, ({ phase }) => phase !== 'joining')
          context.terminal.clearStatus()
        }
        const answers = new Answers(context)
        const session: ApprovalSession = {
          ...context,
          control,
          folder,
          isJson: json,
          answers,
          signTrustee: (key, tell) =>
            completeTrusteeAnswer({ ...flags, trustee: key }, context.terminal, tell),
        }
        try {
          if (item !== undefined) return exitOf(await decideNamed(session, item, words, !decline))
          if (!json) return exitOf(await walkThrough(session))
          printInbox(session, await control.inbox())
          return EXIT_OK
        } finally {
          answers.close()
        }
      }),
    )
}

function exitOf(isFine: boolean): number {
  return isFine ? EXIT_OK : EXIT_FAILURE
}
