/**
 * The state that a new folder must inherit from the member's previous one: used idempotency keys, approval rules and the meanings
 * of names. A new folder of a member that has had accounts pays nothing until its owner has taken this state over, or has given it
 * up.
 * @module
 */
import { changeGuardDoubts, readGuardDoubts } from '@bcos-ts/shell/internal'
import type { Connection } from '../business/connection.ts'
import type { Group } from '../business/group.ts'
import type { PreviousFolderState } from '../call.ts'
import { fail } from '../errors.ts'
import type { Marks } from '../operations/marks.ts'
import { MAIN } from '../store/keys.ts'
import type { FormerService, Settings, SettingsContent } from '../store/settings.ts'

export class InheritedState {
  readonly #connection: Connection
  readonly #settings: Settings
  readonly #marks: Marks

  constructor(connection: Connection, settings: Settings, marks: Marks) {
    this.#connection = connection
    this.#settings = settings
    this.#marks = marks
    marks.setFormerSecrets(settings.content.former?.secrets ?? [])
  }

  get isUnchecked(): boolean {
    return this.#settings.content.isNew === true
  }

  /**
   * Throws `SERVICE_DAMAGED` if the member has had another folder before this new one. Clears `isNew` once it is certain that there
   * was none.
   */
  async check({ parties, keys, suite }: Group): Promise<void> {
    const { accounts } = await parties.self()
    // The log shows an earlier root key at once, even while the node still lacks the blocks with its accounts.
    let hadFolder = accounts.filter(({ group }) => group === undefined).length > 1
    const labelled = accounts.filter(
      ({ label = '' }) => label === MAIN || keys.accountNames().includes(label),
    )
    const held = await Promise.all(labelled.map(({ address }) => keys.accountAt(address, suite)))
    hadFolder ||= labelled.some(({ label }, at) => label === MAIN && held[at] === undefined)
    if (!this.isUnchecked) return
    if (hadFolder)
      fail(
        'SERVICE_DAMAGED',
        'this folder lacks the idempotency keys and approval rules that the member has had before. Bring them over with "bcos-ts recover OLD_RECOVERY_FILE --take-over". If that file is lost, run "bcos-ts operations start-anew"',
      )
    // Until the node shows an account of this folder, it may lack the blocks with the earlier ones.
    if (held.some((one) => one !== undefined)) this.#settings.change({ isNew: undefined })
  }

  /**
   * Merges the state of a previous folder into the settings, and resolves when the backup has the result. Repeating this with the
   * newest backup undoes no later change.
   */
  async takeOver(guards: PreviousFolderState | undefined): Promise<void> {
    const settings = this.#settings
    const { content } = settings
    const next = guards === undefined ? withGaps(content) : merged(content, guards)
    const { folder } = this.#connection.init
    const kept = readGuardDoubts(folder).ofBackup
    const { doubts = [], isEarlier = false } = guards ?? {}
    // Store the reasons for distrust before the settings, and clear them only afterwards, so that a crash never leaves an old
    // policy trusted.
    if (doubts.length > 0)
      changeGuardDoubts(folder, { ofBackup: union(kept, doubts), isOfTakeOver: true })
    settings.change({ ...next, isNew: guards?.isComplete === false ? content.isNew : undefined })
    if (isEarlier) changeGuardDoubts(folder, { ofBackup: doubts })
    this.#marks.setFormerSecrets(settings.content.former?.secrets ?? [])
    await this.#connection.keys.backUp()
  }
}

const union = (...lists: readonly (readonly string[])[]): readonly string[] => [
  ...new Set(lists.flat()),
]

const NO_FORMER: FormerService = { rootKeys: [], secrets: [], senders: [], heights: {} }

const knownHeights = ({ heights }: FormerService): FormerService['heights'] =>
  Object.fromEntries(Object.entries(heights).filter(([, height]) => height !== null))

function withGaps({ former = NO_FORMER, ...own }: SettingsContent): SettingsContent {
  return { ...own, former: { ...former, heights: knownHeights(former), hasGaps: true } }
}

function merged(own: SettingsContent, guards: PreviousFolderState): SettingsContent {
  const { rootKey, isEarlier, secret, settings: old, heights, labelled } = guards
  const [known, inherited] = [own.former ?? NO_FORMER, old.former ?? NO_FORMER]
  const former = {
    ...known,
    secrets: union(known.secrets, inherited.secrets, secret === undefined ? [] : [secret]),
    rootKeys: union(known.rootKeys, inherited.rootKeys, [rootKey]),
    senders: union(known.senders, old.senders, labelled),
    heights: { ...heights, ...knownHeights(known) },
  }
  const senders = union(own.senders, former.senders)
  // Keep this folder's rule for a group to which the backup gives none. Even a thief's rule is safer than none, but not safer than
  // an inherited one.
  const { from = 0, except = [] } = old.inheritance ?? {}
  const kept = Object.entries(own.approvalRules).filter(
    ([group]) => !(from in old.approvalRules) || except.includes(Number(group)),
  )
  if (isEarlier)
    return {
      ...own,
      senders,
      former,
      inheritance: old.inheritance,
      pins: old.pins,
      approvalRules: { ...Object.fromEntries(kept), ...old.approvalRules },
    }
  if (known.rootKeys.includes(rootKey)) return { ...own, senders, former }
  return {
    ...own,
    senders,
    former,
    inheritance: own.inheritance ?? old.inheritance,
    // In a new folder the previous folder's names win. The new one has only read with its names, while the previous one has paid
    // with them.
    pins: own.isNew ? { ...own.pins, ...old.pins } : { ...old.pins, ...own.pins },
    approvalRules: { ...old.approvalRules, ...own.approvalRules },
  }
}
