/**
 * The commands with which two partners go on after a restore or an expiry.
 * @module
 */
import {
  burnSurplus,
  type Partner,
  repairChannel,
  suppliesOf,
  type TokenSupply,
} from '@bcos-ts/relay/internal/partners'
import { EXIT_FAILURE, EXIT_OK } from '@bcos-ts/shell'
import type { RelayContext } from './arguments.ts'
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
    'replace a channel after a restore or an expiry; the partner types the same',
  ).action(
    action((name: string, flags: PartnerFlags) =>
      withPartner(name, flags, async (partner) => {
        const { waitsFor, findings } = await repairChannel(partner, waitOptionsOf(context, flags))
        terminal.clearStatus()
        for (const line of findings) terminal.print(line)
        // The relay learns which channels to watch when it starts.
        await runWithMember(terminal, partner.member)
        if (waitsFor !== undefined) return unfinished(context, waitsFor)
        terminal.print(`The new channel to ${name} is open.`)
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

/** Resolves with whether no token needs a decision of people. */
async function printSupplies({ terminal }: RelayContext, partner: Partner): Promise<boolean> {
  const supplies = await suppliesOf(partner)
  for (const one of supplies) terminal.print(describe(one, partner.name))
  return supplies.every(({ total, surplus }) => total !== undefined && surplus === 0n)
}

function describe({ token, issued, total, surplus }: TokenSupply, partner: string): string {
  if (total === undefined) return `${token}: a chain has lost its contract. Create another token.`
  const start = `${token}: ${total} exist`
  if (total === issued) return `${start}, as issued.`
  return surplus === 0n
    ? `${start}, and ${issued} were issued. The rest is under way, burnt or lost.`
    : `${start}, and ${issued} were issued. The partner whose chain has lost transfers destroys the surplus; you would type "bcos-ts relay burn ${partner} ${surplus} ${token}".`
}
