/**
 * The managed relay: a background process of a member that starts and stops with its node and its agent.
 * @module
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { memberPath } from '@bcos-ts/shell/internal'
import { runScript } from '../alliance/keys/next-node.ts'
import {
  dropProcess,
  keepProcess,
  type ManagedProcess,
  managedOptionsOf,
} from './managed-process.ts'
import { isProcessOf } from './watch.ts'

/** What the managed relay logs once it has read its settings and keys. Its start script waits for this text. */
export const RELAY_RUNS = 'The relay runs'

const RELAY: ManagedProcess = {
  name: 'relay',
  title: 'the relay',
  command: 'relay start',
  place: 'keptRelay',
  settings: 'relaySettings',
  isReady: `output | grep -q '${RELAY_RUNS}'`,
  leftovers: [],
}

/** The options of `bcos-ts relay start` that are saved for the managed relay. */
interface RelayOptions {
  readonly metrics?: string | undefined
}

/**
 * Reads the saved options of the managed relay, or returns `undefined` if the member has none. Throws
 * `CLI_FILE_UNREADABLE`.
 */
export function managedRelayOf(folder: string): RelayOptions | undefined {
  return managedOptionsOf<RelayOptions>(folder, RELAY)
}

/**
 * Starts the relay, now and at every start of the member. A running relay is restarted, so that it reloads its chains.
 */
export async function keepRelay(folder: string, options: RelayOptions): Promise<void> {
  if (isRelayRunning(folder)) await runScript(join(memberPath(folder, 'keptRelay'), 'stop.sh'))
  await keepProcess(folder, RELAY, options)
}

/** Stops the managed relay, and no longer starts it with the member. */
export function dropRelay(folder: string): Promise<void> {
  return dropProcess(folder, RELAY)
}

/** Whether the process of the member's managed relay is running. */
export function isRelayRunning(folder: string): boolean {
  const place = memberPath(folder, 'keptRelay')
  const file = join(place, 'relay.pid')
  return existsSync(file) && isProcessOf(realpathSync(place), readFileSync(file, 'utf8').trim())
}
