import type { AllianceControl } from '@bcos-ts/alliance'
import { readAccountInGroup, type WebCall, webCallOf } from '@bcos-ts/alliance/internal'
import type { Caller } from './caller.ts'
import { type Exchange, sendJson } from './exchange.ts'
import { answerInput, type Input } from './input.ts'

/**
 * The call that lets a key of a browser write. The agent's method `register` is not offered directly, because it could also grant votes and
 * withdraw rights.
 */
const REGISTER_KEY: WebCall = {
  role: 'developer',
  async run(control, fields) {
    const { account, group } = readAccountInGroup(fields)
    await control.register({
      accounts: [account],
      groups: [group],
      isNewOnly: true,
      right: 'write',
    })
    return control.ownerToAccept({ account, group })
  },
}

/** Passes a call of a user to the agent of the organisation. A call that a viewer may not make is logged. */
export async function forwardCall(
  exchange: Exchange,
  caller: Caller,
  connect: () => AllianceControl,
): Promise<void> {
  const answer = async (request: Input): Promise<void> => {
    const method = request.text('method')
    const call = method === 'registerKey' ? REGISTER_KEY : webCallOf(method)
    if (call === undefined) {
      const reason = `the console does not pass the call ${JSON.stringify(method)}`
      return caller.refuse(reason)
    }
    const operation = `alliance ${method}`
    if (!(await caller.permit(operation, call.role))) return undefined
    const input = request.inner('input')
    const run = async (): Promise<unknown> => call.run(connect(), input.fields())
    const isReading = call.role === 'viewer'
    const result = await (isReading ? run() : caller.act(operation, input.logged(), run))
    return sendJson(exchange, 200, { result: result ?? null })
  }
  await answerInput(exchange, answer, ({ code, details }) => ({
    code,
    details: { reason: details['reason'] },
  }))
}
