/**
 * Lets an additional node submit its signatures for extensions. It has no root key to write to the log, so it passes
 * its statement to a member's agent.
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

/**
 * Signs a statement with the node's key, and submits it through the organisation's first node or, failing that, through
 * another member. Throws the last error if all fail.
 */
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
