import { type ByteText, InvariantViolation, isBcosError } from '@bcos-ts/common/internal'
import type { VersionRules } from '@bcos-ts/protocol'
import { withSource } from '../versions/source.ts'

/** Message of all failures without their own (protocol/native-contracts §6). */
const UNSPECIFIED_FAILURE = 'PrecompiledError'

/**
 * Lets a native call fail: the status is 21, its writes are reverted, and the message is in the receipt as
 * `Error(string)`. Messages are therefore part of the chain: never change a released one.
 */
export class Refusal extends Error {
  override readonly name = 'Refusal'
  /** The message for the receipt, as byte text. */
  readonly text: ByteText
  /** Whether the storage layer has refused. Before 2.7 its messages are not in receipts. */
  readonly isOfStorage: boolean

  constructor(text: ByteText, isOfStorage = false) {
    super(text)
    this.text = text
    this.isOfStorage = isOfStorage
  }

  /** Also recognises a refusal from another copy of this package, which a module of parts may use. The receipt must be the same. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return value instanceof Error && value.name === 'Refusal' && 'isOfStorage' in value
  }
}

/** Throws a `Refusal`, by default without a specific message. That of a custom contract may be any text. */
export function refuse(text: ByteText = UNSPECIFIED_FAILURE): never {
  throw new Refusal(text)
}

// Keeps the code of `refuse` out of fingerprints. Nearly every custom contract uses it, and a bundle has it in the file of that contract.
withSource('refuse', refuse)

/** Throws a `Refusal` of the storage layer. */
export function refuseAsStorage(text: ByteText): never {
  throw new Refusal(text, true)
}

/**
 * The receipt message for an error that a contract threw. Errors that other nodes would not have are rethrown: bugs,
 * invalid declarations, disk failures and stack overflows. As receipts, they would separate this node from the chain.
 */
export function textOfFailure(error: unknown, rules: VersionRules): ByteText {
  if (error instanceof Refusal) {
    return error.isOfStorage && !rules.explainsStorageRefusals ? UNSPECIFIED_FAILURE : error.text
  }
  if (isFatal(error)) throw error
  return UNSPECIFIED_FAILURE
}

/** The exception of the contract itself, if a refusal stands for one. */
export function causeOf(error: unknown): unknown {
  return error instanceof Refusal && 'cause' in error ? causeOf(error.cause) : error
}

export function isFatal(error: unknown): boolean {
  if (error instanceof InvariantViolation) return true
  if (isBcosError(error)) return /^(?:STORAGE|PRECOMPILED)_/.test(error.code)
  return error instanceof RangeError && /call stack|memory/i.test(error.message)
}
