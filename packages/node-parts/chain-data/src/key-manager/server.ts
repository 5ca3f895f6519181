import { createHash } from 'node:crypto'
import { type Clock, isBcosError, messageOf, parseJsonText } from '@bcos-ts/common/internal'
import {
  type Exchange,
  type HttpListener,
  readBody,
  sendJson,
  serveHttp,
} from '@bcos-ts/secure-link/internal/http'
import type { SuperKeys } from './super-keys.ts'

type Keys = Pick<SuperKeys, 'encryptDataKey' | 'decryptDataKey' | 'encryptWith'>

/** Where a key manager listens, and its keys. */
export interface KeyManagerInit {
  readonly host: string
  /** 0 for any free port. */
  readonly port: number
  readonly keys: Keys
  /** Addresses that may send requests. @default all that reach the port */
  readonly allowed?: readonly string[] | undefined
  readonly clock: Clock
  /** Writes a line of the audit log. If it throws, the request is refused. */
  readonly audit: (line: string) => void
}

/** A running key manager. */
export type KeyManager = HttpListener

/** Requests contain one key. */
const BODY_BYTES_MAX = 65_536

interface Answer {
  readonly dataKey: string
  readonly error: 0 | 1
  readonly info: string
}

/** Serves the protocol of the key manager of 2.x: JSON-RPC over HTTP. Throws `HTTP_LISTEN_FAILED`. */
export function startKeyManager(init: KeyManagerInit): Promise<KeyManager> {
  return serveHttp(init, (exchange) => serve(init, exchange))
}

async function serve(init: KeyManagerInit, exchange: Exchange): Promise<void> {
  const { request, response } = exchange
  const client = (request.socket.remoteAddress ?? '').replace(/^::ffff:/, '')
  const body = await readBody(request, BODY_BYTES_MAX)
  if (body === undefined || request.method !== 'POST') {
    response.writeHead(body === undefined ? 413 : 405).end()
    return
  }
  const { id, method, params } = readCall(body)
  const isAllowed = init.allowed?.includes(client) ?? true
  const result = isAllowed
    ? answerTo(init.keys, method, params)
    : refusal(`${client} is not in the list of allowed addresses`)
  const answer = audited(init, { client, method, params }, result)
  sendJson(exchange, 200, { id, jsonrpc: '2.0', result: answer })
}

interface Call {
  readonly id: string | number | null
  readonly method: string
  readonly params: readonly string[]
}

function readCall(body: string): Call {
  let call: unknown
  try {
    call = parseJsonText(body)
  } catch (error) {
    if (!isBcosError(error)) throw error
  }
  const { id, method, params } = (typeof call === 'object' && call !== null ? call : {}) as Partial<
    Record<keyof Call, unknown>
  >
  return {
    id: typeof id === 'number' || typeof id === 'string' ? id : null,
    method: typeof method === 'string' ? method.slice(0, 40) : '',
    params: Array.isArray(params) ? params.map(textOf) : [],
  }
}

/** Objects have no text, and converting one could throw. */
function textOf(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
}

function answerTo(keys: Keys, method: string, params: readonly string[]): Answer {
  const [first = '', second = ''] = params
  try {
    switch (method) {
      case 'encDataKey':
        return first === '' ? refusal('the data key is empty') : success(keys.encryptDataKey(first))
      case 'decDataKey':
        return success(keys.decryptDataKey(first))
      case 'encWithCipherKey':
        return success(keys.encryptWith(first, second))
      default:
        return refusal(`unknown method ${JSON.stringify(method)}`)
    }
  } catch (error) {
    if (!isBcosError(error)) throw error
    return refusal(`the super key does not fit this cipher_data_key (${error.message})`)
  }
}

const success = (dataKey: string): Answer => ({ dataKey, error: 0, info: 'success' })
const refusal = (info: string): Answer => ({ dataKey: '', error: 1, info })

/** The log names a key by the start of the hash of its encrypted form, which the node's configuration contains. */
function audited(
  { clock, audit }: KeyManagerInit,
  { client, method, params }: { readonly client: string } & Omit<Call, 'id'>,
  answer: Answer,
): Answer {
  const cipher = method === 'encDataKey' ? answer.dataKey : (params.at(-1) ?? '')
  const key = createHash('sha256').update(cipher).digest('hex').slice(0, 16)
  const time = new Date(clock.nowMs()).toISOString()
  try {
    audit(`${JSON.stringify({ time, client, method, key, result: answer.info })}\n`)
    return answer
  } catch (error) {
    return refusal(`the audit log cannot be written: ${messageOf(error)}`)
  }
}
