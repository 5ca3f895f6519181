/**
 * The scripts that start and stop nodes, without the code for certificates. This entry can change in any release.
 * @module
 */
export {
  dataFile,
  type PlannedFile,
  programFile,
  secretFile,
  within,
} from './build-chain/planned-file.ts'
export {
  LAUNCHER,
  launcherCall,
  launcherScript,
  quote,
  startMemberScript,
} from './build-chain/scripts.ts'
export {
  allocatorLines,
  type BackgroundProcess,
  EXIT_STILL_STARTING,
  startProcessScript,
  stopProcessScript,
  withForgottenCrash,
} from './process-scripts.ts'
