import { type Clock, createLogger, type Logger } from '@bcos-ts/common'
import type { Terminal } from '@bcos-ts/shell/internal'

/** Prints one line with its time for each entry of the level info or above. */
export function printLogger(terminal: Terminal, clock: Clock): Logger {
  return createLogger({
    isOn: (level) => level !== 'trace' && level !== 'debug',
    write: ({ message, fields }) => {
      const rest = Object.entries(fields).map(([name, value]) => `${name}=${String(value)}`)
      const time = new Date(clock.nowMs()).toISOString()
      terminal.print([`[${time}]`, message, ...rest].join(' '))
    },
  })
}
