import { createInterface } from 'node:readline'
import type { Terminal } from './terminal.ts'

/** Asks a user at a terminal. Everything except yes means no, including Ctrl-C and the end of the input. */
export async function askYesNo(terminal: Terminal, question: string): Promise<boolean> {
  const { input, errors: output } = terminal
  const readline = createInterface({ input, output, terminal: true })
  try {
    return await new Promise<boolean>((resolve) => {
      readline.once('close', () => resolve(false))
      readline.once('SIGINT', () => resolve(false))
      readline.question(`${question} [y/N] `, (answer) => resolve(/^\s*y(?:es)?\s*$/i.test(answer)))
    })
  } finally {
    readline.close()
  }
}
