/**
 * Keeps an old copy of the *access policy* (users, API tokens and approval rules) from passing for the newest (ADR 0055). Each
 * change gets a version, which is backed up and then recorded in the alliance's log. A folder that lacks the log's version pays
 * nothing.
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

const POLL_MS = 500
const RETRY_MS = 5000
const LOG_VALID_MS = 2000
/** How often the log is polled until it is current. A node that has just started needs a moment to find its peers. */
const LOG_POLLS_MAX = 30
/**
 * How long a new version waits for its backup. The log gets the version even if the backups hang, because they are then the old
 * copy that it must expose.
 */
const BACKUP_MS = 10_000
const NOTE_MS = 5000
const CODE_DIGITS = 10
/**
 * After a burst of changes, at most one version is written to the log in this time. Any user can change a password without end, and
 * all members keep the log for ever.
 */
const NOTE_PERIOD_MS = 60_000
const BURST_MS = 60 * NOTE_PERIOD_MS

export class AccessPolicyWatch {
  readonly #connection: Connection
  readonly #settings: Settings
  readonly #marks: Marks
  readonly #folder: string
  readonly #logins: LoginFiles
  readonly #log: Cache<GuardsInLog | undefined>
  readonly #cancel: () => void
  /** The cached result of the last comparison with the log, and the inputs that it depends on. */
  #last: { readonly inputs: readonly unknown[]; readonly verdict: Verdict } | undefined
  /** The local inputs at the last time when the log needed no new version. Polling does nothing while they are unchanged. */
  #settled: readonly unknown[] = []
  #waiting: Promise<GuardsInLog | undefined> | undefined
  #noting: Promise<void> | undefined
  #retryMs = -Infinity
  #backedUpTag = ''
  /** The state of the rate limit: when the versions sent so far would have ended, at one in each period. */
  #spentUntilMs = -Infinity
  #isStopped = false

  /** Starts polling the files of the access policy at once. */
  constructor(connection: Connection, settings: Settings, marks: Marks) {
    this.#connection = connection
    this.#settings = settings
    this.#marks = marks
    this.#folder = connection.init.folder
    this.#logins = new LoginFiles(this.#folder)
    this.#log = new Cache(connection.clock, LOG_VALID_MS)
    this.#cancel = every(connection.timers, POLL_MS, () => {
      if (connection.clock.nowMs() >= this.#retryMs) void this.#noteInBackground()
    })
  }

  stop(): void {
    this.#isStopped = true
    this.#cancel()
  }

  /**
   * Throws `SERVICE_DAMAGED` if the access policy may be out of date, and `SERVICE_UNAVAILABLE` while the log cannot tell. `caller`
   * is omitted when the service continues a request that has already passed this check.
   */
  async assertNewest(caller: Actor = LOCAL_ACTOR): Promise<void> {
    let log = await this.#readLog()
    if (log?.isCurrent === false) {
      const { stored, doubts } = this.#compare(log)
      // Wait for a current log, unless the caller owns a folder without logins and rules. Any other caller may use a company login,
      // whose users are in no file.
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

  /** Records a change of the policy in the log, and waits a few seconds for that. If it takes longer, it continues in the background. */
  async noteChange(): Promise<void> {
    const noting = async (): Promise<void> => {
      await this.#noting
      await this.#noteInBackground(true)
    }
    await this.#within(NOTE_MS, noting())
  }

  /** Returns the policy for its owner to review. If `code` is that of exactly this policy, the policy is confirmed as the newest. */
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

  /** Waits until the node has the current log. Concurrent callers share one wait. */
  #currentLog(): Promise<GuardsInLog | undefined> {
    this.#waiting ??= this.#awaitCurrentLog().finally(() => (this.#waiting = undefined))
    return this.#waiting
  }

  async #awaitCurrentLog(): Promise<GuardsInLog | undefined> {
    for (let polls = 0; polls < LOG_POLLS_MAX && !this.#isStopped; polls++) {
      this.#log.forget('')
      const log = await this.#readLog()
      if (log?.isCurrent !== false) return log
      await sleep(this.#connection.timers, POLL_MS)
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

  /**
   * Compares the access policy with the log. Stores a change as the next version, or else stores the reasons to distrust the
   * policy. While nothing changes, it only checks file times.
   */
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
      wasDistrusted: foundBefore.length > 0,
      tagOf,
    })
    // Keep the earlier reasons for distrust while the log may be old. Only a current log can clear them.
    const found = log?.isCurrent === false && foundBefore.length > 0 ? foundBefore : judged.doubts
    const verdict = { ...judged, doubts: [...ofBackup, ...found] }
    const mayStore = verdict.doubts.length === 0 && log !== undefined
    if (mayStore && JSON.stringify(verdict.stored) !== JSON.stringify(settings.version))
      this.#settings.change({ version: verdict.stored })
    changeGuardDoubts(this.#folder, { found, returned: judged.returned })
    // Cache the result under the logins that were compared, so that logins which have changed meanwhile get their own comparison.
    this.#last = { inputs: inputsNow().with(1, logins), verdict }
    return verdict
  }

  /** Records a new version in the log, and never rejects. If the comparison fails, the next write request reports why. */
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

  /** Backs a version up, and then records it in the log. In this order, a recovery from the newest backup never looks out of date. */
  async #send(version: GuardsVersion): Promise<void> {
    const { keys, init, clock } = this.#connection
    if (this.#backedUpTag !== version.tag) {
      this.#backedUpTag = version.tag
      // A failed backup is ignored here, because the agent and the doctor report it.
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
