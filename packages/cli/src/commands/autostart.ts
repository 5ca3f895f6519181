import {
  installAutostart,
  planAutostart,
  removeAutostart,
  thisMachine,
  watchOrganisation,
} from '@bcos-ts/provision/internal/autostart'
import { Option } from 'commander'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'
import { ORGANISATION_FOLDER, requireOrganisation } from './organisation-folder.ts'
import { printLogger } from './print-logger.ts'

interface AutostartOptions {
  readonly remove?: boolean
  readonly print?: boolean
  readonly watch?: boolean
}

export function addAutostart({ program, terminal, clock, timers }: CommandContext): void {
  program
    .command('autostart')
    .argument(...ORGANISATION_FOLDER)
    .addOption(new Option('--remove', 'remove its systemd unit').conflicts(['print', 'watch']))
    .addOption(new Option('--print', 'only show the unit').conflicts('watch'))
    .option('--watch', 'do what the unit does, in the foreground; for other service managers')
    .action(async (given: string, options: AutostartOptions) => {
      const folder = requireOrganisation(given)
      if (options.watch === true) {
        const watcher = watchOrganisation(folder, timers, printLogger(terminal, clock))
        const stopped = stopSignal()
        await watcher.start()
        await stopped
        await watcher.stop()
      } else if (options.print === true) {
        const { file, text } = planAutostart(folder, thisMachine())
        terminal.print(`# ${file}\n${text.trimEnd()}`)
      } else {
        const change = options.remove === true ? removeAutostart : installAutostart
        for (const line of change(folder, thisMachine())) terminal.print(line)
      }
    })
}
