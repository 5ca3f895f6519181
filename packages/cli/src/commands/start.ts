import { availableParallelism } from 'node:os'
import { dirname, resolve } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { startAsStandby, startNode } from '@bcos-ts/node'
import { threadPlanOf } from '@bcos-ts/node/internal'
import {
  HEAP_GROWTH,
  LESS_INLINING,
  STAY_YOUNG,
  YOUNG_ALONE,
} from '@bcos-ts/provision/process-options'
import { EXIT_FAILURE, EXIT_OK, reportError } from '@bcos-ts/shell'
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
    .description('start a node and run until SIGINT or SIGTERM')
    .option('-c, --config <file>', 'config.ini of the node', 'config.ini')
    .option('--parts <module>', 'module with own parts (default: parts.module of config.ini)')
    .option('--standby', 'wait until no other process uses the database servers of this node')
    .action(
      action(async ({ config, parts, standby }: StartOptions) => {
        setFlagsFromString(HEAP_GROWTH)
        setFlagsFromString(YOUNG_ALONE)
        setFlagsFromString(STAY_YOUNG)
        setFlagsFromString(LESS_INLINING)
        // Ignores the end of the terminal when it runs in the background, because Node.js resets the effect of nohup.
        if (!process.stdout.isTTY) process.on('SIGHUP', () => {})
        const { cores, nodes, groupThreadsMax } = threadPlanOf(dirname(resolve(config)))
        if (nodes > 1 && cores < availableParallelism()) {
          say(
            `Planning for ${cores} cores, because ${nodes} nodes share this machine; BCOS_TS_CORES changes it`,
          )
        }
        const start = () => {
          // Scripts wait for these texts (protocol/files §5).
          say('Initializing...')
          return startNode(resolve(config), {
            parts,
            hasStandby: standby === true,
            cores,
            groupThreadsMax,
          })
        }
        const node = await (standby === true
          ? startAsStandby(config, start, (reason) => say(`Standby: ${reason}`))
          : start())
        process.on('SIGUSR2', () => node.reloadLogLevel?.())
        say('The FISCO-BCOS is running...')
        const isOver = new AbortController()
        const failure = await Promise.race([node.failure, stopSignal(isOver.signal)])
        // Listeners of an IPC channel would keep this process alive.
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

/** `2026-11-22 08:30:00` in the host's time zone. */
function localTime(timeMs: number): string {
  const shiftMs = 60_000 * new Date(timeMs).getTimezoneOffset()
  return new Date(timeMs - shiftMs).toISOString().slice(0, 19).replace('T', ' ')
}
