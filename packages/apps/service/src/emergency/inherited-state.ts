/**
 * The state that a new folder must inherit from the member's previous one: used idempotency keys, approval rules and the meanings
 * of names. A new folder of a member that has had accounts pays nothing until its owner has taken this state over, or has given it
 * up.
 * @module
 */
import { changeGuardDoubts, readGuardDoubts } from '@bcos-ts/shell/internal'
import type { PreviousFolderState } from '../call.ts'
import type { Connection } from '../chain/connection.ts'
import type { Group } from '../chain/group.ts'
import { fail } from '../errors.ts'
import { MAIN } from '../host.ts'
import type { Marks } from '../operations/marks.ts'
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
   * Checks whether this new folder replaces an earlier folder of the member, and throws `SERVICE_DAMAGED` if so,
   * because it lacks that folder's idempotency keys and approval rules. Clears `isNew` in the settings once it is
   * certain that there was no earlier folder.
   */
  async check({ parties, keys, suite }: Group): Promise<void> {
    const { accounts } = await parties.self()
    // More than one root key means that there was an earlier folder. The alliance's log shows that at once, even while the
    // node still lacks the blocks with the earlier accounts.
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
    // Clear `isNew` only once the node shows an account whose key this folder has. Before that, the node may be behind, and
    // may simply not have the blocks with an earlier folder's accounts yet.
    if (held.some((one) => one !== undefined)) this.#settings.change({ isNew: undefined })
  }

  /**
   * Merges the state of the member's previous folder into the settings, and resolves when the result is backed up.
   * Repeating this with the newest backup does not undo changes that were made since.
   */
  async takeOver(guards: PreviousFolderState | undefined): Promise<void> {
    const settings = this.#settings
    const { content } = settings
    const next = guards === undefined ? withGaps(content) : merged(content, guards)
    const { folder } = this.#connection.init
    const kept = readGuardDoubts(folder).ofBackup
    const { doubts = [], isEarlier = false } = guards ?? {}
    // If the backup's access policy may be out of date, record why before writing the settings, and clear old reasons only
    // afterwards. A crash in between then never leaves an old policy trusted.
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
  // When the user switches to an earlier backup, this folder's approval rules may come from a backup that a thief has
  // changed. Even so, keep such a rule for a group that would otherwise have none, because it at least requires a second
  // person. Drop it if the earlier backup has a default rule (`inheritance`) that covers the group.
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
    // If both folders have pinned an asset or contract name, the previous folder's meaning wins while this folder is new.
    // The previous folder has made payments with its names, and this one has not.
    pins: own.isNew ? { ...own.pins, ...old.pins } : { ...old.pins, ...own.pins },
    approvalRules: { ...old.approvalRules, ...own.approvalRules },
  }
}
