/**
 * Starts an organisation when its machine boots. Only for the other packages of bcos-ts: this entry can change in any
 * release.
 * @module
 */
export { startInBackground } from './background.ts'
export { findAutostart, findProgramSettings } from './find.ts'
export { installAutostart, planAutostart, removeAutostart } from './install.ts'
export {
  type ConsoleSettings,
  dropConsole,
  keepConsole,
  managedConsoleOf,
  linkOfConsole,
} from './managed-console.ts'
export {
  dropRelay,
  isRelayRunning,
  keepRelay,
  managedRelayOf,
  RELAY_RUNS,
} from './managed-relay.ts'
export { launchedProgram, updateLauncher } from './launcher.ts'
export { type Machine, thisMachine } from './machine.ts'
export { watchOrganisation } from './watch.ts'
