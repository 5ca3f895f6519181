import { messageOf } from '@bcos-ts/common/internal'
import type { GroupSubmission } from './ports/group-entrance.ts'
import type { GroupEntrance, GroupService, ImportResult } from './ports/index.ts'

/** The entrance of a group on this thread. `answer` runs its methods. */
export function localEntrance(group: GroupService, answer: GroupEntrance['answer']): GroupEntrance {
  const { pool } = group
  const submit = ({ transaction, onOutcome }: GroupSubmission): ImportResult | Error => {
    try {
      return pool.submit(transaction, onOutcome)
    } catch (error) {
      return error instanceof Error ? error : new Error(messageOf(error))
    }
  }
  const submitAll = (all: readonly GroupSubmission[]): (ImportResult | Error)[] => {
    pool.prefetch(all.map(({ transaction }) => transaction))
    return all.map(submit)
  }
  return {
    submit: async (all) => submitAll(all),
    answer,
    status: async () => ({
      height: group.chain.height(),
      pendingCount: pool.size(),
      role: group.role(),
    }),
    whenHeld: async (hash, timeoutMs) => group.sync.whenHeld(hash, timeoutMs),
    onCommit: (listener) => group.chain.onCommit(listener),
  }
}
