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

/** A receiver that refuses a long message would never get the following ones. */
export const DETAILS_LENGTH_MAX = 16_384

export const FORMATS = ['json', 'dingtalk', 'wecom', 'feishu'] as const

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
  /** The same in each attempt, so that a receiver can ignore a repetition. */
  readonly id: string
  /** Name of the alert. */
  readonly alert: string
  readonly time: string
  readonly kind: string
  /** `begin` and `end` of a state, or `once`. */
  readonly state: 'begin' | 'end' | 'once'
  readonly text: string
  readonly details: object
}

/** A message before it belongs to an alert. Without an id, it gets a random one. */
export type News = Omit<Message, 'id' | 'alert' | 'time'> & { readonly id?: string }

/** Why the receiver has not taken the message; `undefined` when it has. A chat robot gets a text. */
export async function deliver(
  { url, format, secret, authorization }: Webhook,
  content: Message | string,
  stop: AbortSignal,
  timers: Timers = systemTimers,
): Promise<string | undefined> {
  const body = JSON.stringify(typeof content === 'string' ? chatBody(format, content) : content)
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
    if (!answer.ok) return `HTTP ${answer.status}`
    if (format === 'json') return undefined
    // Chat services refuse with status 200.
    const { errcode, code = errcode } = membersOf(await startOf(answer))
    return code === 0 ? undefined : `code ${Number(code)}`
  } catch (error) {
    return attempt.signal.aborted
      ? 'ETIMEDOUT'
      : (systemCodeOf(recordOf(error)['cause']) ?? 'no connection')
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

function chatBody(format: Webhook['format'], text: string): object {
  return format === 'feishu'
    ? { msg_type: 'text', content: { text } }
    : { msgtype: 'text', text: { content: text } }
}
