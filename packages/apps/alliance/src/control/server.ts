/**
 * Serves the control interface of an agent to programs of the same user on the same machine.
 * @module
 */
import {
  isBcosError,
  messageOf,
  parseJsonText,
  type RandomSource,
  type Startable,
  toHex,
} from '@bcos-ts/common/internal'
import type { LoopbackAnswer } from '@bcos-ts/common/internal/loopback'
import type { HttpListener } from '@bcos-ts/secure-link/http'
import { serveLoopback } from '@bcos-ts/secure-link/internal'
import { Fields } from '../log/fields.ts'
import type { AllianceControl } from './control.ts'
import { callMethod, isMethod } from './methods.ts'

const TOKEN_BYTES = 32
const BODY_BYTES_MAX = 1_000_000

/** The port and token of a running agent's control server. Store them where only the agent's user can read them. */
export interface ControlAddress {
  readonly port: number
  readonly token: string
}

/** The dependencies of a {@link ControlServer}. */
export interface ControlServerInit {
  readonly control: AllianceControl
  readonly random: RandomSource
  /** Called with the port and token once the server is listening. */
  readonly onListening: (address: ControlAddress) => void
  /** Runs before each method, so that the method sees the latest entries of the log. */
  readonly catchUp?: () => Promise<void>
}

/**
 * Serves an agent's control interface over HTTP on the loopback address. Every request needs the bearer token, which is
 * generated anew at each start.
 */
export class ControlServer implements Startable {
  readonly #init: ControlServerInit
  readonly #control: AllianceControl
  readonly #token: string
  #server: HttpListener | undefined

  constructor(init: ControlServerInit) {
    this.#init = init
    this.#control = init.control
    this.#token = toHex(init.random.bytes(TOKEN_BYTES))
  }

  /** Starts listening on a free port. Throws `HTTP_LISTEN_FAILED`. */
  async start(): Promise<void> {
    this.#server = await serveLoopback({
      authorization: `Bearer ${this.#token}`,
      bodyBytesMax: BODY_BYTES_MAX,
      answer: (text, path) => this.#answer(path.slice(1), text),
      refuse: refusalOf,
    })
    this.#init.onListening({ port: this.#server.port, token: this.#token })
  }

  stop(): void {
    void this.#server?.stop()
  }

  async #answer(name: string, text: string): Promise<LoopbackAnswer> {
    if (!isMethod(name) || !(name in this.#init.control)) return refusalOf(404, 'no such method')
    try {
      const fields = new Fields(parseJsonText(text === '' ? '{}' : text))
      await this.#init.catchUp?.()
      const result = await callMethod(this.#control, name, fields)
      return { status: 200, body: { result: result ?? null } }
    } catch (error) {
      if (!isBcosError(error)) return refusalOf(400, messageOf(error))
      const { code, message, details } = error
      return { status: 400, body: { error: { code, message, reason: details['reason'] } } }
    }
  }
}

function refusalOf(status: number, message: string): LoopbackAnswer {
  const code = status === 401 ? 'ALLIANCE_NO_AGENT' : 'ALLIANCE_REFUSED'
  return { status, body: { error: { code, message } } }
}
