import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import {
  type Clock,
  concatBytes,
  fromUtf8,
  isBcosError,
  listenAdvice,
  messageOf,
  parseJsonText,
} from '@bcos-ts/common'
import { ProbeFailedError } from '@bcos-ts/shell'
import type { SuperKeys } from './super-keys.ts'

type Keys = Pick<SuperKeys, 'encryptDataKey' | 'decryptDataKey' | 'encryptWith'>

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

export interface KeyManager {
  readonly port: number
  stop(): Promise<void>
}

/** Requests contain one key. */
const BODY_BYTES_MAX = 65_536
const REQUEST_MS = 10_000

interface Answer {
  readonly dataKey: string
  readonly error: 0 | 1
  readonly info: string
}

/** Serves the protocol of the key manager of 2.x: JSON-RPC over HTTP. Throws `CLI_PROBE_FAILED`. */
export async function startKeyManager(init: KeyManagerInit): Promise<KeyManager> {
  const server = createServer(
    { requestTimeout: REQUEST_MS, headersTimeout: REQUEST_MS },
    (request, response) => void serve(init, request, response),
  )
  server.listen(init.port, init.host)
  try {
    await once(server, 'listening')
  } catch (error) {
    const place = `${init.host}:${init.port}`
    throw new ProbeFailedError(
      `cannot listen on ${place}: ${messageOf(error)}; ${listenAdvice(error)}`,
    )
  }
  return { port: portOf(server), stop: () => stop(server) }
}

function portOf(server: Server): number {
  const address = server.address()
  return typeof address === 'object' && address !== null ? address.port : 0
}

async function stop(server: Server): Promise<void> {
  server.close()
  server.closeAllConnections()
  await once(server, 'close')
}

async function serve(
  init: KeyManagerInit,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const client = (request.socket.remoteAddress ?? '').replace(/^::ffff:/, '')
  const body = await readBody(request)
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
  response.writeHead(200, { 'content-type': 'application/json' })
  response.end(JSON.stringify({ id, jsonrpc: '2.0', result: answer }))
}

/** `undefined` for a body that is too long. */
async function readBody(request: IncomingMessage): Promise<string | undefined> {
  const pieces: Uint8Array[] = []
  let length = 0
  try {
    for await (const piece of request as AsyncIterable<Uint8Array>) {
      length += piece.length
      if (length > BODY_BYTES_MAX) return undefined
      pieces.push(piece)
    }
  } catch {
    // The client has disconnected.
  }
  return fromUtf8(concatBytes(...pieces))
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
