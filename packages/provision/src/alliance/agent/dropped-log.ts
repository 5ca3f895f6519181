/**
 * A node answers no query once the ledger has dropped it. It can get the block that drops it together with the statement that
 * tells why, such as the leaving or removal of its member. The agent must still read that statement.
 * @module
 */
import { existsSync } from 'node:fs'
import { type LogEntry, RefusedError } from '@bcos-ts/alliance'
import type { StatementLog } from '@bcos-ts/alliance/agent'
import { removeFile, replaceFile } from '@bcos-ts/common/internal/files'

interface LastEntries {
  readonly first: number
  readonly entries: readonly LogEntry[]
}

/** The same log, but after a drop it shows the entries up to the last block of the node, and refuses only then. */
export function withLastEntries(log: Required<StatementLog>, pastFile: string): StatementLog {
  /** Where the last answered read began. A node that was never in the ledger has an old log, which its agent must not see. */
  let answeredFrom: number | undefined
  let last: Promise<LastEntries> | undefined

  const read = async (from: number): Promise<readonly LogEntry[]> => {
    try {
      const entries = await log.read(from)
      answeredFrom = from
      last = undefined
      return entries
    } catch (error) {
      if (!(error instanceof RefusedError) || answeredFrom === undefined) throw error
      const { first, entries } = await (last ??= readPast(log, answeredFrom, pastFile))
      if (from < first || from >= first + entries.length) throw error
      return entries.slice(from - first)
    }
  }

  return {
    read,
    post: (statement) => log.post(statement),
    verify: () => log.verify(),
    blockAt: (timeMs) => log.blockAt(timeMs),
  }
}

/** While `pastFile` exists, the node answers. A C++ node ignores that file, and then the result has no entries. */
async function readPast(log: StatementLog, first: number, pastFile: string): Promise<LastEntries> {
  const wasThere = existsSync(pastFile)
  const entries: LogEntry[] = []
  try {
    if (!wasThere) replaceFile(pastFile, '')
    for (let page; (page = await log.read(first + entries.length)).length > 0;)
      entries.push(...page)
  } catch {
    // The caller throws the refusal of the node, which says more.
  } finally {
    if (!wasThere) removeFile(pastFile)
  }
  return { first, entries }
}
