/**
 * The program of the process that loads a PKCS#11 module. A module that hangs or crashes then takes nothing else with it.
 * @module
 */
import { plainErrorOf } from '@bcos-ts/common/internal'
import type { TokenAnswer, TokenCall } from './token-call.ts'
import { runTokenCall } from './token-connection.ts'

function answerOf(call: TokenCall): TokenAnswer {
  try {
    return { result: runTokenCall(call) }
  } catch (error) {
    return { error: plainErrorOf(error) }
  }
}

process.on('message', (call: TokenCall) => process.send?.(answerOf(call)))
process.on('disconnect', () => process.exit(0))
// Signals are ignored: a terminal and systemd signal all processes at once, but the parent may sign while it stops.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => {})
