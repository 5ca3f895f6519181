import { createHash, timingSafeEqual } from 'node:crypto'
import {
  isBcosError,
  isHex,
  messageOf,
  parseJsonText,
  type RandomSource,
  type Startable,
  toHex,
} from '@bcos-ts/common'
import { GROUP_ID_MAX } from '@bcos-ts/protocol'
/**
 * Serves the control interface of an agent to programs of the same user on the same machine.
 * @module
 */
import { ETHEREUM_CHAIN_ID_MAX } from '@bcos-ts/protocol/ethereum'
import { privateExtensionsIn } from '@bcos-ts/protocol/internal/groups'
import {
  type Exchange,
  type HttpListener,
  readBody,
  sendJson,
  serveHttp,
} from '@bcos-ts/secure-link/http'
import type { VoteCall } from '../inbox/ports.ts'
import { Fields } from '../log/fields.ts'
import { readExpected } from '../log/statement.ts'
import type { AllianceControl } from './control.ts'

const HOST = '127.0.0.1'
const TOKEN_BYTES = 32
const BODY_BYTES_MAX = 1_000_000
const PORT = { min: 1, max: 65_535 }
const HOURS = { min: 1, max: 8760 }
const isText = (text: string): boolean => text.length > 0 && text.length <= 253
const isAddress = (text: string): boolean => /^(?:0x)?[0-9a-f]{40}$/i.test(text)
const isAny = (): boolean => true

/** How programs reach an agent. Save it where only its user can read it. */
export interface ControlAddress {
  readonly port: number
  readonly token: string
}

type Method = (control: AllianceControl, fields: Fields) => Promise<unknown> | undefined

const METHODS: { readonly [K in keyof AllianceControl]-?: Method } = {
  view: (control) => control.view(),
  inbox: (control) => control.inbox?.(),
  decide: (control, fields) =>
    control.decide?.({
      id: fields.text('id', isText),
      isApproved: fields.boolean('isApproved'),
      ...(fields.has('words') && { words: fields.text('words', isAny) }),
    }),
  signVote: (control, fields) =>
    control.signVote?.({ ...readCall(fields), account: fields.text('account', isAddress) }),
  countVotes: (control, fields) => control.countVotes?.(readCall(fields)),
  proposeExtensions: (control, fields) =>
    control.proposeExtensions?.({
      group: fields.number('group', { min: 1, max: GROUP_ID_MAX }),
      genesis: fields.text('genesis', isText),
      proposals: fields.texts('proposals', isText),
    }),
  invite: (control, fields) =>
    control.invite({ name: fields.text('name', isText), hours: fields.number('hours', HOURS) }),
  vote: (control, fields) =>
    control.vote({
      request: fields.text('request', (text) => isHex(text, 32)),
      isFor: fields.boolean('isFor'),
      ...(fields.has('words') && { words: fields.text('words', isAny) }),
    }),
  remove: (control, fields) => control.remove({ member: fields.text('member', isText) }),
  revoke: (control, fields) => control.revoke({ node: fields.text('node', isText) }),
  leave: (control) => control.leave(),
  move: (control, fields) =>
    control.move({
      host: fields.text('host', isText),
      ...(fields.has('port') && { port: fields.number('port', PORT) }),
      ...(fields.has('reception') && { reception: fields.number('reception', PORT) }),
    }),
  proposeGroup: (control, fields) =>
    control.proposeGroup({
      name: fields.text('name', isText),
      sealers: fields.texts('sealers', isText),
      observers: fields.texts('observers', isText),
      ...(fields.has('writers') && { writers: fields.texts('writers', isText) }),
      ...(fields.has('witnesses') && { witnesses: fields.texts('witnesses', isText) }),
      ...(fields.has('expected') && { expected: readExpected(fields) }),
      ...(fields.is('isBusiness', true) && { isBusiness: true }),
      ...(fields.is('hasHiddenTransfers', true) && { hasHiddenTransfers: true }),
      ...(fields.has('privateExtensions') && {
        privateExtensions: privateExtensionsIn(
          fields.texts('privateExtensions', (name) => privateExtensionsIn([name]).length > 0),
        ),
      }),
      ...(fields.has('ethereumChainId') && {
        ethereumChainId: fields.number('ethereumChainId', { min: 1, max: ETHEREUM_CHAIN_ID_MAX }),
      }),
    }),
  answer: (control, fields) =>
    control.answer({ groups: fields.texts('groups', isText), isYes: fields.boolean('isYes') }),
  changeRole: (control, fields) =>
    control.changeRole({
      groups: fields.texts('groups', isText),
      member: fields.text('member', isText),
      role: fields.oneOf('role', ['sealer', 'observer', 'none']),
      ...(fields.is('isWriter', true) && { isWriter: true }),
      ...(fields.is('isWitness', true) && { isWitness: true }),
    }),
  inviteAs: (control, fields) =>
    control.inviteAs?.({
      name: fields.text('name', isText),
      hours: fields.number('hours', HOURS),
      memberKind: fields.oneOf('memberKind', ['participant', 'regulator', 'witness']),
      isWitness: fields.is('isWitness', true),
    }),
  assignGroup: (control, fields) =>
    control.assignGroup?.({
      group: fields.number('group', { min: 1, max: GROUP_ID_MAX }),
      node: fields.text('node', isText),
      isOnly: fields.boolean('isOnly'),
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
      ...(fields.has('label') && { label: fields.text('label', isAny) }),
    }),
  accounts: (control) => control.accounts?.(),
  directory: (control) => control.directory?.(),
  history: (control) => control.history?.(),
  rename: (control, fields) => control.rename?.({ displayName: fields.text('displayName', isAny) }),
  withdraw: (control, fields) => control.withdraw?.({ name: fields.text('name', isText) }),
  addNode: (control, fields) =>
    control.addNode?.({
      nodeId: fields.text('nodeId', isText),
      host: fields.text('host', isText),
      port: fields.number('port', PORT),
      proof: fields.text('proof', isAny),
      isStandby: fields.is('isStandby', true),
    }),
  inviteNewKey: (control, fields) =>
    control.inviteNewKey?.({
      name: fields.text('name', isText),
      hours: fields.number('hours', HOURS),
    }),
  handOver: (control, fields) => control.handOver?.({ isToStandby: fields.boolean('isToStandby') }),
  replaceAccount: (control, fields) =>
    control.replaceAccount?.({
      account: fields.text('account', isText),
      by: fields.text('by', isText),
    }),
  ownerToAccept: (control, fields) =>
    control.ownerToAccept?.({
      account: fields.text('account', isText),
      group: fields.number('group', { min: 1, max: GROUP_ID_MAX }),
    }),
  setRetired: (control, fields) =>
    control.setRetired?.({
      account: fields.text('account', isText),
      isRetired: fields.boolean('isRetired'),
      ...(fields.has('groups') && { groups: fields.numbers('groups') }),
    }),
  holdings: (control) => control.holdings?.(),
  removeNode: (control, fields) => control.removeNode?.({ node: fields.text('node', isText) }),
}

function readCall(fields: Fields): VoteCall {
  return {
    group: fields.number('group', { min: 1, max: GROUP_ID_MAX }),
    to: fields.text('to', isAddress),
    data: fields.text('data', (text) => isHex(text)),
  }
}

function isMethod(name: string): name is keyof AllianceControl {
  return Object.hasOwn(METHODS, name)
}

/** What a {@link ControlServer} serves, and who learns its address. */
export interface ControlServerInit {
  readonly control: AllianceControl
  readonly random: RandomSource
  /** Called when the server listens. */
  readonly onListening: (address: ControlAddress) => void
  /** Runs before each method, so that the method sees the latest entries of the log. */
  readonly catchUp?: () => Promise<void>
}

/** HTTP on the loopback address. Every request needs the token, which is new after each start. */
export class ControlServer implements Startable {
  readonly #init: ControlServerInit
  readonly #token: string
  #server: HttpListener | undefined

  constructor(init: ControlServerInit) {
    this.#init = init
    this.#token = toHex(init.random.bytes(TOKEN_BYTES))
  }

  /** Throws `HTTP_LISTEN_FAILED`. */
  async start(): Promise<void> {
    this.#server = await serveHttp({ host: HOST, port: 0 }, (exchange) => this.#answer(exchange))
    this.#init.onListening({ port: this.#server.port, token: this.#token })
  }

  stop(): void {
    void this.#server?.stop()
  }

  async #answer(exchange: Exchange): Promise<void> {
    const { request } = exchange
    const { control } = this.#init
    const refuse = (status: number, message: string, code = 'ALLIANCE_REFUSED'): void =>
      sendJson(exchange, status, { error: { code, message } })
    const given = digestOf(request.headers.authorization ?? '')
    if (!timingSafeEqual(given, digestOf(`Bearer ${this.#token}`))) {
      return refuse(401, 'a token is needed', 'ALLIANCE_NO_AGENT')
    }
    const name = (request.url ?? '').slice(1)
    const text = await readBody(request, BODY_BYTES_MAX)
    if (text === undefined) return refuse(413, `a request has at most ${BODY_BYTES_MAX} bytes`)
    if (!isMethod(name) || !(name in control)) return refuse(404, 'no such method')
    try {
      const fields = new Fields(parseJsonText(text === '' ? '{}' : text))
      await this.#init.catchUp?.()
      sendJson(exchange, 200, { result: (await METHODS[name](control, fields)) ?? null })
    } catch (error) {
      refuse(400, messageOf(error), isBcosError(error) ? error.code : undefined)
    }
  }
}

/** Digests have equal lengths, which the comparison needs. */
function digestOf(text: string): Uint8Array {
  return createHash('sha256').update(text).digest()
}
