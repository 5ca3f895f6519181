import type { AllianceView } from '@bcos-ts/alliance/internal'
import { isBcosError, sleep, systemTimers, type Timers, until } from '@bcos-ts/common/internal'
import { hasAgentProcess } from './agent-status.ts'
import { connectAgent } from './connect-agent.ts'

const POLL_MS = 200

/**
 * Polls the agent until its view of the alliance satisfies `isDone`, and passes each view to `report`. Also waits for
 * an agent whose process is running but not answering yet. Throws `ALLIANCE_NO_AGENT`.
 */
export function followAgent(
  folder: string,
  isDone: (view: AllianceView) => boolean,
  report: (view: AllianceView) => void = () => {},
  timers: Timers = systemTimers,
): Promise<AllianceView> {
  return until({ timers, periodMs: POLL_MS }, async () => {
    let view: AllianceView
    try {
      view = await connectAgent(folder).view()
    } catch (error) {
      if (isBcosError(error, 'ALLIANCE_NO_AGENT') && (await runsAgent(folder, timers))) return false
      throw error
    }
    report(view)
    return isDone(view) ? view : false
  })
}

/** Whether the agent's process exists. Checks twice, because a process briefly has no command line during `exec`. */
async function runsAgent(folder: string, timers: Timers): Promise<boolean> {
  if (hasAgentProcess(folder)) return true
  await sleep(timers, POLL_MS)
  return hasAgentProcess(folder)
}
