/**
 * Keeps an old copy of the users, API tokens and approval rules from passing for the newest (ADR 0055). It gives each change a
 * version, backs that up and then tells the log. A folder that lacks the log's version pays nothing.
 * @module
 */
import { hash } from 'node:crypto'
import { every, sleep } from '@bcos-ts/common'
import {
  changeGuardDoubts,
  CONFIRM_GUARDS,
  memberPath,
  readGuardDoubts,
} from '@bcos-ts/shell/internal'
import type { Connection } from '../business/connection.ts'
import { Cache } from '../cache.ts'
import type { GuardsReview } from '../call.ts'
import { fail } from '../errors.ts'
import { type Actor, type GuardsInLog, type GuardsVersion, LOCAL_ACTOR } from '../host.ts'
import { shownRule } from '../operations/approval.ts'
import type { Marks } from '../operations/marks.ts'
import { ACTIONS } from '../operations/record.ts'
import { stampOf } from '../store/files.ts'
import type { Settings } from '../store/settings.ts'
import { LoginFiles } from './logins.ts'
import { judge, type Verdict } from './version.ts'

const LOOK_MS = 500
const RETRY_MS = 5000
const LOG_VALID_MS = 2000
/** A node that has just started needs a moment to find its peers. */
const LOG_LOOKS_MAX = 30
/** The log gets a version also while the backups hang, because they are then the old copy. */
const BACKUP_MS = 10_000
const NOTE_MS = 5000
const CODE_DIGITS = 10
/** Each user can change a password without end, and all members keep the log for ever. So after a burst, one note comes in each period. */
const NOTE_PERIOD_MS = 60_000
const BURST_MS = 60 * NOTE_PERIOD_MS

export class GuardWatch {
  readonly #connection: Connection
  readonly #settings: Settings
  readonly #marks: Marks
  readonly #folder: string
  readonly #logins: LoginFiles
  readonly #log: Cache<GuardsInLog | undefined>
  readonly #cancel: () => void
  /** The last comparison, and all that it depends on. */
  #last: { readonly inputs: readonly unknown[]; readonly verdict: Verdict } | undefined
  /** The local inputs at a time when the log had nothing left to get. */
  #settled: readonly unknown[] = []
  #waiting: Promise<GuardsInLog | undefined> | undefined
  #noting: Promise<void> | undefined
  #retryMs = -Infinity
  #backedUpTag = ''
  /** When the notes so far would have ended, with one in each period. */
  #spentUntilMs = -Infinity
  #isStopped = false

  /** It watches the files from now on. */
  constructor(connection: Connection, settings: Settings, marks: Marks) {
    this.#connection = connection
    this.#settings = settings
    this.#marks = marks
    this.#folder = connection.init.folder
    this.#logins = new LoginFiles(this.#folder)
    this.#log = new Cache(connection.clock, LOG_VALID_MS)
    this.#cancel = every(connection.timers, LOOK_MS, () => {
      if (connection.clock.nowMs() >= this.#retryMs) void this.#noteInBackground()
    })
  }

  stop(): void {
    this.#isStopped = true
    this.#cancel()
  }

  /**
   * Throws `SERVICE_DAMAGED` if the guards may be old, and `SERVICE_UNAVAILABLE` while the log cannot tell.
   * Without `caller`, the service goes on with a request that has passed this check.
   */
  async assertNewest(caller: Actor = LOCAL_ACTOR): Promise<void> {
    let log = await this.#readLog()
    if (log?.isCurrent === false) {
      const { stored, doubts } = this.#compare(log)
      // Only the owner of a folder without logins and rules need not wait. The users of a company login are in no file.
      const isOwner = caller.credential === LOCAL_ACTOR.credential
      if (!isOwner || stored !== undefined || doubts.length > 0) log = await this.#currentLog()
    }
    const { doubts } = this.#compare(log)
    if (doubts.length > 0)
      fail(
        'SERVICE_DAMAGED',
        `the users, API tokens and approval rules of this folder may not be the newest: ${doubts.join('; ')}. ${CONFIRM_GUARDS}`,
      )
  }

  /** Gives the log a moment to get a change. If it needs longer, that continues in the background. */
  async noteChange(): Promise<void> {
    const noting = async (): Promise<void> => {
      await this.#noting
      await this.#noteInBackground(true)
    }
    await this.#within(NOTE_MS, noting())
  }

  /** What the owner must check. With the `code` of exactly these guards, they become the newest. */
  async review(code: string | undefined): Promise<GuardsReview> {
    const groups = await this.#connection.hostedGroups()
    const log = await this.#currentLog()
    const verdict = this.#compare(log)
    const ownCode = hash('sha256', JSON.stringify([verdict.text, log?.own])).slice(0, CODE_DIGITS)
    const review = {
      doubts: verdict.doubts,
      rules: groups.map(({ name, number }) => ({
        group: name,
        text: ACTIONS.setApprovalRule.text({ rule: shownRule(this.#settings.ruleOf(number)) }),
      })),
      logins: [...this.#logins.read().values()].flatMap((place) =>
        place.logins.map(({ name, role }) => ({ name, role })),
      ),
      code: ownCode,
    }
    if (code !== ownCode || verdict.doubts.length === 0) return review
    this.#settings.change({ version: verdict.stored })
    changeGuardDoubts(this.#folder, {
      ofBackup: [],
      isOfTakeOver: false,
      found: [],
      returned: [],
    })
    await this.noteChange()
    return { ...review, doubts: [] }
  }

  #readLog(): Promise<GuardsInLog | undefined> {
    return this.#log.get('', async () => this.#connection.init.host.guardsInLog?.())
  }

  /** All callers share one wait. */
  #currentLog(): Promise<GuardsInLog | undefined> {
    this.#waiting ??= this.#awaitCurrentLog().finally(() => (this.#waiting = undefined))
    return this.#waiting
  }

  async #awaitCurrentLog(): Promise<GuardsInLog | undefined> {
    for (let looks = 0; looks < LOG_LOOKS_MAX && !this.#isStopped; looks++) {
      this.#log.forget('')
      const log = await this.#readLog()
      if (log?.isCurrent !== false) return log
      await sleep(this.#connection.timers, LOOK_MS)
    }
    return fail(
      'SERVICE_UNAVAILABLE',
      'the node has not caught up with another member since its start, so the approval rules may be out of date; "bcos-ts doctor" says why',
    )
  }

  #localInputs(): readonly unknown[] {
    const doubts = stampOf(memberPath(this.#folder, 'guardDoubts'))
    return [this.#settings.content, this.#logins.read(), doubts]
  }

  /** Stores a change of the guards as their next version, or else the doubts. While nothing changes, it only looks at file times. */
  #compare(log: GuardsInLog | undefined): Verdict {
    const inputsNow = () => [...this.#localInputs(), log?.own?.tag, log?.isCurrent]
    if (this.#last !== undefined && areSame(this.#last.inputs, inputsNow()))
      return this.#last.verdict
    // A recovery or another service may have written the files since they were read.
    if (this.#isStopped || !this.#settings.isInPlace)
      fail('SERVICE_UNAVAILABLE', 'the settings of the service have just changed; try again')
    const { ofBackup, found: foundBefore } = readGuardDoubts(this.#folder)
    const settings = this.#settings.content
    const logins = this.#logins.read()
    const tagOf = (text: string): string => this.#marks.tagOf(text)
    const judged = judge({
      settings,
      logins,
      noted: log?.own,
      wasDoubted: foundBefore.length > 0,
      tagOf,
    })
    // Only the current log can end a doubt.
    const found = log?.isCurrent === false && foundBefore.length > 0 ? foundBefore : judged.doubts
    const verdict = { ...judged, doubts: [...ofBackup, ...found] }
    const mayStore = verdict.doubts.length === 0 && log !== undefined
    if (mayStore && JSON.stringify(verdict.stored) !== JSON.stringify(settings.version))
      this.#settings.change({ version: verdict.stored })
    changeGuardDoubts(this.#folder, { found, returned: judged.returned })
    // Logins that have changed meanwhile need their own comparison.
    this.#last = { inputs: inputsNow().with(1, logins), verdict }
    return verdict
  }

  /** It never fails. The next write reports what keeps the comparison from being made. */
  #noteInBackground(isUrgent = false): Promise<void> {
    this.#noting ??= this.#note(isUrgent)
      .catch(() => void (this.#retryMs = this.#connection.clock.nowMs() + RETRY_MS))
      .finally(() => (this.#noting = undefined))
    return this.#noting
  }

  async #note(isUrgent: boolean): Promise<void> {
    if (areSame(this.#settled, this.#localInputs())) return
    const maySend = this.#connection.clock.nowMs() >= this.#spentUntilMs - BURST_MS
    if (maySend) this.#log.forget('')
    const log = await this.#readLog()
    const { doubts, unnoted } = this.#compare(log)
    if (log?.isCurrent === false) fail('SERVICE_UNAVAILABLE', 'the log may be out of date')
    if (log === undefined || doubts.length > 0 || unnoted === undefined)
      this.#settled = this.#last?.inputs.slice(0, 3) ?? []
    else if (maySend || isUrgent) await this.#send(unnoted)
  }

  /** The backup comes first, so that a recovery from the newest one never looks old. */
  async #send(version: GuardsVersion): Promise<void> {
    const { keys, init, clock } = this.#connection
    if (this.#backedUpTag !== version.tag) {
      this.#backedUpTag = version.tag
      // The agent and the doctor report a backup that fails.
      await this.#within(
        BACKUP_MS,
        keys.backUp().catch(() => {}),
      )
    }
    if (!this.#isStopped) await init.host.noteGuards?.(version)
    this.#spentUntilMs = Math.max(this.#spentUntilMs, clock.nowMs()) + NOTE_PERIOD_MS
    this.#log.forget('')
  }

  async #within(deadlineMs: number, work: Promise<void>): Promise<void> {
    await new Promise<void>((resolve) => {
      const cancel = this.#connection.timers.after(deadlineMs, resolve)
      void work.finally(cancel).then(resolve)
    })
  }
}

const areSame = (first: readonly unknown[], second: readonly unknown[]): boolean =>
  first.length === second.length && first.every((one, at) => one === second[at])
