/**
 * The invitation that a member sends to a partner: one line of text that tells the partner how to read the member's
 * group, and where its end of the channel is.
 * Commands and stored files call it a "line".
 * @module
 */
import { Buffer } from 'node:buffer'
import { recordOf, toHex, utf8 } from '@bcos-ts/common/internal'
import { sha256 } from '@bcos-ts/crypto'
import { UsageError } from '@bcos-ts/shell/internal'

const START = 'bcos-link-1-'
const INVITATION_MAX = 32_768
const FORMS = {
  url: /^https?:\/\/[!-~]+$/,
  token: /^\w[\w-]*$/,
  account: /^[0-9a-f]{40}$/,
  deployment: /^0x[0-9a-f]{64}$/,
} as const

/** The decoded content of an invitation. */
export interface PartnerInvitation {
  /** The JSON-RPC address of the sender's node. `token` is a read-only access token for it. */
  readonly url: string
  readonly token: string
  /** The certificate authority of the node, as PEM. */
  readonly ca?: string | undefined
  readonly group: number
  /** The account of the invitation's sender that deploys and administers its end of the channel, and holds the tokens. */
  readonly account: string
  /** The hash of the transaction that has deployed the messenger contract of the invitation's sender. */
  readonly deployment: string
}

/** Encodes an invitation as its line of text. */
export function encodeInvitation({
  url,
  token,
  ca,
  group,
  account,
  deployment,
}: PartnerInvitation): string {
  const text = JSON.stringify({ url, token, ca, group, account, deployment })
  return START + Buffer.from(text).toString('base64url')
}

/** Parses an invitation. Throws `CLI_USAGE` without quoting the text, because it contains an access token. */
export function decodeInvitation(text: string): PartnerInvitation {
  const fields = fieldsOf(text.replaceAll(/\s/g, ''))
  if (isInvitation(fields)) return fields
  throw new UsageError(
    'the line of the partner',
    `paste all of it, as one line; it begins with ${START}`,
  )
}

function fieldsOf(text: string): unknown {
  if (!text.startsWith(START) || text.length > INVITATION_MAX) return undefined
  try {
    return JSON.parse(Buffer.from(text.slice(START.length), 'base64url').toString())
  } catch {
    // Malformed JSON is an invalid invitation. The caller throws an error that describes the expected form.
    return undefined
  }
}

function isInvitation(value: unknown): value is PartnerInvitation {
  const fields = recordOf(value)
  const hasTexts = Object.entries(FORMS).every(([name, form]) => {
    const field = fields[name]
    return typeof field === 'string' && form.test(field)
  })
  return (
    hasTexts && Number.isSafeInteger(fields['group']) && typeof (fields['ca'] ?? '') === 'string'
  )
}

/**
 * Hashes all fields of an invitation. The verification phrase that the partners compare by phone is derived from this
 * digest.
 */
export function digestOf(invitation: PartnerInvitation): string {
  return toHex(sha256(utf8(encodeInvitation(invitation))))
}

/**
 * Validates the URL at which a partner reaches a node, and returns it normalised. Throws `CLI_USAGE` unless it uses TLS
 * or is local. Without TLS, anybody on the network path could read the access token, and choose the block that the
 * light client trusts.
 */
export function reachableUrl(text: string, place: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined
  const isLocal =
    url?.protocol === 'http:' && ['127.0.0.1', 'localhost', '[::1]'].includes(url.hostname)
  if (url === undefined || !(isLocal || url.protocol === 'https:') || /[?#@]/.test(text))
    throw new UsageError(
      place,
      'write an address with TLS and without a token, such as https://node.example:8545',
    )
  return url.href.replace(/\/$/, '')
}
