import { type AllianceControl, stopText, unreachableIn } from '@bcos-ts/alliance/internal'
import type { Terminal } from '@bcos-ts/shell/internal'
import { extensionTitles, printMembers, roleText } from './print-view.ts'
import { warnOfFewSealers, warnOfOmittedExtensions } from './warnings.ts'

/** Shows a group after a command has changed it. */
export async function printGroup(
  terminal: Terminal,
  control: AllianceControl,
  name: string,
): Promise<void> {
  const view = await control.view()
  const group =
    view.groups.findLast((one) => one.name.toLowerCase() === name.toLowerCase()) ??
    view.groups.find((one) => String(one.number) === name)
  if (group === undefined) return printMembers(terminal, view)
  const { status, number, members, waiting, changes, chain } = group
  const open = changes.map(
    (one) => `${one.votes.length} of ${one.votesNeeded} votes for ${one.name} as ${roleText(one)}`,
  )
  const asked = [...waiting, ...(group.expected ?? [])].map((one) => one.name).join(', ')
  const roles = members.map((one) => `${one.name} as ${roleText(one)}`).join(', ')
  const text = {
    proposed: `${group.name} starts when they have accepted: ${asked}`,
    running: `${group.name} is group ${number}, with ${roles}${asked === '' ? '' : `; asked to take part: ${asked}`}`,
    ended: `${group.name} has ended.`,
  }
  const id =
    group.ethereumChainId === undefined ? [] : [`Ethereum chain id ${group.ethereumChainId}`]
  terminal.print([text[status], ...id, ...extensionTitles(group), ...open].join('; '))
  warnOfFewSealers(terminal, [group])
  warnOfOmittedExtensions(terminal, group)
  const stop = chain && stopText(chain)
  if (stop !== undefined) terminal.print(`${group.name} has stopped: ${stop}.`)
  const cutOff = unreachableIn(view, group).join(', ')
  if (cutOff !== '' && stop === undefined) {
    terminal.say(
      `Warning: this node has no direct connection to ${cutOff}, and no other sealer of ${group.name} could forward. The group makes no blocks until one side opens its P2P port, a tunnel connects them (p2p.enable_tunnels), or a member that both reach seals it too.`,
    )
  }
}
