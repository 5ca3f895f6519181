/**
 * The table of an agent's control methods. The control server, its clients and the web console's permissions are all
 * derived from it.
 * @module
 */
import { isHex } from '@bcos-ts/common/internal'
import { GROUP_ID_MAX } from '@bcos-ts/protocol/internal'
import { ETHEREUM_CHAIN_ID_MAX } from '@bcos-ts/protocol/internal/ethereum'
import { privateExtensionsIn } from '@bcos-ts/protocol/internal/groups'
import type { Fields } from '../log/fields.ts'
import { readExpected, readGuardsVersion, readSignedText } from '../log/statement.ts'
import type { AllianceControl } from './control.ts'

type MethodName = keyof AllianceControl
type InputOf<TName extends MethodName> = Parameters<AllianceControl[TName]>[0]

/** A call that the web console passes to the agent. */
export interface WebCall {
  /**
   * The lowest console role that may make the call. Every user may do what a viewer may, and an administrator may do
   * everything.
   */
  readonly role: 'viewer' | 'developer' | 'operator' | 'administrator'
  readonly run: (control: AllianceControl, fields: Fields) => Promise<unknown>
}

interface Method<TInput> {
  /** Parses and validates the request body. The method receives only the fields that this returns. */
  readonly input: (fields: Fields) => TInput
  /**
   * The console role that the method needs. `none` restricts it to the command line, as for all changes that end a
   * membership or move the node.
   */
  readonly webRole: WebCall['role'] | 'none'
  /** Used instead of `input` for calls from the web console, if its users may set fewer fields. */
  readonly webInput?: (fields: Fields) => TInput
}

const GROUP = { min: 1, max: GROUP_ID_MAX }
const PORT = { min: 1, max: 65_535 }
const HOURS = { min: 1, max: 8760 }
const isText = (text: string): boolean => text.length > 0 && text.length <= 253
const isAddress = (text: string): boolean => /^(?:0x)?[0-9a-f]{40}$/i.test(text)
const isAny = (): boolean => true
const noInput = (): undefined => undefined

const METHODS: { readonly [TName in MethodName]: Method<InputOf<TName>> } = {
  view: { input: noInput, webRole: 'viewer' },
  inbox: { input: noInput, webRole: 'viewer' },
  decide: {
    input: (fields) => ({
      id: fields.text('id', isText),
      isApproved: fields.boolean('isApproved'),
      ...(fields.has('words') && { words: fields.text('words', isAny) }),
    }),
    webRole: 'operator',
  },
  signVote: {
    input: (fields) => ({ ...readCall(fields), account: fields.text('account', isAddress) }),
    webRole: 'administrator',
  },
  countVotes: { input: readCall, webRole: 'none' },
  proposeExtensions: {
    input: (fields) => ({
      group: fields.number('group', GROUP),
      genesis: fields.text('genesis', isText),
      proposals: fields.texts('proposals', isText),
    }),
    webRole: 'none',
  },
  invite: { input: readInvitation, webRole: 'administrator' },
  vote: {
    input: (fields) => ({
      request: fields.text('request', isText),
      isFor: fields.boolean('isFor'),
      ...(fields.has('words') && { words: fields.text('words', isAny) }),
    }),
    webRole: 'administrator',
  },
  remove: { input: (fields) => ({ member: fields.text('member', isText) }), webRole: 'none' },
  revoke: { input: (fields) => ({ node: fields.text('node', isText) }), webRole: 'administrator' },
  leave: { input: noInput, webRole: 'none' },
  move: {
    input: (fields) => ({
      host: fields.text('host', isText),
      ...(fields.has('port') && { port: fields.number('port', PORT) }),
      ...(fields.has('reception') && { reception: fields.number('reception', PORT) }),
    }),
    webRole: 'none',
  },
  proposeGroup: {
    input: (fields) => ({
      ...readGroup(fields),
      ...(fields.has('expected') && { expected: readExpected(fields) }),
    }),
    webRole: 'administrator',
    webInput: readGroup,
  },
  answer: {
    input: (fields) => ({ groups: fields.texts('groups', isText), isYes: fields.boolean('isYes') }),
    webRole: 'administrator',
  },
  changeRole: {
    input: (fields) => ({
      groups: fields.texts('groups', isText),
      member: fields.text('member', isText),
      role: fields.oneOf('role', ['sealer', 'observer', 'none']),
      ...(fields.flag('isWriter') && { isWriter: true }),
      ...(fields.flag('isWitness') && { isWitness: true }),
    }),
    webRole: 'administrator',
  },
  inviteAs: {
    input: (fields) => ({
      ...readInvitation(fields),
      memberKind: fields.oneOf('memberKind', ['participant', 'regulator', 'witness']),
      isWitness: fields.flag('isWitness'),
    }),
    webRole: 'administrator',
  },
  assignGroup: {
    input: (fields) => ({
      group: fields.number('group', GROUP),
      node: fields.text('node', isText),
      isOnly: fields.boolean('isOnly'),
    }),
    webRole: 'none',
  },
  inviteObserver: { input: readInvitation, webRole: 'administrator' },
  closeGroup: {
    input: (fields) => ({
      group: fields.number('group', GROUP),
      protection: fields.oneOf('protection', ['closed', 'committee']),
    }),
    webRole: 'none',
  },
  register: {
    input: (fields) => ({
      accounts: fields.texts('accounts', isText),
      ...(fields.has('groups') && { groups: fields.numbers('groups') }),
      right: fields.oneOf('right', ['write', 'vote', 'none']),
      isNewOnly: fields.flag('isNewOnly'),
      ...(fields.has('label') && { label: fields.text('label', isAny) }),
    }),
    webRole: 'none',
  },
  accounts: { input: noInput, webRole: 'none' },
  directory: { input: noInput, webRole: 'none' },
  history: { input: noInput, webRole: 'viewer' },
  rename: {
    input: (fields) => ({ displayName: fields.text('displayName', isAny) }),
    webRole: 'administrator',
  },
  withdraw: {
    input: (fields) => ({ name: fields.text('name', isText) }),
    webRole: 'administrator',
  },
  addNode: {
    input: (fields) => ({
      nodeId: fields.text('nodeId', isText),
      host: fields.text('host', isText),
      port: fields.number('port', PORT),
      proof: fields.text('proof', isAny),
      isStandby: fields.flag('isStandby'),
    }),
    webRole: 'none',
  },
  inviteNewKey: { input: readInvitation, webRole: 'none' },
  proposeMandate: {
    input: (fields) => ({
      ...(fields.has('trustee') && { trustee: fields.text('trustee', isAny) }),
      ...(fields.flag('keepsRecoveryKey') && { keepsRecoveryKey: true }),
    }),
    webRole: 'none',
  },
  consent: { input: readSignedText, webRole: 'none' },
  handOver: {
    input: (fields) => ({ isToStandby: fields.boolean('isToStandby') }),
    webRole: 'none',
  },
  replaceAccount: {
    input: (fields) => ({
      account: fields.text('account', isText),
      by: fields.text('by', isText),
    }),
    webRole: 'none',
  },
  ownerToAccept: { input: readAccountInGroup, webRole: 'none' },
  setRetired: {
    input: (fields) => ({
      account: fields.text('account', isText),
      isRetired: fields.boolean('isRetired'),
      ...(fields.has('groups') && { groups: fields.numbers('groups') }),
    }),
    webRole: 'none',
  },
  holdings: { input: noInput, webRole: 'viewer' },
  guardsInLog: { input: noInput, webRole: 'none' },
  noteGuards: { input: readGuardsVersion, webRole: 'none' },
  removeNode: { input: (fields) => ({ node: fields.text('node', isText) }), webRole: 'none' },
}

function readInvitation(fields: Fields): InputOf<'invite'> {
  return { name: fields.text('name', isText), hours: fields.number('hours', HOURS) }
}

/** Parses a request body with an account and a group number. Throws `ALLIANCE_STATEMENT`. */
export function readAccountInGroup(fields: Fields): InputOf<'ownerToAccept'> {
  return { account: fields.text('account', isText), group: fields.number('group', GROUP) }
}

function readCall(fields: Fields): InputOf<'countVotes'> {
  return {
    group: fields.number('group', GROUP),
    to: fields.text('to', isAddress),
    data: fields.text('data', (text) => isHex(text)),
  }
}

function readGroup(fields: Fields): InputOf<'proposeGroup'> {
  return {
    name: fields.text('name', isText),
    sealers: fields.texts('sealers', isText),
    observers: fields.texts('observers', isText),
    ...(fields.has('writers') && { writers: fields.texts('writers', isText) }),
    ...(fields.has('witnesses') && { witnesses: fields.texts('witnesses', isText) }),
    ...(fields.flag('isBusiness') && { isBusiness: true }),
    ...(fields.flag('hasHiddenTransfers') && { hasHiddenTransfers: true }),
    ...(fields.has('privateExtensions') && {
      privateExtensions: privateExtensionsIn(
        fields.texts('privateExtensions', (name) => privateExtensionsIn([name]).length > 0),
      ),
    }),
    ...(fields.has('ethereumChainId') && {
      ethereumChainId: fields.number('ethereumChainId', { min: 1, max: ETHEREUM_CHAIN_ID_MAX }),
    }),
  }
}

export function isMethod(name: string): name is MethodName {
  return Object.hasOwn(METHODS, name)
}

/** Checks the input of a method, and calls it. Throws `ALLIANCE_STATEMENT`. */
export function callMethod(
  control: AllianceControl,
  name: MethodName,
  fields: Fields,
): Promise<unknown> {
  return Reflect.apply(control[name], control, [METHODS[name].input(fields)])
}

/** Looks up a method for the web console. Returns `undefined` if it does not exist or is not available there. */
export function webCallOf(name: string): WebCall | undefined {
  if (!isMethod(name)) return undefined
  const { webRole: role, input, webInput = input } = METHODS[name]
  if (role === 'none') return undefined
  return {
    role,
    run: (control, fields) => Reflect.apply(control[name], control, [webInput(fields)]),
  }
}

/** Builds a control object whose methods all delegate to `call`, with their name and input. */
export function controlOf(
  call: (name: MethodName, input: unknown) => Promise<unknown>,
): AllianceControl {
  const names = Object.keys(METHODS).filter(isMethod)
  const methods = names.map((name) => [name, (input: unknown) => call(name, input)])
  return Object.fromEntries(methods)
}
