import type { Link } from '../chain/links.ts'
import type { GroupContext } from '../group-context.ts'
import type { LostHalf } from './comparison.ts'

/** What the issuer's background task for transfers between groups needs from the service. */
export interface ClearingParts {
  contextOf(group: number): Promise<GroupContext>
  writesIn(group: number): Promise<boolean>
  /**
   * Throws while the member's access policy (users and approval rules) may be an old copy, or its node or journal may
   * be behind in this group.
   */
  assertCurrent(context: GroupContext): Promise<void>
}

export interface LinkParts extends ClearingParts {
  /** Returns the transfers over a link between groups for which the other group has lost its transaction. */
  lostHalvesOf(context: GroupContext, link: Link): Promise<readonly LostHalf[]>
}
