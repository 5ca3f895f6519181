/**
 * Lets a new member choose its trustee: with an option, or with an answer at a terminal.
 * @module
 */
import {
  type Approvals,
  type Founding,
  isName,
  isNamedBy,
  NAME_RULE,
  partnersOf,
  type TrusteeChoice,
  type TrusteeOffer,
} from '@bcos-ts/alliance/internal'
import { systemTimers } from '@bcos-ts/common'
import { isTty, type Terminal, UsageError, visible } from '@bcos-ts/shell/internal'
import type { Command } from 'commander'
import { Answers, NO, YES } from '../approve/answers.ts'

export interface TrusteeFlags {
  /** The value of `--trustee`; `false` for `--no-trustee`. */
  readonly trustee?: string | false
  readonly backupTo?: string
}

const POWER =
  'A trustee helps when your recovery file is lost. Together with most banks, it can also give your name, money and documents to another key without you.'
const NEEDS_FILE =
  'a member needs a recovery file or a trustee, or a vote alone could replace it; add --backup-to DIR, or name a member with --trustee'

export function withTrusteeFlags(command: Command): Command {
  return command
    .option(
      '--trustee <member>',
      'name or root key of the member that can consent to a new root key of this one (default: asked)',
    )
    .option('--no-trustee', 'let only the recovery file consent, without a question')
}

/** The trustee that the founder of an alliance chooses, if any. Throws `CLI_USAGE`. */
export async function founderTrustee(
  founder: {
    readonly name: string
    readonly founding: Founding | undefined
    readonly approvals: Approvals
  },
  flags: TrusteeFlags,
  terminal: Terminal,
): Promise<TrusteeChoice | undefined> {
  const { name, founding, approvals } = founder
  const { trustee } = flags
  if (founding === undefined && typeof trustee === 'string') {
    if (!isName(trustee)) throw new UsageError('--trustee', `name a future member: ${NAME_RULE}`)
    if (isNamedBy({ name }, trustee)) throw new UsageError('--trustee', 'name another member')
    return announce({ name: trustee }, terminal)
  }
  const partners = founding === undefined ? [] : partnersOf(founding)
  const regulator = partners.find(({ memberKind }) => memberKind === 'regulator')
  const offer = {
    parties: partners.map((one) => ({ name: one.name })),
    proposed: regulator && { name: regulator.name },
    hasStandIn: approvals !== 1,
  }
  return candidateTrustee(offer, flags, terminal)
}

/** The trustee that a joining organisation chooses, if any. Throws `CLI_USAGE`. */
export async function candidateTrustee(
  offer: TrusteeOffer,
  { trustee, backupTo }: TrusteeFlags,
  terminal: Terminal,
): Promise<TrusteeChoice | undefined> {
  const { proposed, kept, hasStandIn } = offer
  terminal.clearStatus()
  if (kept !== undefined) return keptTrustee(kept[0], trustee, terminal)
  if (typeof trustee === 'string') return announce(partyNamed(offer, trustee), terminal)
  if (trustee === false && backupTo === undefined) throw new UsageError('--no-trustee', NEEDS_FILE)
  if (trustee === false || proposed === undefined) return undefined
  terminal.say(`Proposed as your trustee: the regulator ${describe(proposed)}.`)
  terminal.say(
    `${POWER} The banks can admit a regulator of their own, so call it, and compare the key that "bcos-ts alliance trustee" shows there.`,
  )
  const answer = await askPerson(proposed.name, terminal)
  // The regulator becomes the trustee only if a person agrees, because a person can compare its key. That the invitation proposes it is not
  // enough.
  if (answer === true) return announce({ name: proposed.name, key: proposed.key }, terminal)
  if (backupTo === undefined && hasStandIn) {
    if (answer === false) throw new UsageError('trustee', NEEDS_FILE)
    terminal.say(
      'Warning: without a recovery file, the regulator stands in as your trustee, because a vote alone could replace you otherwise. It must then approve your first recovery file.',
    )
  } else {
    terminal.say(
      'You have chosen no trustee, so only a recovery file can consent. Later: bcos-ts alliance trustee NAME',
    )
  }
  return undefined
}

/** Throws `CLI_USAGE` if a repeated `join` chooses another trustee, because the alliance may have the first answer already. */
export function assertSameTrustee(
  earlier: TrusteeChoice | undefined,
  { trustee }: TrusteeFlags,
): void {
  if (trustee === undefined) return
  if (earlier === undefined ? trustee === false : trustee !== false && isNamedBy(earlier, trustee))
    return
  throw new UsageError(
    '--trustee',
    'this organisation has asked to join with another answer; repeat the command without the option, and then use "bcos-ts alliance trustee"',
  )
}

function keptTrustee(
  kept: TrusteeChoice | undefined,
  named: TrusteeFlags['trustee'],
  terminal: Terminal,
): TrusteeChoice | undefined {
  const fact = `this invitation replaces the root key of a member, which keeps ${kept ? `its trustee ${describe(kept)}` : 'having no trustee'}`
  const isSame = typeof named === 'string' ? kept && isNamedBy(kept, named) : kept === undefined
  if (named !== undefined && isSame !== true)
    throw new UsageError(
      '--trustee',
      `${fact}; join without the option, and then use "bcos-ts alliance trustee"`,
    )
  if (kept !== undefined) terminal.say(`Note: ${fact}. ${POWER}`)
  return named === undefined ? undefined : kept
}

/** The member or invited organisation that `--trustee` names. Throws if there is none, or if several requests and invitations have that name. */
function partyNamed({ parties }: TrusteeOffer, text: string): TrusteeChoice {
  const [party, second] = parties.filter((one) => isNamedBy(one, text))
  if (party !== undefined && second === undefined) return party
  const shown = parties.filter((one) => party === undefined || isNamedBy(one, text))
  const choices = `name one of these, or use --no-trustee: ${shown.map(describe).join('; ') || 'none'}`
  const problem = party === undefined ? 'is no other member, and is not invited' : 'is not unique'
  throw new UsageError('--trustee', `${visible(text)} ${problem}; ${choices}`)
}

function describe({ name, key }: TrusteeChoice): string {
  return `${name}, ${key === undefined ? 'which has not joined yet' : `with the root key 0x${key}`}`
}

function announce(choice: TrusteeChoice, terminal: Terminal): TrusteeChoice {
  const isOpen = (choice.key ?? choice.invitation) === undefined
  const rest = isOpen ? ' "bcos-ts approve" asks you for its words or its key when it has.' : ''
  terminal.say(`Your trustee will be ${describe(choice)}.${rest} ${POWER}`)
  return choice
}

/**
 * Asks whether `name` should be the trustee; `undefined` without an answer. Input and output must both be terminals, because a script that
 * reads the output may have inherited the input of one.
 */
async function askPerson(name: string, terminal: Terminal): Promise<boolean | undefined> {
  if (!isTty(terminal.input) || !isTty(terminal.output)) return undefined
  const answers = new Answers({ terminal, timers: systemTimers })
  for (;;) {
    const line = await answers.ask(`Make ${name} your trustee? Type yes or no: `)
    if (line === undefined)
      throw new UsageError('trustee', 'the question has no answer, so nothing was created')
    if (line === '') return undefined
    if (YES.test(line) || NO.test(line)) return YES.test(line)
  }
}
