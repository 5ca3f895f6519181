import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { AllianceView } from '@bcos-ts/alliance'
import { isBcosError } from '@bcos-ts/common'
import { connectAgent } from './connect-agent.ts'
import { filesOf } from './settings.ts'

const POLL_MS = 200

/**
 * Waits until the view satisfies a condition, and reports each one. It also waits for an agent whose process runs but
 * does not answer yet. Throws `ALLIANCE_NO_AGENT`.
 */
export async function followAgent(
  folder: string,
  isDone: (view: AllianceView) => boolean,
  report: (view: AllianceView) => void = () => {},
): Promise<AllianceView> {
  for (; ; await sleep(POLL_MS)) {
    let view: AllianceView
    try {
      view = await connectAgent(folder).view()
    } catch (error) {
      if (isBcosError(error, 'ALLIANCE_NO_AGENT') && (await runsAgent(folder))) continue
      throw error
    }
    report(view)
    if (isDone(view)) return view
  }
}

/** It looks twice, because a process has no command line while it changes its program. */
async function runsAgent(folder: string): Promise<boolean> {
  if (hasAgentProcess(folder)) return true
  await sleep(POLL_MS)
  return hasAgentProcess(folder)
}

function hasAgentProcess(folder: string): boolean {
  try {
    const pid = Number(readFileSync(join(dirname(filesOf(folder).settings), 'agent.pid'), 'utf8'))
    // After a restart of the machine, the id may belong to another process.
    if (existsSync('/proc/self'))
      return readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('settings.json')
    return pid > 0 && process.kill(pid, 0)
  } catch {
    return false
  }
}
