/** Matches a challenge of the SDKs for Java and TypeScript, which send the digits of a UUID. */
const DIGITS = /^[\da-f-]{32,}$/i
const UUID_BYTES = 36
/** The longest challenge of the SDK for Go, which sends the bytes of a number below 2^130. */
const NUMBER_BYTES_MAX = 17
const SHORT_LIST = 0xc0

/**
 * Whether a subscriber of a private topic may sign these bytes (protocol/amop §5). Any client of any node can send them,
 * and the protocol signs their bare hash. So they must not be a transaction, a permit or a statement of the same key.
 */
export function isChallenge(bytes: Uint8Array): boolean {
  if (bytes.length > NUMBER_BYTES_MAX)
    return bytes.length <= UUID_BYTES && DIGITS.test(String.fromCharCode(...bytes))
  // A challenge must not look like a transaction: an RLP list, which can follow the byte of its type.
  return [0, 1].every((at) => bytes[at] !== SHORT_LIST + bytes.length - at - 1)
}
