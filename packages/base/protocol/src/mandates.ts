/**
 * The signed texts of the extension `consent` (protocol/consent). A chain and the log of an alliance judge them alike.
 *
 * Invariants:
 * - A member that has a recovery key or a trustee always keeps one of them, also with a new root key.
 * - A key with a `next` one never becomes the `next` of another, so no line of keys is a circle.
 * @module
 */
import { toHex, utf8 } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { ClosedGroup } from './closed-group.ts'
import type { ReadConfig } from './ownership.ts'
import type { Address, NodeId } from './primitives.ts'

/** Key in `_sys_config_` of {@link encodeMandates}. */
export const MANDATES_KEY = 'mandates'
/** Key in `_sys_config_` of the latest list of nodes of each member, with commas between them. */
export const NODE_LISTS_KEY = 'node_lists'

/** Says who can consent to the replacement of a member. Its root key signs it. */
export interface Mandate {
  readonly alliance: string
  readonly member: Address
  /** Counts the mandates of a member through all its root keys. */
  readonly number: number
  readonly recoveryKey?: Address | undefined
  readonly trustee?: Address | undefined
  /** The root key whose place `member` takes. */
  readonly former?: Address | undefined
}

/** The mandate in force for each root key. `next` has replaced that key with consent. */
export type Mandates = ReadonlyMap<Address, Mandate & { readonly next?: Address | undefined }>

/** The nodes that may receive the documents of a member. Its root key signs it. */
export interface NodeList extends Pick<Mandate, 'alliance' | 'member' | 'number'> {
  readonly nodes: readonly NodeId[]
}

const MANDATE =
  /^mandate:([\da-f]{64}):([\da-f]{40}):([1-9]\d{0,8}):([\da-f]{40})?:([\da-f]{40})?:([\da-f]{40})?$/
const NODE_LIST = /^nodes:([\da-f]{64}):([\da-f]{40}):([1-9]\d{0,8})((?::[\da-f]{128}){1,8})$/

/** The text that is signed. */
export function encodeMandate(mandate: Mandate): string {
  const { alliance, member, number, recoveryKey, trustee, former } = mandate
  return ['mandate', alliance, member, number, recoveryKey, trustee, former].join(':')
}

/** `undefined` for another text, and for one with which a root key would consent for itself. */
export function decodeMandate(text: string): Mandate | undefined {
  const [, alliance = '', member, number, recoveryKey, trustee, former] = MANDATE.exec(text) ?? []
  if (member === undefined || [recoveryKey, trustee, former].includes(member)) return undefined
  return { alliance, member, number: Number(number), recoveryKey, trustee, former }
}

/** `MANDATE,…`, with `MANDATE>NEXT` for a key that was replaced with consent. */
export function encodeMandates(mandates: Mandates): string {
  return Array.from(mandates.values(), (one) =>
    one.next === undefined ? encodeMandate(one) : `${encodeMandate(one)}>${one.next}`,
  ).join()
}

/** Reads the row {@link MANDATES_KEY}. */
export function decodeMandates(row: string): Mandates {
  return new Map(
    row.split(',').flatMap((item) => {
      const [text = '', next] = item.split('>')
      const mandate = decodeMandate(text)
      return mandate === undefined ? [] : [[mandate.member, { ...mandate, next }] as const]
    }),
  )
}

/** The text that is signed. */
export function encodeNodeList({ alliance, member, number, nodes }: NodeList): string {
  return ['nodes', alliance, member, number, ...nodes].join(':')
}

/** `undefined` for another text. */
export function decodeNodeList(text: string): NodeList | undefined {
  const [, alliance = '', member, number, nodes = ''] = NODE_LIST.exec(text) ?? []
  if (member === undefined) return undefined
  return { alliance, member, number: Number(number), nodes: nodes.slice(1).split(':') }
}

/** The list of a member in the row {@link NODE_LISTS_KEY}. */
export function nodeListOf(row: string, member: Address): NodeList | undefined {
  return decodeNodeList(row.split(',').find((text) => text.includes(`:${member}:`)) ?? '')
}

/**
 * A vote can give a member any node. It acts for that member only if the member has listed it, or has no list. A new root
 * key inherits documents, so it needs its list first.
 */
export function isOwnNode(member: Address, nodeId: NodeId, config: ReadConfig): boolean {
  const list = nodeListOf(config(NODE_LISTS_KEY) ?? '', member)
  return list?.nodes.includes(nodeId) ?? config(MANDATES_KEY)?.includes(`>${member}`) !== true
}

/** The signed hash of a mandate or a list of nodes. */
export function consentDigest(text: string, suite: CryptoSuite): Uint8Array {
  return suite.hash(utf8(`consent of a member\n${text}`))
}

/** `undefined` for an invalid signature. */
export function signerOfText(
  text: string,
  signature: Uint8Array,
  suite: CryptoSuite,
): Address | undefined {
  if (signature.length !== suite.signatureBytes || !suite.isWellFormed(signature)) return undefined
  const key = suite.recover(signature, consentDigest(text, suite))
  return key && toHex(suite.address(key))
}

/** Whether a mandate names anybody. */
export function isPrepared(mandate: Mandate | undefined): boolean {
  return (mandate?.recoveryKey ?? mandate?.trustee) !== undefined
}

/** Whether a vote alone gets nothing of a member. Where one vote admits a voter, any majority may be a single member. */
export function needsConsent(
  mandates: Mandates,
  member: Address,
  approvals: ClosedGroup['approvals'],
): boolean {
  return approvals === 1 || isPrepared(mandates.get(member))
}

/** The last key in the line of those that have replaced a root key with consent, or that key itself. */
export function consentedKeyOf(mandates: Mandates, member: Address): Address {
  let last = member
  for (let next = mandates.get(last)?.next; next !== undefined; next = mandates.get(last)?.next)
    last = next
  return last
}

/** The key with which the trustee of a member signs at present. */
export function trusteeOf(mandates: Mandates, member: Address): Address | undefined {
  const trustee = mandates.get(member)?.trustee
  return trustee && consentedKeyOf(mandates, trustee)
}

/** Puts a mandate into force, or says why not. The caller has checked the signatures of its member and of `consenter`. */
export function withMandate(
  mandates: Mandates,
  mandate: Mandate,
  consenter?: Address,
): Mandates | string {
  const { member, former } = mandate
  const own = mandates.get(member)
  if (consenter === undefined && !isPrepared(own)) return new Map(mandates).set(member, mandate)
  const before = mandates.get(former ?? member)
  if (before === undefined || !mayConsent(mandates, before, consenter))
    return 'neither the recovery key nor the trustee of the member has signed it'
  const problem = problemOfNextMandate(mandates, mandate)
  if (problem !== undefined) return problem
  const next = new Map(mandates)
  if (former === undefined) return next.set(member, mandate)
  // Otherwise a root key could get rid of its mandate by replacing a member that it has invented.
  if (!isPrepared(own)) next.set(member, mandate)
  return next.set(former, { ...before, next: member })
}

function mayConsent(mandates: Mandates, before: Mandate, signer: Address | undefined): boolean {
  const keys = [before.recoveryKey, trusteeOf(mandates, before.member)]
  return signer !== undefined && keys.includes(signer)
}

/** Why no consent can make this mandate follow the present one. */
export function problemOfNextMandate(mandates: Mandates, mandate: Mandate): string | undefined {
  const { alliance, member, number, trustee, former } = mandate
  const before = mandates.get(former ?? member)
  if (before?.alliance !== alliance || before.number + 1 !== number)
    return 'it does not follow the present mandate of the member'
  if ((before.next ?? mandates.get(member)?.next) !== undefined)
    return 'this root key has been replaced'
  if (former !== undefined && trustee !== before.trustee) return 'a new root key keeps the trustee'
  return isPrepared(mandate) ? undefined : 'a member keeps a recovery key or a trustee'
}
