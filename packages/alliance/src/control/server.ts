/**
 * Serves the control interface of an agent to programs of the same user on the same machine.
 * @module
 */
import { createHash, timingSafeEqual } from 'node:crypto'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import {
  fromUtf8,
  isBcosError,
  isHex,
  messageOf,
  parseJsonText,
  type RandomSource,
  type Startable,
  toHex,
} from '@bcos-ts/common'
import { GROUP_ID_MAX } from '@bcos-ts/protocol'
import { Fields } from '../log/fields.ts'
import type { AllianceControl } from './control.ts'

const HOST = '127.0.0.1'
const TOKEN_BYTES = 32
const BODY_BYTES_MAX = 1_000_000
const HOURS = { min: 1, max: 8760 }
const isText = (text: string): boolean => text.length > 0 && text.length <= 253

/** How programs reach an agent. Save it where only its user can read it. */
export interface ControlAddress {
  readonly port: number
  readonly token: string
}

type Method = (control: AllianceControl, fields: Fields) => Promise<unknown> | undefined

const METHODS: { readonly [K in keyof AllianceControl]-?: Method } = {
  view: (control) => control.view(),
  invite: (control, fields) =>
    control.invite({ name: fields.text('name', isText), hours: fields.number('hours', HOURS) }),
  vote: (control, fields) =>
    control.vote({
      request: fields.text('request', (text) => isHex(text, 32)),
      isFor: fields.boolean('isFor'),
    }),
  remove: (control, fields) => control.remove({ member: fields.text('member', isText) }),
  revoke: (control, fields) => control.revoke({ node: fields.text('node', isText) }),
  leave: (control) => control.leave(),
  move: (control, fields) => control.move({ host: fields.text('host', isText) }),
  proposeGroup: (control, fields) =>
    control.proposeGroup({
      name: fields.text('name', isText),
      sealers: fields.texts('sealers', isText),
      observers: fields.texts('observers', isText),
    }),
  answer: (control, fields) =>
    control.answer({ groups: fields.texts('groups', isText), isYes: fields.boolean('isYes') }),
  changeRole: (control, fields) =>
    control.changeRole({
      groups: fields.texts('groups', isText),
      member: fields.text('member', isText),
      role: fields.oneOf('role', ['sealer', 'observer', 'none']),
    }),
  inviteObserver: (control, fields) =>
    control.inviteObserver?.({
      name: fields.text('name', isText),
      hours: fields.number('hours', HOURS),
    }),
  closeGroup: (control, fields) =>
    control.closeGroup?.({
      group: fields.number('group', { min: 1, max: GROUP_ID_MAX }),
      protection: fields.oneOf('protection', ['closed', 'committee']),
    }),
  register: (control, fields) =>
    control.register?.({
      accounts: fields.texts('accounts', isText),
      ...(fields.has('groups') && { groups: fields.numbers('groups') }),
      right: fields.oneOf('right', ['write', 'vote', 'none']),
      isNewOnly: fields.is('isNewOnly', true),
    }),
  accounts: (control) => control.accounts?.(),
}

function isMethod(name: string): name is keyof AllianceControl {
  return Object.hasOwn(METHODS, name)
}

export interface ControlServerInit {
  readonly control: AllianceControl
  readonly random: RandomSource
  /** Called when the server listens. */
  readonly onListening: (address: ControlAddress) => void
}

/** HTTP on the loopback address. Every request needs the token, which is new after each start. */
export class ControlServer implements Startable {
  readonly #init: ControlServerInit
  readonly #token: string
  readonly #server: Server

  constructor(init: ControlServerInit) {
    this.#init = init
    this.#token = toHex(init.random.bytes(TOKEN_BYTES))
    this.#server = createServer((request, response) => void this.#answer(request, response))
  }

  async start(): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', reject)
      this.#server.listen(0, HOST, resolve)
    })
    const address = this.#server.address()
    const port = typeof address === 'object' && address !== null ? address.port : 0
    this.#init.onListening({ port, token: this.#token })
  }

  stop(): void {
    this.#server.close()
    this.#server.closeAllConnections()
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { status, body } = this.#isAllowed(request)
      ? await this.#call(request)
      : {
          status: 401,
          body: { error: { code: 'ALLIANCE_NO_AGENT', message: 'a token is needed' } },
        }
    response.writeHead(status, { 'Content-Type': 'application/json' })
    response.end(JSON.stringify(body))
  }

  #isAllowed({ headers }: IncomingMessage): boolean {
    const given = digestOf(headers.authorization ?? '')
    return timingSafeEqual(given, digestOf(`Bearer ${this.#token}`))
  }

  async #call(request: IncomingMessage): Promise<{ status: number; body: unknown }> {
    try {
      const name = (request.url ?? '').slice(1)
      const text = await bodyOf(request)
      if (!isMethod(name) || !(name in this.#init.control)) {
        return {
          status: 404,
          body: { error: { code: 'ALLIANCE_REFUSED', message: 'no such method' } },
        }
      }
      const fields = new Fields(parseJsonText(text === '' ? '{}' : text))
      return {
        status: 200,
        body: { result: (await METHODS[name](this.#init.control, fields)) ?? null },
      }
    } catch (error) {
      const code = isBcosError(error) ? error.code : 'ALLIANCE_REFUSED'
      return { status: 400, body: { error: { code, message: messageOf(error) } } }
    }
  }
}

/** Digests have equal lengths, which the comparison needs. */
function digestOf(text: string): Uint8Array {
  return createHash('sha256').update(text).digest()
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  const pieces: string[] = []
  let length = 0
  for await (const piece of request) {
    const text = piece instanceof Uint8Array ? fromUtf8(piece) : ''
    length += text.length
    if (length > BODY_BYTES_MAX) break
    pieces.push(text)
  }
  return pieces.join('')
}
