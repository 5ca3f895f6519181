import { historyText } from '@bcos-ts/alliance/internal'
import { connectAgent } from '@bcos-ts/provision/internal/organisation'
import { tableOf } from '@bcos-ts/shell'
import { type AllianceParts, FOLDER_OPTION, type FolderFlag } from './member-commands.ts'

export function addHistory({ alliance, terminal }: AllianceParts): void {
  alliance
    .command('history')
    .description('show who proposed, invited, approved, declined and left, and when')
    .option('--json', 'print one line of JSON for each event')
    .option(...FOLDER_OPTION)
    .action(async ({ folder, json }: FolderFlag & { readonly json?: boolean }) => {
      const events = (await connectAgent(folder).history()).map((event) =>
        Object.assign(
          { time: new Date(event.timeMs).toISOString(), text: historyText(event) },
          event,
        ),
      )
      if (json === true) return events.forEach((event) => terminal.print(JSON.stringify(event)))
      const rows = events.map(({ time, block, text }) => [
        time.slice(0, 19).replace('T', ' '),
        String(block ?? '—'),
        text,
      ])
      terminal.print(tableOf(terminal, ['time (UTC)', 'block', 'event'], rows))
    })
}
