/**
 * Collects the messages of each alert, and delivers them.
 * @module
 */
import {
  type Clock,
  every,
  messageOf,
  type RandomSource,
  SerialQueue,
  type Timers,
  toHex,
} from '@bcos-ts/common/internal'
import { MESSAGE_KINDS, type ServiceClient } from '@bcos-ts/service/internal'
import { UsageError } from '@bcos-ts/shell/internal'
import { replacePrivateFile } from '../private-files.ts'
import { type Alert, type AlertSettings, readAlerts } from './alert-file.ts'
import { type BusinessKind, readBusiness } from './business.ts'
import { ChatRateLimit } from './chat.ts'
import { firstEventPosition, readEvents } from './events.ts'
import { Outbox } from './outbox.ts'
import { busyRobotText, testText, troubleText } from './texts.ts'
import { type Trouble, type Troubles, Watcher, type WatcherInit } from './watcher.ts'
import {
  deliver,
  type Delivery,
  type Failure,
  type Message,
  type News,
  type Receiver,
} from './webhook.ts'

const ALERTS_MAX = 50
/** From this number of waiting messages on, further ones stay in the index or the service until there is room. */
const READ_AHEAD = 100
/** From this number of waiting messages on, changes of states are not noted until there is room. */
const WAITING_MAX = 20_000
/** With this many refused messages, the alert reads no further events, so that its queue keeps room for changes of states. */
const SET_ASIDE_MAX = 10_000
/** How often the service is asked for messages, and how often the file is written at most for them. */
const TICK_MS = 500
const PAUSED_LOOKS_MAX = 30

/** The progress of an alert that is kept only in memory, so that a restart forgets it. */
interface Progress {
  isBusy: boolean
  failures: number
  pausedTicks: number
  readonly outbox: Outbox
  /** How often the messages that are set aside were tried again, and the time until the next attempt. */
  rounds: number
  roundTicks: number
  /** Whether the alert should read its sources; each periodic look sets it. Events, and all that goes to a chat robot, are read only then. */
  isDue: boolean
  /** The changes of states that the latest periodic check has seen. A change is reported only if the next check sees it too. */
  changes: ReadonlySet<string>
  deliveryProblem?: string | undefined
  refusalProblem?: string | undefined
  eventProblem?: string | undefined
  businessProblem?: string | undefined
}

export interface AlertsInit extends WatcherInit {
  /** The file that stores the alerts. Without one, the alerts end with the console. */
  readonly file: string | undefined
  readonly service: () => ServiceClient | undefined
  readonly clock: Clock
  readonly random: RandomSource
}

/** An alert as administrators see it: without its secret, and without the secret part of its address. */
export interface AlertView extends Pick<Alert, 'name' | 'format' | 'kinds' | 'event' | 'business'> {
  readonly host: string
  readonly open: readonly string[]
  readonly waiting: number
  readonly problem: string | undefined
}

export interface AlertsView {
  readonly alerts: readonly AlertView[]
  /** The kinds of state about which this console can tell. */
  readonly kinds: Alert['kinds']
  /** The kinds of business message that an alert can choose; empty without the service of a member. */
  readonly businessKinds: readonly BusinessKind[]
  readonly isStored: boolean
}

export class Alerts {
  readonly #init: AlertsInit
  readonly #watcher: Watcher
  readonly #rateLimit: ChatRateLimit
  readonly #alerts = new Map<Alert, Progress>()
  readonly #stopped = new AbortController()
  readonly #writes = new SerialQueue()
  #isChanged = false
  #saves = 0
  #saveProblem: string | undefined
  #pausedTicksMax = 0
  #isLooking = false
  #failures = 0

  private constructor(init: AlertsInit, alerts: readonly Alert[]) {
    this.#init = init
    this.#watcher = new Watcher(init)
    this.#rateLimit = new ChatRateLimit(init.clock)
    for (const alert of alerts) this.#alerts.set(alert, newProgress(alert))
  }

  /** Loads the alerts from their file, if there is one. Throws `CLI_FILE_UNREADABLE`. */
  static async open(init: AlertsInit): Promise<Alerts> {
    return new Alerts(init, init.file === undefined ? [] : await readAlerts(init.file))
  }

  start(timers: Timers, periodMs: number): void {
    const tickMs = Math.min(TICK_MS, periodMs)
    this.#pausedTicksMax = (PAUSED_LOOKS_MAX * periodMs) / tickMs
    for (const cancel of [
      every(timers, periodMs, () => void this.#look()),
      every(timers, tickMs, () => this.#tick()),
    ])
      this.#stopped.signal.addEventListener('abort', cancel)
  }

  async stop(): Promise<void> {
    // A failure of this last save is ignored: it only repeats messages after the next start.
    const saved = this.#alerts.size > 0 ? this.#save().catch(() => {}) : this.#writes.settled()
    this.#stopped.abort()
    await saved
  }

  view(): AlertsView {
    const alerts = Array.from(
      this.#alerts,
      ([{ name, url, format, kinds, event, business, open, waiting, language }, progress]) => ({
        name,
        host: new URL(url).host,
        format,
        kinds,
        event,
        business,
        open: open.map((one) => troubleText(language, one, 'begin')),
        waiting: waiting.length,
        problem:
          progress.deliveryProblem ??
          progress.refusalProblem ??
          progress.businessProblem ??
          progress.eventProblem ??
          this.#saveProblem,
      }),
    )
    const { service, file } = this.#init
    const businessKinds = service() === undefined ? [] : MESSAGE_KINDS
    return { alerts, kinds: this.#watcher.kinds, businessKinds, isStored: file !== undefined }
  }

  /** The totals of all webhooks: the failed requests since the start, and the messages that wait. */
  totals(): { readonly failures: number; readonly waiting: number } {
    const waiting = [...this.#alerts.keys()].reduce((sum, one) => sum + one.waiting.length, 0)
    return { failures: this.#failures, waiting }
  }

  /**
   * Adds an alert, whose messages count from the next block on. An existing alert with the same name and choices gets the new receiver.
   * Throws `CLI_USAGE`, and the errors of the index and the service.
   */
  async add(settings: AlertSettings): Promise<void> {
    const { name, event, business, kinds } = settings
    if ([...this.#alerts.keys()].some((one) => choicesOf(one) === choicesOf(settings)))
      return this.edit(name, settings)
    const missing = kinds.find((kind) => !this.#watcher.kinds.includes(kind))
    if (missing !== undefined)
      throw new UsageError(missing, 'start the console with the folder of the organisation')
    const first =
      event === undefined ? { nextBlock: 0 } : await firstEventPosition(this.#init.node, event)
    const start = business && (await readBusiness(this.#init.service(), business, settings))
    if (this.#alerts.size >= ALERTS_MAX)
      throw new UsageError(name, `there can be ${ALERTS_MAX} alerts`)
    if ([...this.#alerts.keys()].some((one) => one.name === name))
      throw new UsageError(
        name,
        'an alert has this name already, with other choices; change its receiver, or choose another name',
      )
    const alert = { ...settings, ...first, ...start?.position, open: [], waiting: [] }
    this.#alerts.set(alert, newProgress(alert))
    await this.#saveOrUndo(() => this.#alerts.delete(alert))
  }

  /**
   * Changes the receiver of an alert. Waiting messages and positions stay. An empty key keeps the old one, and the `Authorization` header
   * stays while the server is the same.
   */
  async edit(name: string, next: Receiver): Promise<void> {
    const alert = this.#named(name)
    const { url, secret, authorization } = alert
    const isSameServer = new URL(url).origin === new URL(next.url).origin
    Object.assign(alert, {
      url: next.url,
      secret: next.secret || secret,
      authorization: next.authorization ?? (isSameServer ? authorization : undefined),
    })
    await this.#saveOrUndo(() => Object.assign(alert, { url, secret, authorization }))
    Object.assign(this.#alerts.get(alert) ?? {}, {
      failures: 0,
      pausedTicks: 0,
      rounds: 0,
      roundTicks: 0,
    })
  }

  async remove(name: string): Promise<void> {
    const alert = this.#named(name)
    this.#alerts.delete(alert)
    await this.#saveOrUndo(() => this.#alerts.set(alert, newProgress(alert)))
  }

  /** Sends a test message. Returns why it did not arrive; `undefined` when it did. */
  async test(name: string): Promise<string | undefined> {
    const alert = this.#named(name)
    const text = testText(alert.language)
    const message = this.#message(alert, { kind: 'test', state: 'once', text, details: {} })
    const delivery = this.#next(alert, new Outbox({ ...alert, waiting: [message] }))
    if (delivery === undefined) return busyRobotText(alert.language)
    return (await this.#deliver(alert, delivery))?.problem
  }

  async #deliver(alert: Alert, { content }: Delivery): Promise<Failure | undefined> {
    const failure = await deliver(alert, content, this.#stopped.signal)
    if (failure !== undefined) this.#failures += 1
    return failure
  }

  /** The next request of an alert; `undefined` when nothing is due, or a chat robot has had its requests for this minute. */
  #next({ url, format }: Alert, outbox: Outbox): Delivery | undefined {
    const delivery = outbox.next()
    if (delivery === undefined || format === 'json') return delivery
    return this.#rateLimit.take(url, delivery.messages) ? delivery : undefined
  }

  #named(name: string): Alert {
    const found = [...this.#alerts.keys()].find((one) => one.name === name)
    if (found === undefined) throw new UsageError(name, 'there is no such alert')
    return found
  }

  async #look(): Promise<void> {
    if (this.#isLooking) return
    this.#isLooking = true
    try {
      const all = [...this.#alerts.keys()]
      const wanted = new Set(all.flatMap(({ kinds }) => kinds))
      const troubles =
        wanted.size === 0
          ? {}
          : await this.#watcher.look(
              wanted,
              all.flatMap(({ open }) => open),
            )
      for (const [alert, progress] of this.#alerts) {
        this.#noteStates(alert, progress, troubles)
        progress.isDue = true
      }
    } finally {
      this.#isLooking = false
    }
  }

  #tick(): void {
    if (this.#saves === 0) void this.#saveChanges()
    for (const [alert, progress] of this.#alerts) {
      progress.pausedTicks = Math.max(progress.pausedTicks - 1, 0)
      progress.roundTicks = Math.max(progress.roundTicks - 1, 0)
      // The work is not awaited, so that a slow receiver does not delay the others.
      if (!progress.isBusy) void this.#work(alert, progress)
    }
  }

  #noteStates(alert: Alert, progress: Progress, troubles: Troubles): void {
    if (alert.waiting.length >= WAITING_MAX) return
    const now = alert.kinds.flatMap(
      (kind) => troubles[kind] ?? alert.open.filter((one) => one.kind === kind),
    )
    const changes = [
      ...without(now, alert.open).map((trouble) => ({ trouble, state: 'begin' }) as const),
      ...without(alert.open, now).map((trouble) => ({ trouble, state: 'end' }) as const),
    ]
    const confirmed = changes.filter(({ trouble }) => progress.changes.has(keyOf(trouble)))
    progress.changes = new Set(
      changes.filter((one) => !confirmed.includes(one)).map(({ trouble }) => keyOf(trouble)),
    )
    for (const { trouble, state } of confirmed) {
      const { kind, ...details } = trouble
      alert.open = state === 'begin' ? [...alert.open, trouble] : without(alert.open, [trouble])
      const text = troubleText(alert.language, trouble, state)
      this.#note(alert, [{ kind, state, text, details }])
    }
  }

  async #work(alert: Alert, progress: Progress): Promise<void> {
    const { outbox } = progress
    progress.isBusy = true
    if (progress.roundTicks === 0) outbox.takeBack()
    for (let hasMore = true; hasMore && this.#runs(alert);) {
      hasMore =
        outbox.setAsideCount < SET_ASIDE_MAX &&
        (outbox.dueCount >= READ_AHEAD || (await this.#read(alert, progress)))
      if (progress.pausedTicks === 0) await this.#send(alert, progress)
      hasMore &&= outbox.dueCount === 0
    }
    progress.isBusy = false
  }

  /** Reads one page of events and one of the service's messages, so that neither source holds back the other. Returns whether there may be more. */
  async #read(alert: Alert, progress: Progress): Promise<boolean> {
    const { isDue } = progress
    progress.isDue = false
    const hasEvents = isDue && (await this.#noteEvents(alert, progress))
    const hasBusiness =
      (isDue || alert.format === 'json') && (await this.#noteBusiness(alert, progress))
    // Messages about states are saved before they are sent, because a state gets another id when it is noted again after a crash. All other
    // ids are stable, so they need not wait for the disk.
    if (alert.waiting.some(({ state }) => state !== 'once')) await this.#saveChanges()
    progress.isDue ||= hasEvents || (hasBusiness && alert.format !== 'json')
    return hasEvents || hasBusiness
  }

  /** Sends the due requests of an alert. An outage of the receiver holds back the later requests; a refusal does not. */
  async #send(alert: Alert, progress: Progress): Promise<void> {
    const { outbox } = progress
    while (this.#runs(alert)) {
      const delivery = this.#next(alert, outbox)
      if (delivery === undefined) break
      const failure = await this.#deliver(alert, delivery)
      if (failure?.isRefusal === false) {
        progress.deliveryProblem = failure.problem
        progress.pausedTicks = Math.min(2 ** progress.failures++, this.#pausedTicksMax)
        return
      }
      progress.deliveryProblem = undefined
      progress.failures = 0
      if (failure === undefined) {
        outbox.accepted(delivery)
        this.#isChanged = true
      } else {
        outbox.refused(delivery)
        progress.refusalProblem = failure.problem
        this.#planRound(alert, progress)
      }
    }
    if (alert.waiting.length === 0)
      Object.assign(progress, { refusalProblem: undefined, rounds: 0, roundTicks: 0 })
  }

  /**
   * Plans when the messages that are set aside are tried again. A chat robot gets the longest pause: it takes few requests a minute, and
   * new messages need them.
   */
  #planRound({ format }: Alert, progress: Progress): void {
    if (progress.roundTicks > 0 || progress.outbox.setAsideCount === 0) return
    const ticks = format === 'json' ? 2 ** progress.rounds++ : Infinity
    progress.roundTicks = Math.min(ticks, this.#pausedTicksMax)
  }

  async #noteEvents(alert: Alert, progress: Progress): Promise<boolean> {
    if (alert.event === undefined) return false
    try {
      const { news, position, hasMore } = await readEvents(this.#init.node, alert.event, alert)
      Object.assign(alert, position)
      this.#note(alert, news)
      progress.eventProblem = undefined
      return hasMore
    } catch (error) {
      progress.eventProblem = messageOf(error)
      return false
    }
  }

  async #noteBusiness(alert: Alert, progress: Progress): Promise<boolean> {
    if (alert.business === undefined) return false
    try {
      const { news, position } = await readBusiness(this.#init.service(), alert.business, alert)
      const hasMoved = position.cursor !== alert.cursor
      Object.assign(alert, position)
      this.#note(alert, news)
      progress.businessProblem = undefined
      return hasMoved
    } catch (error) {
      progress.businessProblem = messageOf(error)
      return false
    }
  }

  #note(alert: Alert, news: readonly News[]): void {
    for (const one of news) alert.waiting.push(this.#message(alert, one))
    this.#isChanged ||= news.length > 0
  }

  #runs(alert: Alert): boolean {
    return !this.#stopped.signal.aborted && this.#alerts.has(alert)
  }

  #message({ name }: Alert, { id, ...content }: News): Message {
    const { random, clock } = this.#init
    return {
      id: id ?? toHex(random.bytes(12)),
      alert: name,
      time: new Date(clock.nowMs()).toISOString(),
      ...content,
    }
  }

  /** Saves the alerts if they have changed. A failure is only shown, because a message is more important than its copy on the disk. */
  async #saveChanges(): Promise<void> {
    if (!this.#isChanged) return
    this.#isChanged = false
    this.#saves += 1
    this.#saveProblem = await this.#save().then(() => undefined, messageOf)
    this.#isChanged ||= this.#saveProblem !== undefined
    this.#saves -= 1
  }

  #saveOrUndo(undo: () => unknown): Promise<void> {
    return this.#save().catch((error: unknown) => {
      undo()
      throw error
    })
  }

  /** Writes the file of alerts, but not after the stop: the file may then belong to the next console. */
  async #save(): Promise<void> {
    const { file } = this.#init
    if (file === undefined || this.#stopped.signal.aborted) return
    await this.#writes.run(() =>
      replacePrivateFile(file, JSON.stringify({ alerts: [...this.#alerts.keys()] })),
    )
  }
}

const newProgress = (alert: Alert): Progress => ({
  outbox: new Outbox(alert),
  rounds: 0,
  roundTicks: 0,
  isBusy: false,
  failures: 0,
  pausedTicks: 0,
  isDue: false,
  changes: new Set(),
})
const choicesOf = ({ name, format, kinds, event, business }: AlertSettings): string =>
  JSON.stringify([name, format, kinds, event, business])
const keyOf = ({ kind, subject }: Trouble): string => `${kind} ${subject}`

function without(all: readonly Trouble[], others: readonly Trouble[]): Trouble[] {
  const keys = new Set(others.map(keyOf))
  return all.filter((one) => !keys.has(keyOf(one)))
}
