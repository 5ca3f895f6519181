import { accountTable } from '@bcos-ts/protocol/internal'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'

/**
 * The last caller and the name of its account table. A name that is built anew must be hashed anew, and most writes in a row come from one
 * contract.
 */
let last = { sender: '', table: accountTable('') }

/**
 * Fails the call when the calling contract's access list does not contain the origin, for which a contract writes tables. Callers without
 * an account table are not checked (protocol/native-contracts §8).
 */
export function checkCallerMayWrite(call: NativeFrame<unknown>): void {
  const { tables, rules, origin, sender } = call
  if (!rules.asksCallingContract) return
  if (sender !== last.sender) last = { sender, table: accountTable(sender) }
  const account = tables.open(last.table)
  if (account === undefined || account.isAuthorized(origin)) return
  refuse(`Permission denied. ${origin} can't call contract ${sender}`)
}
