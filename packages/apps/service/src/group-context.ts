import type { ActionScope } from './chain/action.ts'
import type { Freshness } from './chain/freshness.ts'
import type { Lists } from './lists/lists.ts'
import type { OperationStore } from './operations/operation-store.ts'
import type { Operations } from './operations/operations.ts'
import type { Journal } from './store/journal.ts'

/** The parts of the service that the routes of one group use. */
export interface GroupContext extends ActionScope {
  readonly store: OperationStore
  readonly operations: Operations
  readonly lists: Lists
  readonly journal: Journal
  readonly freshness: Freshness
  /** Returns the context of another group, or `undefined` if this member is not in that group. */
  otherScope(group: string): Promise<GroupContext | undefined>
  /**
   * For a transfer between groups that this member carries as the asset's issuer: returns why the service can neither
   * deliver nor refund it.
   */
  problemOf(transfer: string): string | undefined
  /** Returns the reasons why this member, as an issuer, has stopped carrying transfers between this group and others. */
  linkStops(): Promise<readonly string[]>
}

/** The part of a group's context that exists before its operations are loaded from the journal. */
export type GroupScope = Omit<ActionScope, 'store' | 'otherScope'> &
  Pick<GroupContext, 'otherScope'>
