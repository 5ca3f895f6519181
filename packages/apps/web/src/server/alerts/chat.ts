/**
 * What a chat robot gets, and how often.
 * @module
 */
import { createHash } from 'node:crypto'
import { type Clock, recordOf, utf8 } from '@bcos-ts/common/internal'
import { type Language, moreBusinessText, moreEventsText, refusedText } from './texts.ts'
import type { Delivery, Message } from './webhook.ts'

const LINE_CHARACTERS_MAX = 500
/** The most bytes of joined messages in one chat request. WeCom takes 2,048 bytes; the rest is for the lines that count further messages. */
const JOINED_BYTES_MAX = 1800
const MINUTE_MS = 60_000
/** The most requests that a chat robot gets in a minute. DingTalk and WeCom take 20. After one more, DingTalk refuses the robot for ten minutes. */
const PER_MINUTE = 18
/** How many of a robot's requests per minute may go to events and messages of the service. The rest is left to states. */
const EVENTS_PER_MINUTE = 10

/** Whether a message tells the beginning or the end of a state. A test and a gap count as states too. */
export const isState = ({ kind, state }: Message): boolean =>
  state !== 'once' || kind === 'test' || kind === 'gap'

/** Joins the waiting states that fit. Without states, it joins all other messages, and counts those that do not fit. */
export function chatBatch(waiting: readonly Message[], language: Language): Delivery {
  const states = waiting.filter(isState)
  const shown: Message[] = []
  let bytes = 0
  for (const message of states.length > 0 ? states : waiting) {
    bytes += utf8(lineOf(message)).length + 1
    if (bytes > JOINED_BYTES_MAX && shown.length > 0) break
    shown.push(message)
  }
  const rest = states.length > 0 ? [] : waiting.slice(shown.length)
  const counts = countsOf(rest, language)
  const parts = shown.map((one) => single(one, language))
  // If the counts of further messages must be sent on their own, they get a whole line with the alert's name, because the robot requires
  // its keyword.
  if (rest[0] !== undefined)
    parts.push(deliveryOf(rest, [lineOf({ ...rest[0], text: counts.join(' ') })]))
  if (parts[0] !== undefined && parts.length === 1) return parts[0]
  return deliveryOf([...shown, ...rest], [...shown.map(lineOf), ...counts], parts)
}

/**
 * The request for one message. Other members write parts of its text, so if the robot refuses it, a neutral line without their words is
 * sent instead.
 */
function single(message: Message, language: Language): Delivery {
  const block = message.kind === 'event' ? blockOf(message) : undefined
  const neutral = lineOf({ ...message, text: refusedText(language, message.time, block) })
  return deliveryOf([message], [lineOf(message)], [deliveryOf([message], [neutral])])
}

function countsOf(messages: readonly Message[], language: Language): string[] {
  const blocks = messages.filter(({ kind }) => kind === 'event').map(blockOf)
  const others = messages.length - blocks.length
  return [
    ...(blocks.length > 0 ? [moreEventsText(language, blocks)] : []),
    ...(others > 0 ? [moreBusinessText(language, others)] : []),
  ]
}

const blockOf = ({ details }: Message): number => Number(recordOf(details)['blockNumber'])

/** Makes a chat request from lines. The same messages with the same text get the same id, also after a restart. */
function deliveryOf(
  messages: readonly Message[],
  lines: readonly string[],
  instead: readonly Delivery[] = [],
): Delivery {
  const text = lines.join('\n')
  const hash = createHash('sha256').update(JSON.stringify([text, messages.map(({ id }) => id)]))
  return { messages, content: { id: hash.digest('hex').slice(0, 32), text }, instead }
}

/** A message as one harmless line. Chats read `<…>` and `@` as markup and mentions, and a line break could fake another message. */
function lineOf({ alert, text }: Message): string {
  const line = `[bcos-ts] ${alert}: ${text}`
    .replaceAll('<', '＜')
    .replaceAll('>', '＞')
    .replaceAll('@', '＠')
    .replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, ' ')
  return line.length > LINE_CHARACTERS_MAX
    ? `${line.slice(0, LINE_CHARACTERS_MAX).replace(/\p{Cs}$/u, '')}…`
    : line
}

/** Counts requests by the address of the robot, because alerts can share one. */
export class ChatRateLimit {
  readonly #clock: Clock
  #requests: { readonly url: string; readonly atMs: number }[] = []

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Whether the robot may get a request for these messages now. If so, it is counted. */
  take(url: string, waiting: readonly Message[]): boolean {
    const nowMs = this.#clock.nowMs()
    // A clock that is set back must not silence the robot.
    this.#requests = this.#requests.filter(({ atMs }) => Math.abs(nowMs - atMs) <= MINUTE_MS)
    const limit = waiting.some(isState) ? PER_MINUTE : EVENTS_PER_MINUTE
    if (this.#requests.filter((one) => one.url === url).length >= limit) return false
    this.#requests.push({ url, atMs: nowMs })
    return true
  }
}
