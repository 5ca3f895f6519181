/**
 * Runs one of two *twins*: two processes at different sites that have the same node key and the same databases. The process
 * waits until the databases are free, runs the node until it loses them, and then waits again. A standby differs from a twin:
 * it has a key and a database of its own (alliance/src/agent/seats.ts).
 *
 * Invariants:
 * - At most one twin signs, because a node stores each vote before it sends it, and only the holder of the lease of a
 *   database can store anything (storage-sql/src/lease.ts).
 * - A twin never starts on an empty database for a group that the other twin runs. It would not know the votes of that twin.
 * @module
 */
import { once } from 'node:events'
import { rmSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import {
  assert,
  every,
  isBcosError,
  messageOf,
  sleep,
  systemTimers,
  type Timers,
} from '@bcos-ts/common/internal'
import type { RunningNode, StartedNode } from '@bcos-ts/node'
import {
  inspectDatabase,
  isTakenOver,
  outageOf,
  readNodeFolder,
  sharedDatabases,
  waitForDatabases,
} from '@bcos-ts/node/internal/standby'
import { UsageError } from '@bcos-ts/shell/internal'
import { readTwinFile, waitingFileOf } from '../alliance/agent/twin-files.ts'

const TICK_MS = 1000
/**
 * A twin stops its node after this many ticks without an answer from the database. That is about how long its lease on
 * the database lasts.
 */
const SILENT_TICKS_MAX = 9

export interface TwinInit {
  readonly configFile: string
  readonly start: () => Promise<StartedNode>
  /** Called whenever the twin starts waiting, or its reason for waiting changes. */
  readonly report: (reason: string) => void
  /** @default systemTimers */
  readonly timers?: Timers | undefined
}

/**
 * Starts the twin's loop of waiting and running in the background, and returns at once. `failure` of the result
 * resolves with any error that waiting cannot solve.
 */
export function runTwin(init: TwinInit): RunningNode {
  const end = new AbortController()
  const ended = once(end.signal, 'abort').then(() => undefined)
  let node: StartedNode | undefined
  const waitAndRun = async (): Promise<void> => {
    await Promise.race([waitUntilFree(init, end.signal), ended])
    if (end.signal.aborted) return
    assert(node === undefined, 'the previous node of this twin has stopped')
    node = await init.start()
    const watch = new AbortController()
    const reason = await Promise.race([node.failure, ended, untilCutOff(init, watch.signal)])
    watch.abort()
    // Close the connections first, because peers refuse the other twin while this node is connected with the same key,
    // and groups that have lost their database take long to stop.
    if (reason !== undefined) await node.disconnect?.()
    await node.stop().finally(() => (node = undefined))
    if (reason instanceof Error) throw reason
    if (reason !== undefined) init.report(reason)
  }
  const run = async (): Promise<void> => {
    while (!end.signal.aborted) {
      await waitAndRun().catch((error: unknown) => {
        if (!isTakenOver(error) && outageOf(error) !== 'STORAGE_UNAVAILABLE') throw error
        init.report(isTakenOver(error) ? 'another process has the databases' : messageOf(error))
      })
    }
  }
  const running = run()
  return {
    failure: new Promise((resolve) => void running.catch(resolve)),
    reloadLogLevel: () => node?.reloadLogLevel?.(),
    stop: async () => {
      end.abort()
      await Promise.allSettled([running])
    },
  }
}

/**
 * Resolves when no other process holds the databases. Meanwhile it touches a file every second, which tells the agent
 * and the doctor that this twin is waiting.
 */
async function waitUntilFree(
  { configFile, report, timers = systemTimers }: TwinInit,
  signal: AbortSignal,
): Promise<void> {
  const folder = dirname(configFile)
  const file = waitingFileOf(folder)
  const databases = sharedDatabases(configFile)
  const touchFile = (): void => {
    try {
      writeFileSync(file, '')
    } catch {
      // Keep waiting even if the file cannot be written, as on a full disk. The agent and the doctor then report this
      // node as stopped.
    }
  }
  touchFile()
  const stopTouching = every(timers, TICK_MS, touchFile)
  try {
    await waitForDatabases(databases, report, signal)
  } finally {
    stopTouching()
    rmSync(file, { force: true })
  }
  const { groups } = readTwinFile(folder)
  for (const { groupId, settingsFile, inspect } of signal.aborted ? [] : databases) {
    if (groups.includes(groupId) && (await inspect()).height === undefined) {
      throw new UsageError(
        settingsFile,
        'its database is empty, so it is not that of the twin, and both would sign; name the same server and database at both sites',
      )
    }
  }
}

/**
 * Resolves when the database has stopped answering. It counts ticks instead of elapsed time, so that a busy or
 * suspended process does not mistake its own delay for an outage.
 */
async function untilCutOff(
  { configFile, timers = systemTimers }: TwinInit,
  signal: AbortSignal,
): Promise<string> {
  const { database } = readNodeFolder(configFile).registry.read(1).config.storage
  let silent = 0
  const probe = async (): Promise<void> => {
    try {
      if (database !== undefined) await inspectDatabase(database)
      silent = 0
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
  }
  for (; silent < SILENT_TICKS_MAX && !signal.aborted; silent++) {
    if (silent % 2 === 1) void probe()
    await sleep(timers, TICK_MS)
  }
  return 'the database does not answer'
}
