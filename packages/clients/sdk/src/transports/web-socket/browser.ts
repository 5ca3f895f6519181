import { type NodeAddress, tokenOf } from '../credentials.ts'
import { closeAdvice, WEB_SOCKET_DATA_MAX, type Wire, type WireHandler } from '../frames/wire.ts'

interface CloseEvent {
  readonly code: number
  readonly reason: string
}

/** The WebSocket class that the browser provides. */
declare class WebSocket {
  constructor(url: string)
  binaryType: string
  readonly readyState: number
  addEventListener(type: 'open' | 'error', listener: () => void): void
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void
  addEventListener(type: 'close', listener: (event: CloseEvent) => void): void
  send(bytes: Uint8Array): void
  close(): void
}

const OPEN = 1

/** Opens a WebSocket in a browser. Rejects after a failure, without a reason, because browsers do not give one. */
export async function openWebSocket(address: NodeAddress, handler: WireHandler): Promise<Wire> {
  const token = await tokenOf(address)
  return new Promise((resolve, reject) => {
    const socket = create(address.url, token)
    let isOpen = false
    socket.binaryType = 'arraybuffer'
    socket.addEventListener('open', () => {
      isOpen = true
      resolve({
        write: (frame) => {
          if (socket.readyState === OPEN) socket.send(frame)
        },
        close: () => socket.close(),
        dataBytesMax: WEB_SOCKET_DATA_MAX,
      })
    })
    socket.addEventListener('message', ({ data }) => {
      if (data instanceof ArrayBuffer) handler.onData(new Uint8Array(data))
    })
    // The close event that follows contains all available information.
    socket.addEventListener('error', () => {})
    socket.addEventListener('close', ({ code, reason }) => {
      const text = reason === '' ? `closed with code ${code}` : reason
      if (isOpen) handler.onClose(text, closeAdvice(code))
      else reject(new Error(text))
    })
  })
}

/**
 * Creates the WebSocket with the token in its query, because a page cannot set headers. The browser's error for an invalid address is
 * replaced, because it would repeat the address.
 */
function create(url: string, token: string | undefined): WebSocket {
  const query =
    token === undefined ? '' : `${url.includes('?') ? '&' : '?'}token=${encodeURIComponent(token)}`
  try {
    return new WebSocket(url + query)
  } catch {
    throw new Error('the browser refuses this address')
  }
}
