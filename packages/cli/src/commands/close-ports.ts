import { closePorts, filesOf } from '@bcos-ts/provision/internal/organisation'
import type { CommandContext } from './context.ts'
import { ORGANISATION_FOLDER, requireOrganisation } from './organisation-folder.ts'

export function addClosePorts({ program, terminal }: CommandContext): void {
  program
    .command('close-ports')
    .argument(...ORGANISATION_FOLDER)
    .action((given: string) => {
      const folder = requireOrganisation(given)
      const { config, stopAll, startAll } = filesOf(folder)
      const changes = closePorts(folder)
      if (Object.keys(changes).length === 0) return terminal.print(`${config} has these settings.`)
      for (const [key, value] of Object.entries(changes))
        terminal.print(`${config}: rpc.${key}=${value}`)
      if ('anonymous_methods' in changes)
        terminal.print(
          `Applications and Prometheus need a token: bcos-ts token create ${folder} NAME`,
        )
      if ('channel_listen_ip' in changes)
        terminal.print('For SDKs on other machines, set channel_listen_ip to an internal address.')
      terminal.print(`It takes effect with a restart: sh ${stopAll}; sh ${startAll}`)
    })
}
