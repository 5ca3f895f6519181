/**
 * The flags that say what an invited organisation will be, and the lines that are sent to it.
 * @module
 */
import {
  type AllianceView,
  type Expected,
  type Founding,
  type NewInvitation,
  qrCodeOf,
} from '@bcos-ts/alliance/internal'
import { namesIn } from '@bcos-ts/provision/internal/organisation'
import { isTty, type Terminal, UsageError } from '@bcos-ts/shell/internal'
import type { Command } from 'commander'

export const INVITATION_HOURS = 24

export interface FoundingFlags {
  readonly invite?: readonly string[]
  readonly regulator?: readonly string[]
  readonly participants?: readonly string[]
  readonly witness?: readonly string[]
  readonly group?: string
  readonly cppNodes?: boolean
}

export interface KindFlags {
  readonly regulator?: boolean
  readonly participant?: boolean
  readonly witness?: boolean
  readonly observer?: boolean
  readonly newKey?: boolean
}

/** Parses a flag with a list of names. A flag that is given twice adds its names to the earlier ones. */
function addNames(list: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, ...namesIn(list)]
}

export function withFoundingFlags(command: Command): Command {
  return command
    .option('--invite <banks>', 'the other banks, separated by commas', addNames)
    .option(
      '--regulator <name>',
      'reads every document and audits every asset; seals too if there are fewer than four banks',
      addNames,
    )
    .option('--participants <names>', 'members that write, and neither seal nor vote', addNames)
    .option(
      '--witness <name>',
      'a neutral member that seals, and neither writes nor votes',
      addNames,
    )
    .option('--group <name>', 'name of the first group of these members (default: business)')
}

/** The first group and its partners, as the flags name them; `undefined` for a command line that names no partner. Throws `CLI_USAGE`. */
export function foundingOf(founder: string, flags: FoundingFlags): Founding | undefined {
  const { invite, regulator, participants, witness, group } = flags
  if ((invite ?? regulator ?? participants ?? witness) === undefined) {
    if (group === undefined) return undefined
    throw new UsageError('--group', 'name its other banks with --invite')
  }
  if (flags.cppNodes === true) {
    throw new UsageError(
      '--cpp-nodes',
      'C++ nodes cannot run a business group; create the alliance alone, and then use "alliance invite"',
    )
  }
  return {
    founder,
    group: group ?? 'business',
    banks: invite ?? [],
    regulators: regulator ?? [],
    participants: participants ?? [],
    witnesses: witness ?? [],
  }
}

/**
 * The role in which an organisation is invited. Without a flag, one that the first group waits for gets the role with which it was named.
 * Throws `CLI_USAGE`.
 */
export function partnerOf(name: string, flags: KindFlags, { groups }: AllianceView): Expected {
  const { regulator, participant, witness: isWitness = false, observer, newKey } = flags
  if (
    [regulator ?? (isWitness || undefined), participant, observer, newKey].filter(Boolean).length >
    1
  )
    throw new UsageError(name, 'a member has one role; only --regulator goes with --witness')
  if (regulator === true) return { name, memberKind: 'regulator', isWitness }
  if (participant === true) return { name, memberKind: 'participant' }
  if (isWitness) return { name, memberKind: 'witness', isWitness }
  const expected = groups.flatMap((group) =>
    group.status === 'proposed' ? (group.expected ?? []) : [],
  )
  return { ...expected.find((one) => one.name.toLowerCase() === name.toLowerCase()), name }
}

export function printInvitation(
  terminal: Terminal,
  { name, text }: NewInvitation,
  {
    hours,
    qr = isTty(terminal.output),
  }: { readonly hours: number; readonly qr?: boolean | undefined },
): void {
  terminal.say(
    `Send this to ${name}. It is valid once, for ${hours} hour${hours === 1 ? '' : 's'}:`,
  )
  terminal.print(`bcos-ts alliance join ${text}`)
  if (qr) terminal.print(qrCodeOf(text))
}
