/**
 * Prints results and errors of the console as text, or as one line of JSON per command.
 * @module
 */
import { hasWording, isBcosError, messageOf, to0x } from '@bcos-ts/common/internal'
import { isOutcomeUnknown } from '@bcos-ts/sdk'
import { reportError, systemCodeOf, type Terminal } from '@bcos-ts/shell/internal'
import { type Output, toJson } from './output.ts'
import { dataOf, render } from './render.ts'
import type { UnsettledTransactions } from './unsettled.ts'

export interface Reporter {
  result(command: string, output: Output): void
  failure(command: string, error: unknown): void
}

export function textReporter(
  terminal: Terminal,
  isVerbose: boolean,
  unsettled: UnsettledTransactions,
): Reporter {
  return {
    result: (_, output) => {
      const text = render(output, terminal)
      if (text !== '') terminal.print(text)
    },
    failure: (_, error) => {
      reportError(terminal, error, isVerbose)
      if (!isOutcomeUnknown(error)) return
      const { hash, reason } = error.details
      const isRefused = isBcosError(error, 'SDK_TRANSACTION_REFUSED')
      if (!isRefused) terminal.say(`to find out: getTransactionReceipt ${hash}`)
      // A retired key can sign no replacement.
      if (error.raw === undefined || hasWording(reason, 'retiredSender')) return
      // A pool that has dropped a transaction refuses the same bytes.
      const command = isRefused ? 'replace' : 'resend'
      terminal.say(
        `to send it again safely: ${command}Transaction ${unsettled.keep(hash, error.raw)}`,
      )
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
