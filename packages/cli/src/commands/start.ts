import { resolve } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { startNode, waitAsStandby } from '@bcos-ts/node'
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
        if (standby === true) {
          await waitAsStandby(config, (reason) =>
            terminal.print(`[${localTime(clock.nowMs())}] Standby: ${reason}`),
          )
        }
        // Scripts wait for this text (protocol/files §5).
        terminal.print(`[${localTime(clock.nowMs())}] Initializing...`)
        const node = await startNode(resolve(config), { parts })
        process.on('SIGUSR2', () => node.reloadLogLevel?.())
        terminal.print(`[${localTime(clock.nowMs())}] The FISCO-BCOS is running...`)
        const isOver = new AbortController()
        const failure = await Promise.race([node.failure, stopSignal(isOver.signal)])
        // Listeners of an IPC channel would keep this process alive.
        isOver.abort()
        await node.stop()
        if (failure !== undefined) {
          reportError(terminal, failure, false)
          return EXIT_FAILURE
        }
        terminal.print(`[${localTime(clock.nowMs())}] FISCO-BCOS program exit normally.`)
        return EXIT_OK
      }),
    )
}

/** `2026-11-22 08:30:00` in the host's time zone. */
function localTime(timeMs: number): string {
  const shiftMs = 60_000 * new Date(timeMs).getTimezoneOffset()
  return new Date(timeMs - shiftMs).toISOString().slice(0, 19).replace('T', ' ')
}
