/**
 * The commands with which guardians end a closed channel with the right supply.
 * @module
 */
import { ChannelControl, type Decision, reconcileChannel, type Supply } from '@bcos-ts/relay'
import { guardianIn, relayChainsIn } from '@bcos-ts/relay/settings'
import { EXIT_FAILURE, EXIT_OK, wholeNumber } from '@bcos-ts/shell'
import {
  channelNameOf,
  FILE_OPTION,
  type FileFlag,
  messageNameOf,
  type RelayContext,
} from './arguments.ts'

export function addReconcileCommands({ relay, terminal, action }: RelayContext): void {
  relay
    .command('reconcile')
    .description('compare both ends of a closed channel, and list what is left to do')
    .argument('<channel>', 'chain and channel, such as bank/0')
    .option('--from <number>', 'leave out earlier messages', '0')
    .option(...FILE_OPTION)
    .action(
      action(async (end: string, { file, from }: FileFlag & { readonly from: string }) => {
        const [name, first] = [channelNameOf(end), wholeNumber('--from', from, { min: 0 })]
        const found = await reconcileChannel(await relayChainsIn(file), name, first)
        const { differences, decisions, supplies } = found
        for (const line of [...differences, ...supplies.map(describeSupply)]) terminal.print(line)
        if (decisions.length > 0) {
          terminal.print('Let the guardians run these commands, and then run this one again:')
          for (const line of decisions.flatMap(commandsOf))
            terminal.print(`  bcos-ts relay ${line}`)
          return EXIT_FAILURE
        }
        terminal.print('No decision is left.')
        const isRight = supplies.every(({ total, issued = total }) => total === issued)
        return isRight ? EXIT_OK : EXIT_FAILURE
      }),
    )
  relay
    .command('revoke')
    .description('vote to take back the answer to a message that the other chain has lost')
    .argument('<message>', 'chain, channel and number, such as bank/0/17')
    .option('--cancel', 'vote to keep the answer after all')
    .option('--key <file>', 'key (PEM) of a guardian (default: account in the settings)')
    .option(...FILE_OPTION)
    .action(async (message: string, flags: FileFlag & { key?: string; cancel?: true }) => {
      const { chain, channel, sequence } = messageNameOf(message)
      const control = new ChannelControl(await guardianIn(flags.file, chain, flags.key), channel)
      const next = flags.cancel ? '' : ` After a day, run: bcos-ts relay settle ${message}`
      terminal.print(
        (await control.revokeAnswer(sequence, flags.cancel !== true))
          ? `Decided.${next}`
          : 'The vote is counted. More than half of the guardians must run the same command.',
      )
    })
}

function commandsOf({ chain, channel, sequence, action }: Decision): readonly string[] {
  const message = `${chain}/${channel}/${sequence}`
  if (action === 'revoke' || action === 'settle') return [`${action} ${message}`]
  return [`answer ${message} ${action}`, `settle ${message}`]
}

function describeSupply({ token, total, issued }: Supply): string {
  const start = `Token ${token}: ${total} exist`
  if (issued === undefined) return `${start}. Compare that with what was issued.`
  if (total === issued) return `${start}, as issued.`
  if (total > issued) return `${start}, and ${issued} were issued. Burn ${total - issued}.`
  return `${start}, and ${issued} were issued. The rest is under way, burnt or lost.`
}
