import { Buffer } from 'node:buffer'
import { connect, type Socket } from 'node:net'

const HEAD_END = '\r\n\r\n'
const LAST_CHUNK = '\r\n0\r\n\r\n'
const HTTP_PORT = 80

interface Request {
  readonly resolve: (body: string) => void
  readonly reject: (error: Error) => void
}

/**
 * A persistent connection that posts one request at a time. The client of Node.js needs as much time for a request as a
 * node does, and takes it from the same cores.
 */
export class HttpConnection {
  readonly #socket: Socket
  readonly #head: string
  #request: Request | undefined
  /** One character for each byte. */
  #received = ''

  constructor({ host, hostname, port, pathname, search, username, password }: URL) {
    const user = Buffer.from(decodeURIComponent(`${username}:${password}`)).toString('base64')
    const login = username === '' ? '' : `Authorization: Basic ${user}\r\n`
    this.#head = `POST ${pathname}${search} HTTP/1.1\r\nHost: ${host}\r\n${login}Content-Type: application/json\r\n`
    const address = hostname.replaceAll(/[[\]]/g, '')
    this.#socket = connect({ host: address, port: Number(port || HTTP_PORT), noDelay: true })
    this.#socket.on('data', (piece: Buffer) => this.#onData(piece))
    this.#socket.on('error', (error) => this.#request?.reject(error))
    this.#socket.on('close', () => this.#request?.reject(new Error('the connection has ended')))
  }

  get isOpen(): boolean {
    return this.#socket.writable
  }

  /** `body` is ASCII. Resolves with the body of the answer, whatever its status. */
  post(body: string): Promise<string> {
    return new Promise((resolve, reject) => {
      this.#request = { resolve, reject }
      this.#socket.write(`${this.#head}Content-Length: ${body.length}${HEAD_END}${body}`, 'latin1')
    })
  }

  close(): void {
    this.#socket.destroy()
  }

  #onData(piece: Buffer): void {
    this.#received += piece.toString('latin1')
    const headLength = this.#received.indexOf(HEAD_END)
    if (headLength < 0) return
    const head = this.#received.slice(0, headLength)
    const body = bodyOf(head, this.#received.slice(headLength + HEAD_END.length))
    if (body === undefined) return
    this.#received = ''
    if (/^connection:\s*close/im.test(head)) this.close()
    this.#request?.resolve(Buffer.from(body, 'latin1').toString())
    this.#request = undefined
  }
}

/** `undefined` until it is complete. Nodes send a length, and a proxy may send chunks. */
function bodyOf(head: string, rest: string): string | undefined {
  const length = /^content-length:\s*(\d+)/im.exec(head)?.[1]
  if (length !== undefined) return rest.length < Number(length) ? undefined : rest
  if (!`\r\n${rest}`.endsWith(LAST_CHUNK)) return undefined
  let body = ''
  for (let at = 0; ;) {
    const size = Number.parseInt(rest.slice(at), 16)
    if (!(size > 0)) return body
    const start = rest.indexOf('\n', at) + 1
    body += rest.slice(start, start + size)
    at = start + size + 2
  }
}
