import { type TrusteeOffer, trusteeOffer } from '../control/trustee-choice.ts'
import { UntrustedError } from '../errors.ts'
import { keysOfSecret } from '../invitation.ts'
import { applyAll } from '../log/apply.ts'
import { idOf } from '../log/statement.ts'
import { InviterLog, type InviterLogInit } from './inviter-log.ts'
import { readAll } from './ports.ts'

/**
 * Asks the member that sent an invitation whether it is still valid, before anything is created. Throws
 * `ALLIANCE_INVITATION`, `ALLIANCE_UNREACHABLE` or `ALLIANCE_UNTRUSTED`.
 */
export async function checkInvitation(init: InviterLogInit): Promise<void> {
  const inviter = new InviterLog(init)
  try {
    // The id of the alliance is the hash of its first statement, so the rest of the log is not needed.
    const [first] = await inviter.read(0)
    const { id } = applyAll(first === undefined ? [] : [first], init.invitation.suite)
    assertAlliance(id, init)
  } finally {
    inviter.close()
  }
}

/**
 * Checks an invitation as {@link checkInvitation} does, and lists the organisations that the invited one could choose
 * as its trustee.
 */
export async function readTrusteeOffer(init: InviterLogInit, nowMs: number): Promise<TrusteeOffer> {
  const [inviter, { invitation }] = [new InviterLog(init), init]
  try {
    const state = applyAll(await readAll(inviter), invitation.suite)
    assertAlliance(state.id, init)
    return trusteeOffer(state, idOf(keysOfSecret(invitation).publicKey, invitation.suite), nowMs)
  } finally {
    inviter.close()
  }
}

/** Throws `ALLIANCE_UNTRUSTED` unless `id` is the id of the alliance that the invitation names. */
export function assertAlliance(
  id: string,
  { invitation }: Pick<InviterLogInit, 'invitation'>,
): void {
  if (id !== '' && id.startsWith(invitation.alliance)) return
  throw new UntrustedError('the invitation is for another alliance than that of the member')
}
