/**
 * The process of a twin. It waits for the databases, runs the node until it loses them, and then waits again.
 * @module
 */
import { once } from 'node:events'
import { rmSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { every, isBcosError, messageOf, systemTimers } from '@bcos-ts/common'
import type { RunningNode, StartedNode } from '@bcos-ts/node'
import {
  inspectDatabase,
  isTakenOver,
  outageOf,
  readNodeFolder,
  sharedDatabases,
  waitForDatabases,
} from '@bcos-ts/node/internal/standby'
import { UsageError } from '@bcos-ts/shell'
import { readTwinFile, waitingFileOf } from '../alliance/twin-files.ts'

const TICK_MS = 1000
/** As long as a lease. */
const SILENT_TICKS_MAX = 9

export interface TwinInit {
  readonly configFile: string
  readonly start: () => Promise<StartedNode>
  /** Gets each new reason to wait. */
  readonly report: (reason: string) => void
}

/** Returns at once. A start that cannot succeed is a `failure`. */
export function runTwin(init: TwinInit): RunningNode {
  const end = new AbortController()
  const ended = once(end.signal, 'abort').then(() => undefined)
  let node: StartedNode | undefined
  const turn = async (): Promise<void> => {
    await Promise.race([wait(init, end.signal), ended])
    if (end.signal.aborted) return
    node = await init.start()
    const watch = new AbortController()
    const reason = await Promise.race([
      node.failure,
      ended,
      untilCutOff(init.configFile, watch.signal),
    ])
    watch.abort()
    // Other members refuse the twin while this node is connected, and groups stop slowly without their database.
    if (reason !== undefined) await node.disconnect?.()
    await node.stop().finally(() => (node = undefined))
    if (reason instanceof Error) throw reason
    if (reason !== undefined) init.report(reason)
  }
  const run = async (): Promise<void> => {
    while (!end.signal.aborted) {
      await turn().catch((error: unknown) => {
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

async function wait({ configFile, report }: TwinInit, signal: AbortSignal): Promise<void> {
  const folder = dirname(configFile)
  const file = waitingFileOf(folder)
  const databases = sharedDatabases(configFile)
  const show = (): void => {
    try {
      writeFileSync(file, '')
    } catch {
      // The disk is full. Agent and doctor then report this node as stopped.
    }
  }
  show()
  const stopShowing = every(systemTimers, TICK_MS, show)
  try {
    await waitForDatabases(databases, report, signal)
  } finally {
    stopShowing()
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

/** Counts ticks instead of time, so that a busy or suspended process does not give up. */
async function untilCutOff(configFile: string, signal: AbortSignal): Promise<string> {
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
    await sleep(TICK_MS)
  }
  return 'the database does not answer'
}
