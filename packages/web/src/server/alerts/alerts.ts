/**
 * Alerts with their waiting messages. One file has both, so a message is stored together with the state or position that caused it.
 * @module
 */
import { existsSync } from 'node:fs'
import {
  type Clock,
  every,
  messageOf,
  type RandomSource,
  recordOf,
  type Timers,
  toHex,
} from '@bcos-ts/common'
import type { ChainIndex, IndexedEvent } from '@bcos-ts/protocol/ports'
import { UnreadableFileError, UsageError } from '@bcos-ts/shell'
import { readJsonFile } from '../json-file.ts'
import { replaceFile } from '../replace-file.ts'
import { chatBatch, ChatRateLimit } from './chat.ts'
import { busyRobotText, eventText, type Language, testText, troubleText } from './texts.ts'
import {
  type StateKind,
  type Trouble,
  type Troubles,
  Watcher,
  type WatcherInit,
} from './watcher.ts'
import { deliver, type Message, type Webhook } from './webhook.ts'

const ALERTS_MAX = 50
/** From this number of waiting messages on, events stay in the index until there is room. */
const EVENTS_WAITING = 100
const EVENT_LENGTH_MAX = 16_384
/** From this number on, changes of states are not noted until there is room. */
const WAITING_MAX = 20_000
const PAUSED_TURNS_MAX = 30

export interface AlertSettings extends Webhook {
  readonly name: string
  readonly language: Language
  readonly kinds: readonly StateKind[]
  /** Empty members match everything. */
  readonly event?:
    | { readonly group: number; readonly contract: string; readonly name: string }
    | undefined
}

interface Alert extends AlertSettings {
  /** The first block whose events are not among the messages yet. */
  nextBlock: number
  /** The states whose beginning was noted. */
  open: Trouble[]
  waiting: Message[]
}

/** What a restart forgets. */
interface Progress {
  isBusy: boolean
  failures: number
  pausedTurns: number
  /** Changes seen once. They count when the next look confirms them. */
  changes: ReadonlySet<string>
  deliveryProblem?: string | undefined
  problem?: string | undefined
}

export interface AlertsInit extends WatcherInit {
  /** Without one, alerts end with the console. */
  readonly file: string | undefined
  readonly clock: Clock
  readonly random: RandomSource
}

export class Alerts {
  readonly #init: AlertsInit
  readonly #watcher: Watcher
  readonly #rateLimit: ChatRateLimit
  readonly #alerts = new Map<Alert, Progress>()
  readonly #stopped = new AbortController()
  #saved: Promise<unknown> = Promise.resolve()
  #isLooking = false
  #failures = 0

  private constructor(init: AlertsInit, alerts: readonly Alert[]) {
    this.#init = init
    this.#watcher = new Watcher(init)
    this.#rateLimit = new ChatRateLimit(init.clock)
    for (const alert of alerts) this.#alerts.set(alert, newProgress())
  }

  /** Throws `CLI_FILE_UNREADABLE`. */
  static async open(init: AlertsInit): Promise<Alerts> {
    return new Alerts(init, init.file === undefined ? [] : await readAlerts(init.file))
  }

  start(timers: Timers, periodMs: number): void {
    this.#stopped.signal.addEventListener(
      'abort',
      every(timers, periodMs, () => void this.#look()),
    )
  }

  async stop(): Promise<void> {
    // A failure only repeats messages after the next start.
    const saved = this.#alerts.size > 0 ? this.#save().catch(() => {}) : this.#saved
    this.#stopped.abort()
    await saved
  }

  /** For administrators: without the secret, and without the part of the address that is one. */
  view(): object {
    const alerts = Array.from(
      this.#alerts,
      ([{ name, url, format, kinds, event, open, waiting, language }, progress]) => ({
        name,
        host: new URL(url).host,
        format,
        kinds,
        event,
        open: open.map((one) => troubleText(language, one, 'begin')),
        waiting: waiting.length,
        problem: progress.deliveryProblem ?? progress.problem,
      }),
    )
    return { alerts, kinds: this.#watcher.kinds, isStored: this.#init.file !== undefined }
  }

  /** Of all webhooks: the failed requests since the start, and the messages that wait. */
  totals(): { readonly failures: number; readonly waiting: number } {
    const waiting = [...this.#alerts.keys()].reduce((sum, one) => sum + one.waiting.length, 0)
    return { failures: this.#failures, waiting }
  }

  /** Events count from the next block on. Throws `CLI_USAGE`, and the errors of the index. */
  async add(settings: AlertSettings): Promise<void> {
    const { name, event, kinds } = settings
    const missing = kinds.find((kind) => !this.#watcher.kinds.includes(kind))
    if (missing !== undefined)
      throw new UsageError(missing, 'start the console with the folder of the organisation')
    const nextBlock =
      event === undefined
        ? 0
        : await this.#withIndex(event.group, async (index) => {
            const { latestBlock } = await index.status()
            await index.events({ ...filterOf(event), fromBlock: latestBlock + 1 })
            return latestBlock + 1
          })
    if (this.#alerts.size >= ALERTS_MAX)
      throw new UsageError(name, `there can be ${ALERTS_MAX} alerts`)
    if ([...this.#alerts.keys()].some((one) => one.name === name))
      throw new UsageError(name, 'an alert has this name already')
    const alert = { ...settings, nextBlock, open: [], waiting: [] }
    this.#alerts.set(alert, newProgress())
    await this.#save().catch((error: unknown) => {
      this.#alerts.delete(alert)
      throw error
    })
  }

  async remove(name: string): Promise<void> {
    const alert = this.#named(name)
    this.#alerts.delete(alert)
    await this.#save().catch((error: unknown) => {
      this.#alerts.set(alert, newProgress())
      throw error
    })
  }

  /** Why a test message did not arrive; `undefined` when it did. */
  test(name: string): Promise<string | undefined> {
    const alert = this.#named(name)
    const message = this.#message(alert, {
      kind: 'test',
      state: 'once',
      text: testText(alert.language),
      details: {},
    })
    const request = this.#nextRequest(alert, [message])
    if (request === undefined) return Promise.resolve(busyRobotText(alert.language))
    return this.#deliver(alert, request.content)
  }

  async #deliver(alert: Alert, content: Message | string): Promise<string | undefined> {
    const problem = await deliver(alert, content, this.#stopped.signal)
    if (problem !== undefined) this.#failures += 1
    return problem
  }

  /** `undefined` when nothing waits, or a robot has had its requests for this minute. */
  #nextRequest(
    { url, format, language }: Alert,
    waiting: readonly Message[],
  ): { readonly messages: readonly Message[]; readonly content: Message | string } | undefined {
    const [first] = waiting
    if (first === undefined) return undefined
    if (format === 'json') return { messages: [first], content: first }
    if (!this.#rateLimit.take(url, waiting)) return undefined
    const { messages, text } = chatBatch(waiting, language)
    return { messages, content: text }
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
        // A slow receiver does not delay the others.
        if (!progress.isBusy) void this.#work(alert, progress)
      }
    } finally {
      this.#isLooking = false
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
      alert.waiting.push(
        this.#message(alert, {
          kind,
          state,
          text: troubleText(alert.language, trouble, state),
          details,
        }),
      )
    }
  }

  async #work(alert: Alert, progress: Progress): Promise<void> {
    progress.isBusy = true
    const failed = (error: unknown): void => void (progress.problem = messageOf(error))
    let hasMore = true
    while (hasMore && this.#runs(alert)) {
      progress.problem = undefined
      hasMore = (await this.#noteEvents(alert).catch(failed)) === true
      if (alert.waiting.length === 0) break
      // A message is more important than its copy on the disk.
      await this.#save().catch(failed)
      if (progress.pausedTurns-- > 0) break
      await this.#send(alert, progress)
      await this.#save().catch(failed)
      hasMore &&= alert.waiting.length === 0
    }
    progress.isBusy = false
  }

  /** A request that fails holds back the later ones. */
  async #send(alert: Alert, progress: Progress): Promise<void> {
    while (this.#runs(alert)) {
      const request = this.#nextRequest(alert, alert.waiting)
      if (request === undefined) return
      progress.deliveryProblem = await this.#deliver(alert, request.content)
      if (progress.deliveryProblem !== undefined) {
        progress.pausedTurns = Math.min(2 ** progress.failures++ - 1, PAUSED_TURNS_MAX)
        return
      }
      progress.failures = 0
      const sent = new Set(request.messages)
      alert.waiting = alert.waiting.filter((one) => !sent.has(one))
    }
  }

  /** Takes the events of whole blocks. Returns whether there are more. */
  async #noteEvents(alert: Alert): Promise<boolean> {
    const { event: chosen, language } = alert
    if (chosen === undefined || alert.waiting.length >= EVENTS_WAITING) return false
    const { group } = chosen
    const { events, nextBlock, hasMore } = await this.#withIndex(group, (index) =>
      nextEvents(index, chosen, alert.nextBlock),
    )
    alert.nextBlock = nextBlock
    for (const event of events.map(shortened)) {
      const message = this.#message(alert, {
        kind: 'event',
        state: 'once',
        text: eventText(language, group, event),
        details: { group, ...event },
      })
      alert.waiting.push({
        ...message,
        id: `${group}-${event.blockNumber}-${event.transactionIndex}-${event.logIndex}`,
      })
    }
    return hasMore
  }

  #runs(alert: Alert): boolean {
    return !this.#stopped.signal.aborted && this.#alerts.has(alert)
  }

  #message({ name }: Alert, content: Omit<Message, 'id' | 'alert' | 'time'>): Message {
    const { random, clock } = this.#init
    return {
      id: toHex(random.bytes(12)),
      alert: name,
      time: new Date(clock.nowMs()).toISOString(),
      ...content,
    }
  }

  async #withIndex<T>(groupId: number, ask: (index: ChainIndex) => Promise<T>): Promise<T> {
    const client = this.#init.node.client(groupId)
    try {
      return await ask(client.index)
    } finally {
      await client.close()
    }
  }

  /** After the stop, the file may belong to the next console. */
  async #save(): Promise<void> {
    const { file } = this.#init
    if (file === undefined || this.#stopped.signal.aborted) return
    const saved = this.#saved.then(() =>
      replaceFile(file, JSON.stringify({ alerts: [...this.#alerts.keys()] })),
    )
    this.#saved = saved.catch(() => {})
    await saved
  }
}

const newProgress = (): Progress => ({
  isBusy: false,
  failures: 0,
  pausedTurns: 0,
  changes: new Set(),
})
const keyOf = ({ kind, subject }: Trouble): string => `${kind} ${subject}`

function without(all: readonly Trouble[], others: readonly Trouble[]): Trouble[] {
  const keys = new Set(others.map(keyOf))
  return all.filter((one) => !keys.has(keyOf(one)))
}

type ChosenEvent = NonNullable<AlertSettings['event']>

function filterOf({ contract, name }: ChosenEvent): {
  contract: string | undefined
  event: string | undefined
} {
  return { contract: contract || undefined, event: name || undefined }
}

/** The position is a block and no cursor, so that it stays valid when the index is rebuilt. */
async function nextEvents(
  index: ChainIndex,
  chosen: ChosenEvent,
  fromBlock: number,
): Promise<{ events: readonly IndexedEvent[]; nextBlock: number; hasMore: boolean }> {
  const found: IndexedEvent[] = []
  for (let cursor: string | undefined; ;) {
    const page = await index.events({
      ...filterOf(chosen),
      fromBlock,
      cursor,
      order: 'oldest',
      limit: EVENTS_WAITING,
    })
    found.push(...page.items)
    if (page.next === null)
      return {
        events: found,
        nextBlock: Math.max(fromBlock, page.indexedBlock + 1),
        hasMore: false,
      }
    const nextBlock = found.at(-1)?.blockNumber ?? fromBlock
    const events = found.filter(({ blockNumber }) => blockNumber < nextBlock)
    if (events.length > 0) return { events, nextBlock, hasMore: true }
    cursor = page.next
  }
}

async function readAlerts(file: string): Promise<readonly Alert[]> {
  if (!existsSync(file)) return []
  const { alerts } = recordOf(await readJsonFile(file))
  if (Array.isArray(alerts) && alerts.every(isAlert)) return alerts
  if (!Array.isArray(alerts)) throw new UnreadableFileError(file, 'it has no list "alerts"')
  const position = alerts.findIndex((one) => !isAlert(one)) + 1
  throw new UnreadableFileError(
    file,
    `the alert at position ${position} is damaged; correct or remove it`,
  )
}

function isAlert(value: unknown): value is Alert {
  const { name, url, secret, kinds, open, waiting, nextBlock } = recordOf(value)
  const hasLists = [kinds, open, waiting].every((one) => Array.isArray(one))
  return (
    hasLists &&
    [name, secret].every((one) => typeof one === 'string') &&
    URL.canParse(String(url)) &&
    typeof nextBlock === 'number'
  )
}

/** A receiver that refuses a long message would never get the following ones. */
function shortened(event: IndexedEvent): IndexedEvent & { readonly isShortened?: true } {
  if (JSON.stringify(event).length <= EVENT_LENGTH_MAX) return event
  return {
    ...event,
    event: event.event?.slice(0, 100) ?? null,
    data: '0x',
    arguments: null,
    isShortened: true,
  }
}
