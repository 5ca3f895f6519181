import { recordOf } from '@bcos-ts/common/internal'
import { FRAME_BYTES_MAX } from '@bcos-ts/protocol/internal'
import { credentialHeaders, type NodeAddress, tokenOf, withoutLogin } from '../credentials.ts'
import {
  closeAdvice,
  DialError,
  WEB_SOCKET_DATA_MAX,
  type Wire,
  type WireHandler,
} from '../frames/wire.ts'
import { statusAdvice, statusText, tlsAdvice } from '../http-failure.ts'

const OPEN_MS = 10_000

/** Opens a WebSocket in Node, with a library, because not every version has its own. Rejects after a failure. */
export async function openWebSocket(address: NodeAddress, handler: WireHandler): Promise<Wire> {
  const url = withoutLogin(address.url)
  // The address is checked here, because the library's error would repeat it.
  if (!URL.canParse(url)) throw new DialError('Invalid URL', 'write ws://HOST:PORT', undefined)
  const headers = credentialHeaders(address.url, await tokenOf(address))
  const { WebSocket } = await import('ws')
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(url, {
      headers,
      ca: address.ca,
      perMessageDeflate: false,
      maxPayload: FRAME_BYTES_MAX,
      handshakeTimeout: OPEN_MS,
    })
    let reason = 'closed by the node'
    let isOpen = false
    socket.binaryType = 'arraybuffer'
    socket.on('error', (error) => {
      reason = error.message
      const advice = tlsAdvice(recordOf(error)['code'])
      if (advice !== undefined) reject(new DialError(reason, advice, error))
    })
    socket.on('unexpected-response', (_request, response) => {
      const { statusCode: status = 0 } = response
      const fail = (body = ''): void => {
        reject(new DialError(statusText(status, body), statusAdvice(status), undefined))
        socket.terminate()
      }
      response.setEncoding('utf8').once('data', fail).once('close', fail)
    })
    socket.on('open', () => {
      isOpen = true
      resolve({
        write: (frame) => {
          if (socket.readyState === WebSocket.OPEN) socket.send(frame)
        },
        close: () => socket.close(),
        dataBytesMax: WEB_SOCKET_DATA_MAX,
      })
    })
    socket.on('message', (data) => {
      if (data instanceof ArrayBuffer) handler.onData(new Uint8Array(data))
    })
    socket.on('close', (code, said) => {
      if (isOpen) handler.onClose(said.toString() || reason, closeAdvice(code))
      else reject(new Error(reason))
    })
  })
}
