import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import { textOfSettings } from '@bcos-ts/common/internal'
import { type HttpTransportInit, type PushingTransport, type Transport } from '@bcos-ts/sdk'
import { localTransport } from '@bcos-ts/sdk/internal'
import { webSocketTransport } from '@bcos-ts/sdk/websocket'

const TOKEN_NEEDED = -100_002
const PORT_DEFAULT = '8545'
const TOKEN_FILE = 'management.token'
const HOSTS: ReadonlySet<string> = new Set(['127.0.0.1', 'localhost', '[::1]'])

/** JSON-RPC transport that automatically uses the token of a node on this machine to change groups and peers. */
export function nodeTransport(init: HttpTransportInit): Transport {
  const transport = localTransport(init)
  return {
    async request(method, params) {
      try {
        return await transport.request(method, params)
      } catch (error) {
        const token = tokenFor(init.url, error)
        if (token === undefined || token === init.token) throw error
        // The token is not kept, because the node has another one after its next start.
        return localTransport({ ...init, token }).request(method, params)
      }
    },
    close: () => transport.close(),
  }
}

/**
 * The same for a WebSocket. An open socket cannot change its token, so requests that need that of the node
 * go to the same port over HTTP.
 */
export function managingWebSocket(
  url: string,
  access: Pick<HttpTransportInit, 'token' | 'getToken' | 'ca'> = {},
): PushingTransport {
  const socket = webSocketTransport({ ...access, url })
  const http = nodeTransport({ ...access, url: url.replace(/^ws/, 'http') })
  return {
    push: socket.push,
    async request(method, params) {
      try {
        return await socket.request(method, params)
      } catch (error) {
        if (!isTokenNeeded(error)) throw error
        return http.request(method, params)
      }
    },
    async close() {
      await Promise.all([socket.close(), http.close()])
    },
  }
}

function isTokenNeeded(error: unknown): error is Error {
  return isBcosError(error, 'SDK_RPC_ERROR') && error.details['rpcCode'] === TOKEN_NEEDED
}

/** The token for a refused request, if this user may read it. */
function tokenFor(url: string, error: unknown): string | undefined {
  if (!isTokenNeeded(error)) return undefined
  const { hostname, port } = new URL(url)
  const [, file] = /: send what is in (.+) as "Authorization/.exec(error.message) ?? []
  if (file === undefined || !HOSTS.has(hostname)) return undefined
  try {
    return isOfNodeAt(file, Number(port)) ? readToken(file) : undefined
  } catch {
    // The file is missing or not readable. The refusal explains what to do.
    return undefined
  }
}

/** The server names the file, so the token is sent only to the node to which this port belongs. */
function isOfNodeAt(file: string, port: number): boolean {
  if (basename(file) !== TOKEN_FILE) return false
  // A token in the data folder has no config.ini beside it.
  const note = join(dirname(file), 'management.port')
  if (existsSync(note)) return Number(readFileSync(note, 'utf8')) === port
  const config = textOfSettings(readFileSync(join(dirname(file), 'config.ini')))
  const [, configured = PORT_DEFAULT] = /^\s*jsonrpc_listen_port\s*=\s*(\d+)/m.exec(config) ?? []
  return Number(configured) === port
}

function readToken(file: string): string | undefined {
  const token = readFileSync(file, 'utf8').trim()
  return /^[0-9a-f]{64}$/.test(token) ? token : undefined
}
