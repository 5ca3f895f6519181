import type { ActionScope } from './business/action.ts'
import type { Freshness } from './business/freshness.ts'
import type { Lists } from './lists/lists.ts'
import type { OperationStore } from './operations/operation-store.ts'
import type { Operations } from './operations/operations.ts'
import type { Journal } from './store/journal.ts'

/** What the routes of one group use. */
export interface GroupContext extends ActionScope {
  readonly store: OperationStore
  readonly operations: Operations
  readonly lists: Lists
  readonly journal: Journal
  readonly freshness: Freshness
  /** `undefined` unless this member is in that group. */
  otherScope(group: string): Promise<GroupContext | undefined>
  /** What keeps the own service from ending a transfer. */
  problemOf(transfer: string): string | undefined
  /** Why own links of this group have stopped. */
  linkStops(): Promise<readonly string[]>
}

/** The part of a context that exists before its journal is read. */
export type GroupScope = Omit<ActionScope, 'store' | 'otherScope'> &
  Pick<GroupContext, 'otherScope'>
