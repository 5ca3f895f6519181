import type { HttpTransportInit, Transport } from '@bcos-ts/sdk'
import { type ChannelCredentials, channelTransport } from '@bcos-ts/sdk/channel'
import {
  type AccessFiles,
  managingWebSocket,
  nodeTransport,
  parseEndpointText,
  readAccess,
  readSdkFiles,
  shownUrl,
  UsageError,
} from '@bcos-ts/shell/internal'
/**
 * Connections of the console to a node.
 * @module
 */
import { formOf } from './forms.ts'

export interface ConnectionOptions extends AccessFiles {
  readonly url?: string | undefined
  readonly websocket?: string | undefined
  /** `HOST:PORT`. */
  readonly channel?: string | undefined
  /** Folder with `ca.crt`, `sdk.crt` and `sdk.key`. */
  readonly certs?: string | undefined
}

/** A connection, and its description. */
export interface Connection {
  readonly transport: Transport
  readonly kind: 'HTTP' | 'Channel' | 'WebSocket'
  /** `HOST:PORT` of the node. */
  readonly endpoint: string
  /** Creates a connection of the same kind to another node. */
  to(endpoint: string): Connection
}

const URL_DEFAULT = 'http://127.0.0.1:8545'

/** Sends no request. Throws `CLI_USAGE` or `CLI_FILE_UNREADABLE`. */
export async function openConnection(options: ConnectionOptions): Promise<Connection> {
  const { url, websocket, channel, certs } = options
  if ([url, websocket, channel].filter((way) => way !== undefined).length > 1) {
    throw new UsageError('--url, --websocket, --channel', 'give one of them')
  }
  if (channel !== undefined) {
    if ((options.tokenFile ?? options.caFile) !== undefined) {
      throw new UsageError('--token-file, --ca-file', 'they go with --url or --websocket')
    }
    if (formOf('endpoint').read(channel) === undefined) {
      throw new UsageError('--channel', `${channel} is not ${formOf('endpoint').expected}`)
    }
    if (certs === undefined) {
      throw new UsageError(
        '--channel',
        'add --certs with the folder of ca.crt, sdk.crt and sdk.key',
      )
    }
    return byChannel(channel, await readSdkFiles(certs, parseEndpointText(channel, '--channel')))
  }
  if (certs !== undefined) throw new UsageError('--certs', 'certificates go with --channel')
  if (websocket !== undefined) {
    check('--websocket', websocket, /^wss?:$/, 'ws://127.0.0.1:8545')
    return byUrl({ url: websocket, ...(await readAccess(options)) })
  }
  check('--url', url ?? URL_DEFAULT, /^https?:$/, URL_DEFAULT)
  return byUrl({ url: url ?? URL_DEFAULT, ...(await readAccess(options)) })
}

function check(option: string, url: string, protocol: RegExp, example: string): void {
  if (URL.canParse(url) && protocol.test(new URL(url).protocol)) return
  throw new UsageError(option, `${shownUrl(url)} is no address such as ${example}`)
}

function byUrl(address: HttpTransportInit): Connection {
  const { url, ca } = address
  const { protocol } = new URL(url)
  const isSocket = protocol.startsWith('ws')
  const endpoint = endpointOf(url)
  return {
    transport: isSocket ? managingWebSocket(url, address) : nodeTransport(address),
    kind: isSocket ? 'WebSocket' : 'HTTP',
    endpoint,
    // Another node must not get the token or the password.
    to: (other) => byUrl(other === endpoint ? address : { url: `${protocol}//${other}`, ca }),
  }
}

function byChannel(endpoint: string, credentials: ChannelCredentials): Connection {
  return {
    transport: channelTransport({ ...credentials, endpoints: [endpoint] }),
    kind: 'Channel',
    endpoint,
    to: (other) => byChannel(other, credentials),
  }
}

function endpointOf(url: string): string {
  const { hostname, port, protocol } = new URL(url)
  const usual = protocol === 'https:' || protocol === 'wss:' ? '443' : '80'
  return `${hostname}:${port === '' ? usual : port}`
}
