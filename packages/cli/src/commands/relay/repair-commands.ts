/**
 * The commands that wind up a stopped channel so that no token is created or lost. `reconcile` lists the decisions that
 * guardians must take, and `repair` takes them for one of two partners.
 * @module
 */
import {
  ChannelControl,
  type Decision,
  reconcileChannel,
  type Supply,
} from '@bcos-ts/relay/internal'
import {
  burnSurplus,
  type Partner,
  repairChannel,
  suppliesOf,
  surplusOf,
} from '@bcos-ts/relay/internal/partners'
import { guardianIn, relayChainsIn } from '@bcos-ts/relay/internal/settings'
import { EXIT_FAILURE, EXIT_OK, wholeNumber } from '@bcos-ts/shell/internal'
import {
  channelNameOf,
  FILE_OPTION,
  type FileFlag,
  messageNameOf,
  type RelayContext,
} from './arguments.ts'
import { runWithMember } from './member.ts'
import {
  commandOf,
  type PartnerFlags,
  unfinished,
  unitsOf,
  waitOptionsOf,
  withPartner,
} from './partner-commands.ts'

export function addRepairCommands(context: RelayContext): void {
  const { terminal, action } = context
  commandOf(
    context,
    'repair',
    'replace a channel that has stopped or expired; the partner types the same',
  ).action(
    action((name: string, flags: PartnerFlags) =>
      withPartner(name, flags, async (partner) => {
        const { waitsFor, keepsChannel, findings } = await repairChannel(
          partner,
          waitOptionsOf(context, flags),
        )
        terminal.clearStatus()
        for (const line of findings) terminal.print(line)
        // Restart the managed relay, because it reads the list of channels to watch only at its start.
        await runWithMember(terminal, partner.member)
        if (waitsFor !== undefined) return unfinished(context, waitsFor)
        terminal.print(
          keepsChannel
            ? `The channel to ${name} needs no repair.`
            : `The new channel to ${name} is open.`,
        )
        return (await printSupplies(context, partner)) ? EXIT_OK : EXIT_FAILURE
      }),
    ),
  )
  commandOf(context, 'burn', 'destroy own tokens that exist twice since a restore')
    .argument('<amount>', 'whole units, at most the surplus')
    .argument('<token>', 'its name')
    .action((name: string, units: string, token: string, flags: PartnerFlags) =>
      withPartner(name, flags, async (partner) => {
        await burnSurplus(partner, { token, amount: unitsOf('the amount', units) })
        terminal.print(`Destroyed ${units} ${token}.`)
        await printSupplies(context, partner)
      }),
    )
}

/**
 * Prints the supply of each shared token. Resolves with `false` if people must act, because a token has a surplus or
 * has lost its contract.
 */
async function printSupplies({ terminal }: RelayContext, partner: Partner): Promise<boolean> {
  const { supplies, lost } = await suppliesOf(partner)
  for (const one of supplies) {
    const advice = (surplus: bigint) =>
      `The partner whose chain has lost transfers destroys the surplus; you would type "bcos-ts relay burn ${partner.name} ${surplus} ${one.token}".`
    terminal.print(describeSupply(one, advice))
  }
  for (const token of lost)
    terminal.print(`${token}: a chain has lost its contract. Create another token.`)
  return lost.length === 0 && supplies.every((one) => surplusOf(one) === 0n)
}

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
        for (const line of [
          ...differences,
          ...supplies.map((one) => `Token ${describeSupply(one, (surplus) => `Burn ${surplus}.`)}`),
        ])
          terminal.print(line)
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

function describeSupply(supply: Supply, adviceOn: (surplus: bigint) => string): string {
  const { token, total, issued } = supply
  const start = `${token}: ${total} exist`
  if (issued === undefined) return `${start}. Compare that with what was issued.`
  if (total === issued) return `${start}, as issued.`
  const rest =
    total > issued ? adviceOn(surplusOf(supply)) : 'The rest is under way, burnt or lost.'
  return `${start}, and ${issued} were issued. ${rest}`
}
