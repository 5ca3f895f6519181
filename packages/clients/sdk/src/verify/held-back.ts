/**
 * Remembers why a verifying client reports no receipt for a transaction that its node has in a block, so that a wait can
 * end with that reason.
 * @module
 */
import { bareHex, LruMap } from '@bcos-ts/common/internal'
import type { Transport } from '../transport.ts'

const TRANSACTIONS_MAX = 1000

const reasons = new WeakMap<Transport, LruMap<string, Error>>()

/** Notes the result of the latest request for a transaction. Without a reason, the transaction is not held back. */
export function noteHeldBack(transport: Transport, hash: string, reason?: Error): void {
  const known = reasons.get(transport) ?? new LruMap<string, Error>(TRANSACTIONS_MAX)
  reasons.set(transport, known)
  if (reason === undefined) known.delete(bareHex(hash))
  else known.set(bareHex(hash), reason)
}

/** The error `LIGHT_NOT_FINAL`, if the latest request has found the transaction in a block that is not final. */
export function whyHeldBack(transport: Transport, hash: string): Error | undefined {
  return reasons.get(transport)?.get(bareHex(hash))
}
