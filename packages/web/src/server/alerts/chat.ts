/**
 * What a chat robot gets, and how often.
 * @module
 */
import { type Clock, recordOf, utf8 } from '@bcos-ts/common/internal'
import { type Language, moreBusinessText, moreEventsText } from './texts.ts'
import type { Message } from './webhook.ts'

const LINE_CHARACTERS_MAX = 500
/** WeCom takes 2,048 bytes. The rest is for the lines that count further messages. */
const JOINED_BYTES_MAX = 1800
const MINUTE_MS = 60_000
/** DingTalk and WeCom take 20 requests a minute. After one more, DingTalk refuses the robot for ten minutes. */
const PER_MINUTE = 18
/** Events and the messages of the service leave the rest to states. */
const EVENTS_PER_MINUTE = 10

/** The next request to a robot, with the messages that it settles. */
export interface ChatBatch {
  readonly messages: readonly Message[]
  readonly text: string
}

/** A test and a gap count as states. */
const isState = ({ kind, state }: Message): boolean =>
  state !== 'once' || kind === 'test' || kind === 'gap'

/** Joins the waiting states that fit. Without states, it joins all other messages, and counts those that do not fit. */
export function chatBatch(waiting: readonly Message[], language: Language): ChatBatch {
  const states = waiting.filter(isState)
  const lines: string[] = []
  let bytes = 0
  for (const message of states.length > 0 ? states : waiting) {
    const line = lineOf(message)
    bytes += utf8(line).length + 1
    if (bytes > JOINED_BYTES_MAX && lines.length > 0) break
    lines.push(line)
  }
  if (states.length > 0) return { messages: states.slice(0, lines.length), text: lines.join('\n') }
  const rest = waiting.slice(lines.length)
  const blocks = rest
    .filter(({ kind }) => kind === 'event')
    .map(({ details }) => Number(recordOf(details)['blockNumber']))
  if (blocks.length > 0) lines.push(moreEventsText(language, blocks))
  if (rest.length > blocks.length)
    lines.push(moreBusinessText(language, rest.length - blocks.length))
  return { messages: [...waiting], text: lines.join('\n') }
}

/** Chats read `<…>` and `@` as markup and mentions, and a line break could fake another message. */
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
