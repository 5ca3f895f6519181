import { dirname, resolve } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import {
  HEAP_GROWTH,
  LESS_INLINING,
  STAY_YOUNG,
  YOUNG_ALONE,
} from '@bcos-ts/chain-builder/internal/process-options'
import {
  type RunningNode,
  startAsStandby,
  type StartedNode,
  startNode,
  type StartOptions as NodeOptions,
  threadPlanOf,
} from '@bcos-ts/node/internal'
import { hasTwin, runTwin } from '@bcos-ts/provision/internal/twin'
import { EXIT_FAILURE, EXIT_OK, reportError } from '@bcos-ts/shell/internal'
import { keepRelease } from '../own-program.ts'
import { stopSignal } from '../stop-signal.ts'
import type { CommandContext } from './context.ts'

interface StartOptions {
  readonly config: string
  readonly parts?: string
  readonly standby?: boolean
}

export function addStart({ program, terminal, clock, action }: CommandContext): void {
  const say = (text: string): void => terminal.print(`[${localTime(clock.nowMs())}] ${text}`)
  program
    .command('start')
    .option('-c, --config <file>', 'config.ini of the node', 'config.ini')
    .option('--parts <module>', 'module with own parts (default: parts.module of config.ini)')
    .option('--standby', 'wait until no other process uses the database servers of this node')
    .action(
      action(async ({ config, parts, standby }: StartOptions) => {
        setFlagsFromString(HEAP_GROWTH)
        setFlagsFromString(YOUNG_ALONE)
        setFlagsFromString(STAY_YOUNG)
        setFlagsFromString(LESS_INLINING)
        // In the background, SIGHUP is ignored so that the node outlives its terminal. nohup is not enough, because Node.js resets its
        // effect.
        if (!process.stdout.isTTY) process.on('SIGHUP', () => {})
        const folder = dirname(resolve(config))
        const { cores, nodes, groupThreadsMax } = threadPlanOf(folder)
        if (nodes > 1 && cores < threadPlanOf(folder, 'all').cores) {
          say(
            `Planning for ${cores} cores, because ${nodes} nodes share this machine; BCOS_TS_CORES changes it`,
          )
        }
        const node = await startOrWait(
          resolve(config),
          { parts, hasStandby: standby === true, cores, groupThreadsMax },
          say,
        )
        for (const place of [folder, dirname(folder)]) keepRelease(place, say)
        process.on('SIGUSR2', () => node.reloadLogLevel?.())
        const isOver = new AbortController()
        const failure = await Promise.race([node.failure, stopSignal(isOver.signal)])
        // Aborting removes the listeners of the IPC channel, which would keep this process alive.
        isOver.abort()
        await node.stop()
        if (failure !== undefined) {
          reportError(terminal, failure, false)
          return EXIT_FAILURE
        }
        say('FISCO-BCOS program exit normally.')
        return EXIT_OK
      }),
    )
}

/**
 * Starts a node, or lets a twin or a standby wait for its turn. Scripts wait for the lines `Initializing...` and `is running...`
 * (protocol/files §5).
 */
async function startOrWait(
  configFile: string,
  options: NodeOptions,
  say: (text: string) => void,
): Promise<RunningNode> {
  const isTwin = hasTwin(dirname(configFile))
  const start = async (): Promise<StartedNode> => {
    say('Initializing...')
    const node = await startNode(configFile, { ...options, ...(isTwin && { hasStandby: false }) })
    // This line is printed only after the caller has begun to listen for signals.
    setImmediate(() => say('The FISCO-BCOS is running...'))
    return node
  }
  if (isTwin)
    return runTwin({
      configFile,
      start,
      report: (reason) => say(`The twin is running... It waits: ${reason}`),
    })
  if (options.hasStandby !== true) return start()
  return startAsStandby(configFile, start, (reason) => say(`Standby: ${reason}`))
}

/** `2026-11-22 08:30:00` in the host's time zone. */
function localTime(timeMs: number): string {
  const shiftMs = 60_000 * new Date(timeMs).getTimezoneOffset()
  return new Date(timeMs - shiftMs).toISOString().slice(0, 19).replace('T', ' ')
}
