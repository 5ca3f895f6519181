/**
 * Encodes and decodes invitations: the short texts that a member sends to an organisation so that it can ask to join.
 * @module
 */
import {
  bigIntToBytes,
  bytesToBigInt,
  bytesToText,
  concatBytes,
  equalBytes,
  fromUtf8,
  type RandomSource,
  textToBytes,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { type CryptoSuite, guomiSuite, type KeyPair, sha256, standardSuite } from '@bcos-ts/crypto'
import { renderUnicodeCompact } from 'uqr'
import { InvitationError } from './errors.ts'
import { isHost, isName } from './names.ts'

declare function atob(text: string): string
declare function btoa(text: string): string

/** The content of an invitation. */
export interface Invitation {
  /** Cryptography of the chain. */
  readonly suite: CryptoSuite
  /** First 16 digits of the id of the alliance. */
  readonly alliance: string
  /** Name of the organisation that is invited. */
  readonly name: string
  /** The host at which the inviting member's agent accepts candidates, on `port`. */
  readonly host: string
  readonly port: number
  /** A short hash of the inviting member's node id, with which the candidate authenticates that member's server. */
  readonly fingerprint: string
  /** When the invitation expires, in milliseconds since 1970. */
  readonly untilMs: number
  /** 16 random bytes that authorise one request to join. */
  readonly secret: Uint8Array
}

const MINUTE_MS = 60_000
const SECRET_BYTES = 16
const FINGERPRINT_BYTES = 16
const ALLIANCE_BYTES = 8
const CHECK_BYTES = 4
/** The suites in the order of their format byte. An invitation's first byte is `FORM_STANDARD` plus the index here. */
const FORMS: readonly CryptoSuite[] = [standardSuite, guomiSuite]
const FORM_STANDARD = 4

export function newSecret(random: RandomSource): Uint8Array {
  return random.bytes(SECRET_BYTES)
}

/** A hash of a node id, as 32 hexadecimal digits. It identifies a member's server in an invitation. */
export function fingerprintOf(nodeId: string): string {
  return toHex(sha256(utf8(nodeId)).subarray(0, FINGERPRINT_BYTES))
}

/**
 * Derives a key pair from an invitation's secret. The log records only the key's address, so the secret is never
 * published.
 */
export function keysOfSecret({ suite, secret }: Pick<Invitation, 'suite' | 'secret'>): KeyPair {
  return suite.keyPair(suite.hash(concatBytes(utf8('invitation to an alliance'), secret)))
}

/** Encodes an invitation as about 100 letters, digits, hyphens and underscores. */
export function encodeInvitation(invitation: Invitation): string {
  const { suite, alliance, name, host, port, fingerprint, untilMs, secret } = invitation
  const body = concatBytes(
    Uint8Array.of(FORM_STANDARD + (suite.name === 'guomi' ? 1 : 0)),
    bigIntToBytes(BigInt(Math.floor(untilMs / MINUTE_MS)), 4),
    secret,
    hexBytes(fingerprint, FINGERPRINT_BYTES),
    hexBytes(alliance, ALLIANCE_BYTES),
    bigIntToBytes(BigInt(port), 2),
    utf8(`${host} ${name}`),
  )
  const whole = concatBytes(body, checkOf(body))
  return btoa(bytesToText(whole)).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '')
}

/**
 * Decodes an invitation, ignoring the white space, quotes and punctuation that chats and e-mails add. Throws
 * `ALLIANCE_INVITATION`.
 */
export function decodeInvitation(text: string): Invitation {
  const bytes = bytesOf(text.replaceAll(/(?![_-])[\s\p{P}\p{Cf}<>|`]/gu, ''))
  const body = bytes.subarray(0, -CHECK_BYTES)
  const suite = FORMS[(body[0] ?? 0) - FORM_STANDARD]
  if (!equalBytes(checkOf(body), bytes.subarray(-CHECK_BYTES))) {
    throw new InvitationError('it is incomplete or was altered; copy the whole text again')
  }
  if (suite === undefined) throw new InvitationError('it was made by a newer release of bcos-ts')
  let at = 1
  const take = (length: number): Uint8Array => body.slice(at, (at += length))
  const untilMs = Number(bytesToBigInt(take(4))) * MINUTE_MS
  const secret = take(SECRET_BYTES)
  const fingerprint = toHex(take(FINGERPRINT_BYTES))
  const alliance = toHex(take(ALLIANCE_BYTES))
  const port = Number(bytesToBigInt(take(2)))
  const [host = '', name = ''] = fromUtf8(take(body.length)).split(' ')
  if (!isHost(host) || !isName(name) || port === 0) {
    throw new InvitationError('it contains no valid address and name')
  }
  return { suite, alliance, name, host, port, fingerprint, untilMs, secret }
}

/** Renders a text as a QR code for a terminal with a dark background. */
export function qrCodeOf(text: string): string {
  return renderUnicodeCompact(text)
}

function bytesOf(text: string): Uint8Array {
  if (!/^[A-Za-z0-9_-]{40,600}$/.test(text)) {
    throw new InvitationError('this is not an invitation; copy the whole text')
  }
  // Drop a single leftover character: it encodes no whole byte, and `atob` would throw.
  const whole = text.length % 4 === 1 ? text.slice(0, -1) : text
  return textToBytes(atob(whole.replaceAll('-', '+').replaceAll('_', '/')))
}

function hexBytes(digits: string, length: number): Uint8Array {
  return bigIntToBytes(BigInt(`0x${digits.slice(0, 2 * length)}`), length)
}

function checkOf(body: Uint8Array): Uint8Array {
  return sha256(body).subarray(0, CHECK_BYTES)
}
