import { type AllianceControl, type ChainView, stopText } from '@bcos-ts/alliance/internal'
import { sleep } from '@bcos-ts/common/internal'
import type { CommandContext } from '../context.ts'

const DEADLINE_MS = 180_000
const POLL_MS = 500

interface Parts extends Pick<CommandContext, 'terminal' | 'clock' | 'timers'> {
  readonly control: Pick<AllianceControl, 'view'>
  readonly isJson: boolean
}

/** Waits until a group runs with all its sealers, and says so. Resolves with whether it does. */
export async function awaitGroup(parts: Parts, name: string): Promise<boolean> {
  const { control, terminal, clock, timers, isJson } = parts
  const endMs = clock.nowMs() + DEADLINE_MS
  for (let shown = ''; ; await sleep(timers, POLL_MS)) {
    const { self, groups } = await control.view()
    const { number, chain } = groups.findLast((one) => one.name === name) ?? {}
    const obstacle = obstacleIn(chain, self)
    if (obstacle === undefined) {
      const sealers = chain?.nodes.flatMap((one) => (one.role === 'sealer' ? one.name : [])) ?? []
      const line = `${name} runs as group ${number}, with the sealers ${sealers.join(', ')}.`
      terminal.clearStatus()
      terminal[isJson ? 'say' : 'print'](line)
      return true
    }
    if (clock.nowMs() >= endMs) {
      terminal.say(
        `${name} does not run with all its sealers after ${DEADLINE_MS / 1000} s: ${obstacle}. The agents continue; "bcos-ts group list" shows how far they are.`,
      )
      return false
    }
    if (obstacle !== shown) terminal.status(`starting ${name}: ${obstacle}`)
    shown = obstacle
  }
}

export function obstacleIn(chain: ChainView | undefined, self: string): string | undefined {
  if (chain === undefined) return 'waiting for the own node'
  const missing = chain.nodes.filter(({ name, role, agreedRole, isOnline, isFurther }) =>
    agreedRole === 'sealer'
      ? role !== 'sealer' || !isOnline
      : name === self && isFurther !== true && role === 'none',
  )
  if (missing.length === 0) return stopText(chain)
  return `waiting for ${missing.map(({ name }) => name).join(', ')}`
}
