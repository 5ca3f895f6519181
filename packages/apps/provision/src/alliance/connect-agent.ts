import { existsSync, readFileSync } from 'node:fs'
import { controlClient, type AllianceControl, NoAgentError } from '@bcos-ts/alliance/internal'
import type { ControlAddress } from '@bcos-ts/alliance/internal/agent'
import { filesOf, readJson } from './settings.ts'

/** Returns a client for the control interface of the agent in `folder`. Throws `ALLIANCE_NO_AGENT`. */
export function connectAgent(folder: string): AllianceControl {
  const { control } = filesOf(folder)
  if (!existsSync(control) || readFileSync(control, 'utf8') === '') throw new NoAgentError(folder)
  const { port, token } = readJson<ControlAddress>(control)
  return controlClient({
    url: `http://127.0.0.1:${port}`,
    token,
    noAnswer: (cause) => new NoAgentError(folder, cause),
  })
}
