/**
 * Lets the agent read the last entries of the alliance log after its node was removed from group 1. A removed node
 * answers no queries, but the block that removes it may also carry the statement that explains why, such as its
 * member's departure. The agent must still see that statement.
 * @module
 */
import { existsSync } from 'node:fs'
import { type LogEntry, RefusedError } from '@bcos-ts/alliance/internal'
import type { StatementLog } from '@bcos-ts/alliance/internal/agent'
import { removeFile, replaceFile } from '@bcos-ts/common/internal/files'

interface LastEntries {
  readonly first: number
  readonly entries: readonly LogEntry[]
}

/**
 * Wraps `log` so that, after the node's removal, reads still return the entries up to the node's last block. Only reads
 * beyond those fail.
 */
export function withLastEntries(log: Required<StatementLog>, pastFile: string): StatementLog {
  /**
   * The start of the last successful read. If none has succeeded, do not read the past: a node that was never in the
   * group has an outdated log, which its agent must not act on.
   */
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

/**
 * Reads the log from entry `first` on from a removed node. Creates `pastFile` for the duration, which makes the node
 * answer again. A C++ node ignores that file, so the result is then empty.
 */
async function readPast(log: StatementLog, first: number, pastFile: string): Promise<LastEntries> {
  const wasThere = existsSync(pastFile)
  const entries: LogEntry[] = []
  try {
    if (!wasThere) replaceFile(pastFile, '')
    for (let page; (page = await log.read(first + entries.length)).length > 0;)
      entries.push(...page)
  } catch {
    // Ignore this error. The caller throws the node's original refusal, which is more informative.
  } finally {
    if (!wasThere) removeFile(pastFile)
  }
  return { first, entries }
}
