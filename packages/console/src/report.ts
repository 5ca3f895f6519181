/**
 * Prints results and errors of the console as text, or as one line of JSON per command.
 * @module
 */
import { isBcosError, messageOf, to0x } from '@bcos-ts/common'
import { isOutcomeUnknown } from '@bcos-ts/sdk'
import { reportError, systemCodeOf, type Terminal } from '@bcos-ts/shell'
import { type Output, toJson } from './output.ts'
import { dataOf, render } from './render.ts'

export interface Reporter {
  result(command: string, output: Output): void
  failure(command: string, error: unknown): void
}

export function textReporter(terminal: Terminal, isVerbose: boolean): Reporter {
  return {
    result: (_, output) => {
      const text = render(output, terminal)
      if (text !== '') terminal.print(text)
    },
    failure: (_, error) => {
      reportError(terminal, error, isVerbose)
      if (!isOutcomeUnknown(error)) return
      terminal.say(`to find out: getTransactionReceipt ${error.details.hash}`)
      if (error.raw === undefined) return
      // A pool that has dropped a transaction refuses the same bytes.
      const command = isBcosError(error, 'SDK_TRANSACTION_REFUSED') ? 'replace' : 'resend'
      terminal.say(`to send it again safely: ${command}Transaction ${to0x(error.raw)}`)
    },
  }
}

export function jsonReporter(terminal: Terminal): Reporter {
  const print = (line: object): void => terminal.print(JSON.stringify(line))
  return {
    result: (command, output) => print({ command, result: dataOf(output) }),
    failure: (command, error) =>
      print({
        command,
        error: {
          code: isBcosError(error) ? error.code : (systemCodeOf(error) ?? 'INTERNAL'),
          message: messageOf(error),
          details: isBcosError(error) ? toJson(error.details) : {},
          ...(isOutcomeUnknown(error) && error.raw && { raw: to0x(error.raw) }),
        },
      }),
  }
}
