/**
 * Signs and parses statements. A statement is a signature followed by JSON, and the signature covers those exact JSON
 * bytes.
 * @module
 */
import {
  concatBytes,
  fromUtf8Document,
  isBcosError,
  parseJsonText,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import { GROUP_ID_MAX } from '@bcos-ts/protocol/internal'
import { DOCUMENT_DAYS_MAX, VIEWING_KEY } from '@bcos-ts/protocol/internal/groups'
import { isDisplayName } from '../display-names.ts'
import { InvalidStatementError } from '../errors.ts'
import { isHost, isName, isTitle } from '../names.ts'
import type {
  Approvals,
  Content,
  Expected,
  GuardsVersion,
  Organisation,
  Place,
  MemberStanding,
  SignedText,
} from './content.ts'
import { Fields } from './fields.ts'
import { readGroupExtensions } from './group-extensions.ts'

/** An entry of the log. */
export interface LogEntry {
  /** The time of the entry's block, in milliseconds since 1970. */
  readonly timeMs: number
  readonly bytes: Uint8Array
}

/** A statement with a valid signature. */
export interface Statement {
  /** The hash of the signed statement, as 64 hexadecimal digits. */
  readonly id: string
  /** Address of the key that signed it, 40 digits: the id of the organisation. */
  readonly by: string
  readonly publicKey: Uint8Array
  /** Id of the alliance; empty in its first statement. */
  readonly alliance: string
  /**
   * A number that must increase with each statement of an organisation, which prevents replays. It is usually the time.
   */
  readonly at: number
  readonly content: Content
}

const BYTES_MAX = 65_536
const DEPTH_MAX = 8
const DIGITS_64 = /^[0-9a-f]{64}$/
const ID = /^[0-9a-f]{40}$/
const POLICY_TAG = /^[0-9a-f]{32}$/
const NODE_ID = /^[0-9a-f]{128}$/
const TIME = { min: 0, max: Number.MAX_SAFE_INTEGER }
const PORT = { min: 1, max: 65_535 }
const MEMBERS = { min: 1, max: 1000 }
const MEMBER_KINDS = ['participant', 'regulator', 'witness'] as const

const isId = (text: string): boolean => ID.test(text)
const isSignature = (text: string): boolean => /^(?:[0-9a-f]{2}){1,256}$/.test(text)
const isShown = (text: string): boolean => text === '' || isDisplayName(text)

/** The id of an organisation: the address of its key. */
export function idOf(publicKey: Uint8Array, suite: CryptoSuite): string {
  return toHex(suite.address(publicKey))
}

/** Signs a statement, and returns its bytes for the log: the signature, followed by the JSON. */
export function signStatement(
  { alliance, at, content }: Pick<Statement, 'alliance' | 'at' | 'content'>,
  keys: KeyPair,
  suite: CryptoSuite,
): Uint8Array {
  const body = utf8(JSON.stringify({ alliance, at, ...content }))
  return concatBytes(suite.sign(digestOf(body, suite), keys), body)
}

/** The hash that identifies a statement, as `Statement.id`. */
export function statementId(bytes: Uint8Array, suite: CryptoSuite): string {
  return toHex(suite.hash(bytes))
}

/** The digest that a candidate signs with its invitation's key, to prove that it knows the invitation's secret. */
export function proofDigest(alliance: string, candidate: string, suite: CryptoSuite): Uint8Array {
  return suite.hash(utf8(`candidate ${candidate} of alliance ${alliance}`))
}

/** The digest that an additional node signs to agree that it belongs to the organisation with the id `member`. */
export function nodeDigest(member: string, suite: CryptoSuite): Uint8Array {
  return suite.hash(utf8(`further node of the organisation ${member}`))
}

/** Verifies the signature of a statement, and parses it. Throws `ALLIANCE_STATEMENT`. */
export function readStatement(bytes: Uint8Array, suite: CryptoSuite): Statement {
  const { fields, ...signed } = readSigned(bytes, suite)
  return { ...signed, content: readContent(fields) }
}

/** The author and the alliance of a correctly signed statement whose kind this release does not know. */
export function readUnknownStatement(
  bytes: Uint8Array,
  suite: CryptoSuite,
): Pick<Statement, 'by' | 'alliance'> | undefined {
  try {
    const { fields, ...signed } = readSigned(bytes, suite)
    return isKind(fields.text('kind', /./)) ? undefined : signed
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}

function readSigned(
  bytes: Uint8Array,
  suite: CryptoSuite,
): Omit<Statement, 'content'> & { readonly fields: Fields } {
  if (bytes.length > BYTES_MAX) throw new InvalidStatementError(`it has ${bytes.length} bytes`)
  const signature = bytes.slice(0, suite.signatureBytes)
  const body = bytes.slice(suite.signatureBytes)
  const isFormed = signature.length === suite.signatureBytes && suite.isWellFormed(signature)
  const publicKey = isFormed ? suite.recover(signature, digestOf(body, suite)) : undefined
  if (publicKey === undefined) throw new InvalidStatementError('its signature is invalid')
  const fields = new Fields(jsonOf(body))
  return {
    id: statementId(bytes, suite),
    by: idOf(publicKey, suite),
    publicKey,
    alliance: fields.text('alliance', /^(?:[0-9a-f]{64})?$/),
    at: fields.number('at', TIME),
    fields,
  }
}

function digestOf(body: Uint8Array, suite: CryptoSuite): Uint8Array {
  return suite.hash(concatBytes(utf8('statement of an alliance\n'), body))
}

function jsonOf(body: Uint8Array): unknown {
  try {
    return parseJsonText(fromUtf8Document(body), { depthMax: DEPTH_MAX })
  } catch (error) {
    if (!isBcosError(error)) throw error
    throw new InvalidStatementError(error.message)
  }
}

const READERS: { readonly [K in Content['kind']]: (fields: Fields) => Content } = {
  found: (fields) => ({
    kind: 'found',
    title: fields.text('title', isTitle),
    approvals: readApprovals(fields),
    genesis: fields.text('genesis', DIGITS_64),
    log: fields.text('log', ID),
    ...(fields.is('protection', 'closed') && { protection: 'closed' }),
    ...(fields.is('protection', 'committee') && { protection: 'committee' }),
    organisation: readOrganisation(fields.inner('organisation')),
  }),
  invite: (fields) => {
    const [replaces] = fields.textsIfValid('replaces', isId)
    return {
      kind: 'invite',
      invitation: fields.text('invitation', ID),
      name: fields.text('name', isName),
      untilMs: fields.number('untilMs', TIME),
      ...(fields.is('isObserver', true) && { isObserver: true, ...readStanding(fields) }),
      ...(replaces !== undefined && { replaces }),
    }
  },
  ask: (fields) => {
    const revision = fields.countIfValid('revision', TIME.max)
    const [viewingKey] = fields.textsIfValid('viewingKey', (text) => VIEWING_KEY.test(text))
    const [mandate] = fields.innersIfValid('mandate').flatMap(signedTextIfValid)
    return {
      kind: 'ask',
      invitation: fields.text('invitation', ID),
      proof: fields.text('proof', /^(?:[0-9a-f]{2}){1,256}$/),
      organisation: readOrganisation(fields.inner('organisation')),
      ...(revision !== undefined && { revision }),
      ...(viewingKey && { viewingKey }),
      ...(mandate && { mandate }),
    }
  },
  vote: (fields) => ({
    kind: 'vote',
    request: fields.text('request', DIGITS_64),
    isFor: fields.boolean('isFor'),
  }),
  move: (fields) => ({ kind: 'move', place: readPlace(fields.inner('place')) }),
  remove: (fields) => ({ kind: 'remove', member: fields.text('member', ID) }),
  revoke: (fields) => ({ kind: 'revoke', nodeId: fields.text('nodeId', NODE_ID) }),
  leave: () => ({ kind: 'leave' }),
  group: (fields) => {
    const writers = fields.textsIfValid('writers', isId)
    const witnesses = fields.textsIfValid('witnesses', isId)
    const expected = readExpected(fields)
    const documentDays = fields.countIfValid('documentDays', DOCUMENT_DAYS_MAX)
    return {
      kind: 'group',
      name: fields.text('name', isName),
      sealers: fields.texts('sealers', isId),
      observers: fields.texts('observers', isId),
      ...readGroupExtensions(fields),
      ...(writers.length > 0 && { writers }),
      ...(witnesses.length > 0 && { witnesses }),
      ...(expected.length > 0 && { expected }),
      ...(documentDays && { documentDays }),
    }
  },
  answer: (fields) => {
    const proposalCount = fields.countIfValid('proposalCount', TIME.max)
    return {
      kind: 'answer',
      groups: fields.texts('groups', isName),
      isYes: fields.boolean('isYes'),
      ...(proposalCount && { proposalCount }),
    }
  },
  role: (fields) => ({
    kind: 'role',
    groups: fields.texts('groups', isName),
    member: fields.text('member', ID),
    role: fields.oneOf('role', ['sealer', 'observer', 'none']),
    ...(fields.is('isWriter', true) && { isWriter: true }),
    ...(fields.is('isWitness', true) && { isWitness: true }),
  }),
  witness: (fields) => ({
    kind: 'witness',
    member: fields.text('member', ID),
    isWitness: fields.boolean('isWitness'),
  }),
  close: (fields) => ({
    kind: 'close',
    group: fields.number('group', { min: 1, max: GROUP_ID_MAX }),
    protection: fields.oneOf('protection', ['closed', 'committee']),
    signature: fields.text('signature', /^(?:[0-9a-f]{2}){0,256}$/),
  }),
  revision: (fields) => {
    const [guards] = fields.innersIfValid('guards').flatMap(policyVersionIfValid)
    const [trustee] = fields.textsIfValid('trustee', (text) => ID.test(text))
    const revision = fields.number('revision', TIME)
    return { kind: 'revision', revision, ...(guards && { guards }), ...(trustee && { trustee }) }
  },
  name: (fields) => ({ kind: 'name', displayName: fields.text('displayName', isShown) }),
  withdraw: (fields) => ({ kind: 'withdraw', invitation: fields.text('invitation', ID) }),
  accounts: (fields) => ({
    kind: 'accounts',
    accounts: fields.texts('accounts', isId),
    groups: fields.numbers('groups'),
    ...(fields.has('label') && { label: fields.text('label', isShown) }),
  }),
  addNode: (fields) => ({
    kind: 'addNode',
    nodeId: fields.text('nodeId', NODE_ID),
    host: fields.text('host', isHost),
    port: fields.number('port', PORT),
    proof: fields.text('proof', /^(?:[0-9a-f]{2}){1,256}$/),
    ...(fields.is('isStandby', true) && { isStandby: true }),
  }),
  handOver: (fields) => ({ kind: 'handOver', isToStandby: fields.boolean('isToStandby') }),
  keyCopy: (fields) => ({
    kind: 'keyCopy',
    nodeId: fields.text('nodeId', NODE_ID),
    copy: fields.text('copy', /^(?:[0-9a-f]{2}){1,512}$/),
  }),
  viewingKey: (fields) => ({
    kind: 'viewingKey',
    viewingKey: fields.text('viewingKey', VIEWING_KEY),
  }),
  assign: (fields) => ({
    kind: 'assign',
    group: fields.number('group', { min: 1, max: GROUP_ID_MAX }),
    node: fields.text('node', /^(?:first|[0-9a-f]{128})$/),
    isOnly: fields.boolean('isOnly'),
  }),
  extensions: (fields) => ({
    kind: 'extensions',
    group: fields.number('group', { min: 1, max: GROUP_ID_MAX }),
    genesis: fields.text('genesis', DIGITS_64),
    proposals: fields.texts('proposals', (text) => text.length <= 256),
    signatures: fields.texts('signatures', isSignature),
  }),
  extensionsSigned: (fields) => ({
    kind: 'extensionsSigned',
    proposal: fields.text('proposal', DIGITS_64),
    signatures: fields.texts('signatures', isSignature),
  }),
  mandate: (fields) => ({ kind: 'mandate', ...readSignedText(fields) }),
  consent: (fields) => ({ kind: 'consent', ...readSignedText(fields) }),
  nodes: (fields) => ({ kind: 'nodes', ...readSignedText(fields) }),
  mandateVote: (fields) => ({ kind: 'mandateVote', text: fields.text('text', /./) }),
  dismiss: (fields) => ({ kind: 'dismiss', text: fields.text('text', /./) }),
  removeNode: (fields) => ({ kind: 'removeNode', nodeId: fields.text('nodeId', NODE_ID) }),
}

/** Reads the fields `text` and `signature`. Throws `ALLIANCE_STATEMENT`. */
export function readSignedText(fields: Fields): SignedText {
  return { text: fields.text('text', /./), signature: fields.text('signature', isSignature) }
}

/**
 * Reads a signed text, or nothing if it is invalid. It must not throw, because lower revisions ignore the field and
 * accept the statement.
 */
function signedTextIfValid(fields: Fields): readonly SignedText[] {
  const [text] = fields.textsIfValid('text', () => true)
  const [signature] = fields.textsIfValid('signature', isSignature)
  return text === undefined || signature === undefined ? [] : [{ text, signature }]
}

/**
 * Reads a version of an access policy, or nothing if it is invalid. It must not throw, because lower revisions ignore
 * the field and accept the statement.
 */
function policyVersionIfValid(fields: Fields): readonly GuardsVersion[] {
  const number = fields.countIfValid('number', TIME.max)
  const [tag] = fields.textsIfValid('tag', (text) => POLICY_TAG.test(text))
  return number === undefined || tag === undefined ? [] : [{ number, tag }]
}

/** Reads a version of an access policy from a request. Throws `ALLIANCE_STATEMENT`. */
export function readGuardsVersion(fields: Fields): GuardsVersion {
  const number = fields.number('number', { min: 1, max: TIME.max })
  return { number, tag: fields.text('tag', POLICY_TAG) }
}

function isKind(text: string): text is Content['kind'] {
  return Object.hasOwn(READERS, text)
}

function readContent(fields: Fields): Content {
  const kind = fields.text('kind', /./)
  if (!isKind(kind)) throw new InvalidStatementError(`"${kind}" is unknown to this release`)
  return READERS[kind](fields)
}

/**
 * Reads a member's kind and witness flag. It must not throw, because lower revisions ignore these fields and accept
 * the statement.
 */
function readStanding(fields: Fields): MemberStanding {
  const memberKind = MEMBER_KINDS.find((kind) => fields.is('memberKind', kind))
  if (memberKind === undefined) return {}
  const isWitness = memberKind === 'witness' || fields.is('isWitness', true)
  return { memberKind, ...(isWitness && { isWitness }) }
}

/**
 * Reads the organisations that a group expects. Invalid entries are dropped, because lower revisions ignore the field
 * and accept the statement.
 */
export function readExpected(fields: Fields): readonly Expected[] {
  return fields.innersIfValid('expected').flatMap((one) => {
    const [name] = one.textsIfValid('name', isName)
    return name === undefined ? [] : [{ name, ...readStanding(one) }]
  })
}

function readApprovals(fields: Fields): Approvals {
  if (fields.isText('approvals')) {
    return fields.text('approvals', /^(?:majority|all)$/) === 'all' ? 'all' : 'majority'
  }
  return fields.number('approvals', MEMBERS)
}

function readOrganisation(fields: Fields): Organisation {
  return {
    name: fields.text('name', isName),
    authority: fields.text('authority', /^(?:[0-9a-f]{2}){1,4096}$/),
    place: readPlace(fields.inner('place')),
  }
}

function readPlace(fields: Fields): Place {
  return {
    nodeId: fields.text('nodeId', NODE_ID),
    host: fields.text('host', isHost),
    port: fields.number('port', PORT),
    reception: fields.number('reception', PORT),
  }
}
