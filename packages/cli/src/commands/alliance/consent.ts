/**
 * The commands with which a member consents to its new root key, and changes its recovery key or its trustee.
 * @module
 */
import { type AllianceView, type ConsentView } from '@bcos-ts/alliance/internal'
import { isBcosError } from '@bcos-ts/common'
import { decodeMandate } from '@bcos-ts/protocol/internal/groups'
import { connectAgent, followAgent, readSettings } from '@bcos-ts/provision/internal/organisation'
import { type Terminal, UsageError, visible } from '@bcos-ts/shell/internal'
import { ENCODING } from '../options.ts'
import {
  type FormerFlags,
  type OpenedFile,
  type TriedFiles,
  openFoundFile,
  openNamedFile,
} from './former-file.ts'
import { type AllianceParts, FOLDER_OPTION, type FolderFlag } from './member-commands.ts'
import { requestReporter } from './print-view.ts'

/**
 * Waits until this candidate has sent its request to join. If the request is for a new root key of an existing member, signs the consent to
 * it. Resolves with the former recovery file, if that could be opened.
 */
export async function consentToNewKey(
  flags: FormerFlags,
  { named, tried }: { readonly named: OpenedFile | undefined; readonly tried: TriedFiles },
  terminal: Terminal,
): Promise<OpenedFile | undefined> {
  const report = requestReporter(terminal)
  const { consent, phase } = await followAgent(
    flags.folder,
    (view) => view.phase !== 'asking' || view.phrase !== undefined,
    (view) => view.problem !== undefined && report({ ...view, phrase: undefined }),
  )
  terminal.clearStatus()
  if (!consent.isNewKey) {
    if (named !== undefined && phase !== 'declined')
      throw new UsageError(
        '--former-recovery-file',
        'this invitation is for a new member; repeat the command without this option, or ask for an invitation with --new-key',
      )
    return undefined
  }
  const former =
    named ??
    (await openFoundFile(flags, { recoveryKey: consent.formerRecoveryKey, tried }, terminal))
  if (former !== undefined && named === undefined)
    terminal.print(`Found the former recovery file ${visible(former.path)}.`)
  await passChoiceOn(flags.folder, consent, former)
  if (phase === 'asking' && !(await signWith(former, { ...flags, consent }, terminal)))
    terminal.say(
      `The new root key needs a consent beside the vote. ${waysOf(consent, 'repeat this command with --former-recovery-file FILE')}`,
    )
  return former
}

/**
 * Carries the trustee that the former root key has chosen over to the new folder, but only if the organisation has opened its former
 * recovery file. Without that proof it may be a newcomer, whom the banks have invited into the place of a member of their own.
 */
async function passChoiceOn(
  folder: string,
  { trustee, formerRecoveryKey }: ConsentView,
  former: OpenedFile | undefined,
): Promise<void> {
  if (former === undefined || trustee?.isChosen !== true) return
  const { recoveryKeyOf } = await import('@bcos-ts/recovery/internal')
  const { saveTrusteeChoice } = await import('@bcos-ts/provision/internal')
  if (recoveryKeyOf(former.keys.file) === formerRecoveryKey)
    saveTrusteeChoice(folder, { name: trustee.name, key: trustee.key })
}

/** Signs the consent to a waiting mandate with the recovery file. Resolves with whether no mandate lacks its consent any more. */
async function signWith(
  file: OpenedFile | undefined,
  { folder, consent: { waiting, recoveryKey } }: FolderFlag & { readonly consent: ConsentView },
  terminal: Pick<Terminal, 'print' | 'say'>,
): Promise<boolean> {
  if (waiting === undefined || waiting.hasConsent) return true
  if (file === undefined) return false
  const { recoveryKeyOf, signConsent } = await import('@bcos-ts/recovery/internal')
  if (recoveryKeyOf(file.keys.file) !== recoveryKey) {
    terminal.say(
      `Warning: the alliance does not know the key of ${visible(file.path)}, so that file cannot consent.`,
    )
    return false
  }
  const { text } = waiting
  await connectAgent(folder).consent({ text, signature: signConsent(file.keys, text) })
  terminal.print(`The recovery key in ${visible(file.path)} has consented.`)
  return true
}

/** How a mandate that waits can get its consent. */
function waysOf({ recoveryKey, trustee, waiting }: ConsentView, withFile: string): string {
  const byFile =
    recoveryKey === undefined
      ? []
      : `With the recovery file that the alliance knows and its passphrase, ${withFile}.`
  if (trustee === undefined)
    return [
      byFile,
      'There is no trustee, so nothing else can consent. If these are lost, join under another name, and pay your assets to that member.',
    ]
      .flat()
      .join(' ')
  const command = trustee.isMember ? 'approve' : `alliance consent ${waiting?.text}`
  return [
    byFile,
    `The trustee ${trustee.name} can consent; call it, and let it run: bcos-ts ${command}`,
  ]
    .flat()
    .join(' ')
}

interface Change extends FormerFlags {
  /** The new trustee: see `AllianceControl.proposeMandate`. */
  readonly trustee?: string | undefined
  readonly file: OpenedFile | undefined
}

/**
 * Proposes the member's next mandate, which names its recovery key and its trustee, and signs it if the recovery file is open. Resolves
 * with the state of the consent afterwards.
 */
async function signChange(
  { folder, trustee, file }: Change,
  terminal: Pick<Terminal, 'print' | 'say'>,
): Promise<ConsentView> {
  const control = connectAgent(folder)
  const { recoveryKeyOf } = await import('@bcos-ts/recovery/internal')
  const { recoveryKey } = (await control.view()).consent
  const keepsRecoveryKey = file !== undefined && recoveryKeyOf(file.keys.file) === recoveryKey
  await control.proposeMandate({ trustee, keepsRecoveryKey })
  const consent = (await control.view()).consent
  // A thief of the root key may have proposed a trustee, so the recovery key signs for a new trustee only if this command names that
  // trustee.
  if (trustee !== undefined || consent.waiting?.newTrustee === undefined)
    await signWith(file, { folder, consent }, terminal)
  return (await control.view()).consent
}

/** Changes the recovery key or the trustee, and says what the change still waits for. */
async function changeMandate(change: Change, terminal: Terminal): Promise<void> {
  printMandate(terminal, await signChange(change, terminal))
}

/**
 * Signs the member's answer to an inbox item about its trustee with the recovery file. `trustee` is empty if the member has declined.
 * Resolves with whether a declined trustee is gone, or an approved one has the signature.
 */
export async function completeTrusteeAnswer(
  flags: FolderFlag & FileFlags & { readonly trustee: string },
  terminal: Terminal,
  print: (line: string) => void,
): Promise<boolean> {
  const { folder, trustee } = flags
  const file = await openFileInForce(flags, await connectAgent(folder).view(), terminal)
  const output = { print, say: (line: string) => terminal.say(line) }
  const consent = await signChange({ folder, trustee, file }, output)
  printMandate(output, consent)
  return consent.waiting === undefined || (trustee !== '' && consent.waiting.hasConsent)
}

const keyText = (key: string | undefined): string => (key === undefined ? 'none' : `0x${key}`)

function printMandate(terminal: Pick<Terminal, 'print'>, consent: ConsentView): void {
  const { recoveryKey, trustee, waiting } = consent
  terminal.print(
    `In force: recovery key ${keyText(recoveryKey)}, trustee ${trustee?.name ?? 'none'}.`,
  )
  if (trustee?.key !== undefined) {
    const isAnswered = trustee.isChosen === true || waiting?.dueMs !== undefined
    const rest = isAnswered ? '' : ' You have not confirmed it; see: bcos-ts approve'
    terminal.print(`${trustee.name} has the root key ${keyText(trustee.key)}.${rest}`)
  }
  if (waiting?.dueMs !== undefined) terminal.print(dismissalText(waiting.dueMs))
  else printChange(terminal, consent)
}

function printChange(terminal: Pick<Terminal, 'print'>, consent: ConsentView): void {
  const { trustee, waiting } = consent
  if (waiting === undefined) return
  const next = keyText(decodeMandate(waiting.text)?.recoveryKey)
  terminal.print(
    `A change waits, after which the recovery key is ${next}. Keep the recovery file that is in force until then.`,
  )
  const { newTrustee } = waiting
  if (newTrustee === '' && trustee?.isChosen === false)
    terminal.print(`It also removes ${trustee.name}, unless you confirm that trustee.`)
  else if (newTrustee !== undefined)
    terminal.print(
      `It also changes the trustee to ${newTrustee || 'none'}. If you have not asked for that, your root key may be stolen.`,
    )
  const named = newTrustee === undefined ? '' : ` ${newTrustee || '--none'}`
  const approvers =
    trustee?.isMember === true ? `${trustee.name} or most other banks` : 'most other banks'
  terminal.print(
    waiting.hasConsent
      ? `Call ${approvers}. They compare that key, and run: bcos-ts approve`
      : waysOf(consent, `run "bcos-ts alliance trustee${named} --recovery-file FILE"`),
  )
}

function dismissalText(dueMs: number): string {
  const start = 'A change waits, which removes the trustee.'
  if (dueMs === 0)
    return `${start} A member runs an earlier release, so it needs the trustee or most other banks. Their agents approve by themselves if they are upgraded. The others run: bcos-ts approve`
  return `${start} It needs no approval from ${new Date(dueMs).toISOString()} on. Before that, the trustee or most other banks can run: bcos-ts approve. If you have not asked for it, your recovery file is stolen; make a new one at once.`
}

/**
 * Prepares the change to a new recovery key. Call it before a new recovery file takes the place of the copy in the folder. The function
 * that it resolves with asks the alliance to accept the new key. An agent that does not run asks by itself later.
 */
export async function prepareNewRecoveryKey(
  flags: FormerFlags,
  terminal: Terminal,
): Promise<() => Promise<void>> {
  const named = await openNamedFile(flags, readSettings(flags.folder).name, terminal)
  const view = await viewIfRunning(flags.folder)
  if (view === undefined)
    return async () =>
      terminal.say(
        'The alliance learns of a new recovery file when the agent runs. Then see: bcos-ts alliance trustee',
      )
  const { recoveryKey, trustee } = view.consent ?? {}
  // The agent names the first recovery key of a member without a trustee by itself.
  if (view.phase !== 'member' || (recoveryKey ?? trustee) === undefined) return async () => {}
  const file =
    named ??
    (recoveryKey === undefined ? undefined : await openFoundFile(flags, { recoveryKey }, terminal))
  return () =>
    changeMandate({ ...flags, file }, terminal).catch((error: unknown) => {
      if (!isBcosError(error)) throw error
      terminal.say(
        `Warning: the alliance lacks the new recovery key: ${error.message}. Later, see: bcos-ts alliance trustee`,
      )
    })
}

async function viewIfRunning(folder: string): Promise<AllianceView | undefined> {
  try {
    return await connectAgent(folder).view()
  } catch (error) {
    if (isBcosError(error, 'ALLIANCE_NO_AGENT')) return undefined
    throw error
  }
}

/** Where a command finds the recovery file in force. */
export interface FileFlags {
  readonly recoveryFile?: string
  readonly passphraseFile?: string
  readonly encoding?: string
}

interface TrusteeFlags extends FolderFlag, FileFlags {
  readonly none?: boolean
}

async function openFileInForce(
  { folder, recoveryFile, passphraseFile, encoding }: FolderFlag & FileFlags,
  view: AllianceView,
  terminal: Terminal,
): Promise<OpenedFile | undefined> {
  const given = { folder, formerRecoveryFile: recoveryFile, passphraseFile, encoding }
  const { recoveryKey } = view.consent
  const named = await openNamedFile(given, view.self, terminal)
  return (
    named ??
    (recoveryKey === undefined ? undefined : openFoundFile(given, { recoveryKey }, terminal))
  )
}

async function changeTrustee(
  name: string | undefined,
  flags: TrusteeFlags,
  terminal: Terminal,
): Promise<void> {
  const { folder, none, recoveryFile, passphraseFile } = flags
  if (name === '' || (name !== undefined && none === true))
    throw new UsageError('member', 'name either a member or --none')
  const view = await connectAgent(folder).view()
  const [trustee, consent] = [none === true ? '' : name, view.consent]
  if ((trustee ?? recoveryFile ?? passphraseFile) !== undefined) {
    const file = await openFileInForce(flags, view, terminal)
    return changeMandate({ folder, trustee, file }, terminal)
  }
  printMandate(terminal, consent)
  const own = view.members.find(({ isSelf }) => isSelf)?.id
  if (own !== undefined) terminal.print(`The root key of this organisation is ${keyText(own)}.`)
}

export function addConsent({ alliance, terminal }: AllianceParts): void {
  alliance
    .command('trustee')
    .description('show or change who can consent to a new root key of this organisation')
    .argument('[member]', 'name or root key of the next trustee')
    .option('--none', 'let only the recovery file consent')
    .option('--recovery-file <file>', 'the one in force, which consents to the change')
    .option('--passphrase-file <file>', 'its passphrase (default: asked)')
    .option(...ENCODING)
    .option(...FOLDER_OPTION)
    .action((name: string | undefined, flags: TrusteeFlags) => changeTrustee(name, flags, terminal))
  alliance
    .command('consent')
    .description('sign as a trustee that has left the alliance, or hand in such a signature')
    .argument('<mandate>', 'the text from the member')
    .argument('[signature]', 'the answer of the trustee')
    .option(...FOLDER_OPTION)
    .action(async (text: string, signature: string | undefined, { folder }: FolderFlag) => {
      const mandate = decodeMandate(text)
      if (mandate === undefined)
        throw new UsageError('mandate', 'copy the whole text, which begins with "mandate:"')
      if (signature !== undefined) {
        await connectAgent(folder).consent({ text, signature })
        return terminal.print('The consent counts.')
      }
      const { signAsTrustee } = await import('@bcos-ts/provision/internal')
      terminal.say(
        `This gives power over all property of the member 0x${mandate.former ?? mandate.member}. Call that member, and compare the whole text. Only then send it this command:`,
      )
      terminal.print(`bcos-ts alliance consent ${text} ${await signAsTrustee(folder, text)}`)
    })
}
