/**
 * Sends one message to a webhook. Its address is a secret, so no error contains it.
 * @module
 */
import { createHmac } from 'node:crypto'
import { recordOf, systemTimers, type Timers } from '@bcos-ts/common/internal'
import { systemCodeOf } from '@bcos-ts/shell/internal'
import { membersOf } from '../input.ts'

const TIMEOUT_MS = 10_000
const ANSWER_BYTES_MAX = 4096

/** The most characters of a message's details as JSON. A receiver that refuses a long message would never get the following ones. */
export const DETAILS_LENGTH_MAX = 16_384

export const FORMATS = ['json', 'dingtalk', 'wecom', 'feishu'] as const

/** Statuses that can be about one message. A firewall answers 403 to a text that it dislikes. */
const REFUSING_STATUSES: ReadonlySet<number> = new Set([400, 403, 406, 409, 413, 415, 422, 451])

/**
 * Codes of a robot that takes no text at all: it is busy, over its limit, switched off or unknown. Each other code can
 * be about the text, as DingTalk's 430101 to 430104 are. The services do not list all of those.
 */
const OUTAGE_CODES: Readonly<Record<Exclude<Webhook['format'], 'json'>, readonly number[]>> = {
  dingtalk: [-1, 400_013, 400_101, 400_102, 400_106, 410_100],
  wecom: [-1, 45_009, 45_033, 93_000],
  feishu: [2200, 11_232, 19_001, 19_021, 19_022],
}

export interface Webhook {
  readonly url: string
  readonly format: (typeof FORMATS)[number]
  /** Key of the signature; empty for none. */
  readonly secret: string
  /** The value of the header `Authorization`. */
  readonly authorization?: string | undefined
}

/** What can change in a webhook while its messages wait. */
export type Receiver = Omit<Webhook, 'format'>

export interface Message {
  /** The id of the message. It is the same in each attempt, so that a receiver can ignore a repetition. */
  readonly id: string
  /** Name of the alert. */
  readonly alert: string
  readonly time: string
  readonly kind: string
  /** Whether the message tells the `begin` or the `end` of a state, or something that happens `once`. */
  readonly state: 'begin' | 'end' | 'once'
  readonly text: string
  readonly details: object
}

/** A message before it belongs to an alert. Without an id, it gets a random one. */
export type News = Omit<Message, 'id' | 'alert' | 'time'> & { readonly id?: string }

/** One HTTP request to a webhook. When the receiver accepts it, all its `messages` count as delivered. */
export interface Delivery {
  readonly messages: readonly Message[]
  /** A whole message for the format JSON. A chat robot gets only the text. */
  readonly content: Pick<Message, 'id' | 'text'>
  /** The requests that are sent instead, for the same messages, if the receiver refuses this one. */
  readonly instead: readonly Delivery[]
}

export interface Failure {
  readonly problem: string
  /** Whether the receiver works and has only refused this content, so that it may take another. */
  readonly isRefusal: boolean
}

/** Sends one request to a webhook. Returns why the receiver has not taken the content; `undefined` when it has. */
export async function deliver(
  { url, format, secret, authorization }: Webhook,
  content: Delivery['content'],
  stop: AbortSignal,
  timers: Timers = systemTimers,
): Promise<Failure | undefined> {
  const body = JSON.stringify(format === 'json' ? content : chatBody(format, content))
  const signature = `sha256=${createHmac('sha256', secret).update(body).digest('hex')}`
  const attempt = new AbortController()
  const abort = (): void => attempt.abort()
  const cancel = timers.after(TIMEOUT_MS, abort)
  stop.addEventListener('abort', abort)
  try {
    const answer = await fetch(url, {
      method: 'POST',
      headers: {
        'Content-Type': 'application/json; charset=utf-8',
        ...(secret !== '' && { 'X-Bcos-Signature': signature }),
        ...(authorization !== undefined && { Authorization: authorization }),
      },
      body,
      redirect: 'manual',
      signal: attempt.signal,
    })
    if (!answer.ok)
      return { problem: `HTTP ${answer.status}`, isRefusal: REFUSING_STATUSES.has(answer.status) }
    if (format === 'json') return undefined
    // Chat services refuse with status 200.
    const { errcode, code = errcode } = membersOf(await startOf(answer))
    if (code === 0) return undefined
    const isRefusal = typeof code === 'number' && !OUTAGE_CODES[format].includes(code)
    return { problem: `code ${Number(code)}`, isRefusal }
  } catch (error) {
    const problem = attempt.signal.aborted
      ? 'ETIMEDOUT'
      : (systemCodeOf(recordOf(error)['cause']) ?? 'no connection')
    return { problem, isRefusal: false }
  } finally {
    cancel()
    stop.removeEventListener('abort', abort)
    abort()
  }
}

async function startOf({ body }: Response): Promise<string> {
  let text = ''
  for await (const piece of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += piece
    if (text.length > ANSWER_BYTES_MAX) break
  }
  return text
}

function chatBody(format: Webhook['format'], { id, text }: Delivery['content']): object {
  if (format === 'feishu') return { msg_type: 'text', content: { text } }
  // DingTalk shows a repeated `msgUuid` only once.
  return { msgtype: 'text', text: { content: text }, ...(format === 'dingtalk' && { msgUuid: id }) }
}
