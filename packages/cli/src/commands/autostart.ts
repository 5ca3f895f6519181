import {
  installAutostart,
  planAutostart,
  removeAutostart,
  startInBackground,
  thisMachine,
  watchOrganisation,
} from '@bcos-ts/provision/internal/autostart'
import { EXIT_OK } from '@bcos-ts/shell/internal'
import { Option } from 'commander'
import { keepRelease } from '../own-program.ts'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'
import { ORGANISATION_FOLDER, requireOrganisation } from './organisation-folder.ts'
import { printLogger } from './print-logger.ts'

interface AutostartOptions {
  readonly remove?: boolean
  readonly print?: boolean
  readonly watch?: boolean
}

export function addRun(context: CommandContext): void {
  context.program
    .command('run')
    .argument(...ORGANISATION_FOLDER)
    .option('--background', 'start the processes and return, without watching them')
    .action(
      context.action(async (given: string, { background }: { readonly background?: boolean }) => {
        const folder = requireOrganisation(given)
        if (background === true)
          return startInBackground(folder, (text) => context.terminal.say(text))
        await runMember(folder, context)
        return EXIT_OK
      }),
    )
}

async function runMember(
  folder: string,
  { terminal, clock, timers }: CommandContext,
): Promise<void> {
  const logger = printLogger(terminal, clock)
  keepRelease(folder, (text) => logger.info(text))
  const watcher = watchOrganisation(folder, timers, logger)
  const stopped = stopSignal()
  await watcher.start()
  logger.info(`Running the member in ${folder}. Each process writes to nohup.out in its folder.`)
  await stopped
  await watcher.stop()
}

export function addAutostart(context: CommandContext): void {
  const { program, terminal } = context
  program
    .command('autostart')
    .argument(...ORGANISATION_FOLDER)
    .addOption(new Option('--remove', 'remove its systemd unit').conflicts(['print', 'watch']))
    .addOption(new Option('--print', 'only show the unit').conflicts('watch'))
    .option('--watch', 'the same as "bcos-ts run"')
    .action(async (given: string, options: AutostartOptions) => {
      const folder = requireOrganisation(given)
      if (options.watch === true) await runMember(folder, context)
      else if (options.print === true) {
        const { file, text } = planAutostart(folder, thisMachine())
        terminal.print(`# ${file}\n${text.trimEnd()}`)
      } else {
        if (options.remove !== true) keepRelease(folder, (text) => terminal.print(text))
        const change = options.remove === true ? removeAutostart : installAutostart
        for (const line of change(folder, thisMachine())) terminal.print(line)
      }
    })
}
