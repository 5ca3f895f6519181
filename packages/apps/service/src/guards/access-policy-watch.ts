/**
 * Detects when a member's folder has an old copy of the *access policy* (users, API tokens and approval rules), for
 * example after a restore (ADR 0055). Each change of the policy gets a version, which is backed up and then recorded in
 * the alliance's log. While the folder lacks the log's latest version, the service pays nothing.
 * @module
 */
import { hash } from 'node:crypto'
import { every, sleep } from '@bcos-ts/common/internal'
import {
  changeGuardDoubts,
  CONFIRM_GUARDS,
  memberPath,
  readGuardDoubts,
} from '@bcos-ts/shell/internal'
import { Cache } from '../cache.ts'
import type { GuardsReview } from '../call.ts'
import type { Connection } from '../chain/connection.ts'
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
/**
 * How many times to poll for the node's copy of the alliance's log to be up to date. A node that has just started needs
 * a moment to find its peers.
 */
const LOG_POLLS_MAX = 30
/**
 * How long to wait for the backup of a new policy version before recording that version in the alliance's log anyway.
 * If backups hang, they hold an old policy, and the log entry is what reveals that after a restore.
 */
const BACKUP_MS = 10_000
const NOTE_MS = 5000
const CODE_DIGITS = 10
/**
 * A rate limit: after an initial burst, at most one policy version is written to the alliance's log in this time.
 * Without it, a user who keeps changing a password could bloat the log, which all members store for ever.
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
  /** The cached result of the last comparison of the access policy with the alliance's log, and the inputs that it depends on. */
  #last: { readonly inputs: readonly unknown[]; readonly verdict: Verdict } | undefined
  /**
   * The local policy files as they were when no new version had to be recorded in the alliance's log. Polling does
   * nothing while they are unchanged.
   */
  #settled: readonly unknown[] = []
  #waiting: Promise<GuardsInLog | undefined> | undefined
  #noting: Promise<void> | undefined
  #retryMs = -Infinity
  #backedUpTag = ''
  /**
   * The state of the rate limit on writing policy versions to the alliance's log. Each write moves this time forward by
   * `NOTE_PERIOD_MS`, and writes pause while it is more than `BURST_MS` in the future.
   */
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
   * Throws `SERVICE_DAMAGED` if the access policy may be out of date, and `SERVICE_UNAVAILABLE` while the node's copy
   * of the alliance's log is too old to tell. `caller` is omitted when the service continues a request that has already
   * passed this check.
   */
  async assertNewest(caller: Actor = LOCAL_ACTOR): Promise<void> {
    let log = await this.#readLog()
    if (log?.isCurrent === false) {
      const { stored, doubts } = this.#compare(log)
      // Wait until the node has caught up with the alliance's log. Only a local command skips that, and only in a folder
      // that has never had users or approval rules. Other callers may come from the company's single sign-on, whose users
      // are in no file, so the lack of user files says nothing about them.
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

  /**
   * Records a change of the access policy in the alliance's log, and waits a few seconds for that. If it takes longer,
   * it continues in the background.
   */
  async noteChange(): Promise<void> {
    const noting = async (): Promise<void> => {
      await this.#noting
      await this.#noteInBackground(true)
    }
    await this.#within(NOTE_MS, noting())
  }

  /**
   * Returns the access policy for the folder's owner to review, with a code that identifies it. If the caller passes
   * that `code` back, the policy is confirmed as the newest, and the service pays again.
   */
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

  /** Waits until the node's copy of the alliance's log is up to date. Concurrent callers share one wait. */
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
   * Compares the folder's access policy with the latest version in the alliance's log. If the policy has changed
   * legitimately, stores it as the next version. If it may be an old copy, stores the reasons instead. While nothing
   * changes, this only checks file times.
   */
  #compare(log: GuardsInLog | undefined): Verdict {
    const inputsNow = () => [...this.#localInputs(), log?.own?.tag, log?.isCurrent]
    if (this.#last !== undefined && areSame(this.#last.inputs, inputsNow()))
      return this.#last.verdict
    // A recovery or another service may have rewritten the settings since they were read. Fail instead of overwriting them.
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
    // While the node's copy of the alliance's log may be old, keep the earlier reasons to distrust the access policy. Only
    // an up-to-date log can show that they no longer apply.
    const found = log?.isCurrent === false && foundBefore.length > 0 ? foundBefore : judged.doubts
    const verdict = { ...judged, doubts: [...ofBackup, ...found] }
    const mayStore = verdict.doubts.length === 0 && log !== undefined
    if (mayStore && JSON.stringify(verdict.stored) !== JSON.stringify(settings.version))
      this.#settings.change({ version: verdict.stored })
    changeGuardDoubts(this.#folder, { found, returned: judged.returned })
    // Cache the result under the users and API tokens that were actually compared. If their files have changed meanwhile,
    // the cache then misses, and the next call compares again.
    this.#last = { inputs: inputsNow().with(1, logins), verdict }
    return verdict
  }

  /**
   * Records a new version of the access policy in the alliance's log, if there is one. Never rejects: after a failure
   * it tries again later, and the next write request reports the cause.
   */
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

  /**
   * Backs up a new version of the access policy, and only then records it in the alliance's log. In this order, the
   * newest backup is never behind the log, so a folder that is restored from it is not mistaken for an old copy.
   */
  async #send(version: GuardsVersion): Promise<void> {
    const { keys, init, clock } = this.#connection
    if (this.#backedUpTag !== version.tag) {
      this.#backedUpTag = version.tag
      // A failed backup is ignored here, because the agent and `bcos-ts doctor` report it.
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
