/**
 * The relay as a process of a member, which starts and stops with its node and its agent.
 * @module
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { memberPath } from '@bcos-ts/shell/internal'
import { runScript } from '../alliance/keys/next-node.ts'
import { dropProcess, keepProcess, type KeptProcess, keptOptionsOf } from './kept-process.ts'
import { isProcessOf } from './watch.ts'

/** What a kept relay prints when it has read its settings and keys. */
export const RELAY_RUNS = 'The relay runs'

const RELAY: KeptProcess = {
  name: 'relay',
  title: 'the relay',
  command: 'relay start',
  place: 'keptRelay',
  settings: 'relaySettings',
  isReady: `output | grep -q '${RELAY_RUNS}'`,
  leftovers: [],
}

/** The options of `bcos-ts relay start` that a member keeps. */
interface RelayOptions {
  readonly metrics?: string | undefined
}

/** `undefined` if the member keeps no relay. Throws `CLI_FILE_UNREADABLE`. */
export function keptRelayOf(folder: string): RelayOptions | undefined {
  return keptOptionsOf<RelayOptions>(folder, RELAY)
}

/** Starts the relay, now and with every start of the member. One that runs is restarted, so that it reads its chains again. */
export async function keepRelay(folder: string, options: RelayOptions): Promise<void> {
  if (isRelayRunning(folder)) await runScript(join(memberPath(folder, 'keptRelay'), 'stop.sh'))
  await keepProcess(folder, RELAY, options)
}

/** Stops the relay for good. */
export function dropRelay(folder: string): Promise<void> {
  return dropProcess(folder, RELAY)
}

/** Whether the process of the kept relay exists. */
export function isRelayRunning(folder: string): boolean {
  const place = memberPath(folder, 'keptRelay')
  const file = join(place, 'relay.pid')
  return existsSync(file) && isProcessOf(realpathSync(place), readFileSync(file, 'utf8').trim())
}
