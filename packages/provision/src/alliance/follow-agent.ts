import { setTimeout as sleep } from 'node:timers/promises'
import type { AllianceView } from '@bcos-ts/alliance'
import { connectAgent } from './connect-agent.ts'

const POLL_MS = 200

/** Waits until the view satisfies a condition, and reports each one. */
export async function followAgent(
  folder: string,
  isDone: (view: AllianceView) => boolean,
  report: (view: AllianceView) => void = () => {},
): Promise<AllianceView> {
  const control = connectAgent(folder)
  for (;;) {
    const view = await control.view()
    report(view)
    if (isDone(view)) return view
    await sleep(POLL_MS)
  }
}
