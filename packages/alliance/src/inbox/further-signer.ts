/**
 * How a further node signs extensions. It cannot write to the log, so it hands its note to the agent of a member.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import { RemoteLog, type RemoteLogInit } from '../agent/remote-log.ts'
import type { OwnState } from '../control/find-by-name.ts'
import { fingerprintOf } from '../invitation.ts'
import type { Content } from '../log/content.ts'
import { nextStatement } from '../log/next-statement.ts'

type Init = Pick<RemoteLogInit, 'suite' | 'keys' | 'credentials' | 'timers'> & {
  readonly agent: OwnState
  readonly clock: Clock
}

/** Signs a note with the key of the node. Tries the own first node, and then the other members. Throws the last failure. */
export async function declareThroughMember(note: Content, init: Init): Promise<void> {
  const { agent, clock, ...parts } = init
  const { state, self } = agent
  const statement = nextStatement(state, note, { ...parts, nowMs: clock.nowMs() })
  const members = [...state.members.values()]
  let failure: unknown
  for (const { place } of members.toSorted(
    (a, b) => Number(b.id === self) - Number(a.id === self),
  )) {
    const { host, reception: port, nodeId } = place
    const log = new RemoteLog({ ...parts, host, port, fingerprint: fingerprintOf(nodeId) })
    try {
      return await log.post(statement)
    } catch (error) {
      failure = error
    } finally {
      log.close()
    }
  }
  throw failure
}
