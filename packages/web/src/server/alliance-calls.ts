import type { AllianceControl } from '@bcos-ts/alliance'
import { isBcosError, parseJsonText } from '@bcos-ts/common'
import { type Exchange, readBody, sendJson } from './exchange.ts'
import { Input } from './input.ts'

const BODY_BYTES_MAX = 65_536

type Call = (control: AllianceControl, input: Input) => Promise<unknown>

/** What users can do. Changes that end a membership or move the node need the command line. */
const CALLS: ReadonlyMap<string, Call> = new Map<string, Call>([
  ['view', (control) => control.view()],
  [
    'invite',
    (control, input) => control.invite({ name: input.text('name'), hours: input.number('hours') }),
  ],
  [
    'inviteObserver',
    async (control, input) =>
      control.inviteObserver?.({ name: input.text('name'), hours: input.number('hours') }),
  ],
  [
    'registerKey',
    async (control, input) =>
      control.register?.({
        accounts: [input.text('account')],
        groups: [input.number('group')],
        right: 'write',
        isNewOnly: true,
      }),
  ],
  [
    'vote',
    (control, input) =>
      control.vote({ request: input.text('request'), isFor: input.boolean('isFor') }),
  ],
  ['revoke', (control, input) => control.revoke({ node: input.text('node') })],
  [
    'proposeGroup',
    (control, input) =>
      control.proposeGroup({
        name: input.text('name'),
        sealers: input.texts('sealers'),
        observers: input.texts('observers'),
      }),
  ],
  [
    'answer',
    (control, input) =>
      control.answer({ groups: input.texts('groups'), isYes: input.boolean('isYes') }),
  ],
  [
    'changeRole',
    (control, input) =>
      control.changeRole({
        groups: input.texts('groups'),
        member: input.text('member'),
        role: input.role('role'),
      }),
  ],
])

/** Passes a call of a user to the agent of the organisation. The agent receives only the members that were checked. */
export async function forwardCall(
  exchange: Exchange,
  connect: () => AllianceControl,
): Promise<void> {
  const body = await readBody(exchange.request, BODY_BYTES_MAX)
  if (body === undefined) return sendJson(exchange, 413, { reason: 'the request is too long' })
  try {
    const request = new Input(parseJsonText(body))
    const method = request.text('method')
    const call = CALLS.get(method)
    if (call === undefined) {
      const reason = `the console does not pass the call ${JSON.stringify(method)}`
      return sendJson(exchange, 403, { reason })
    }
    const result = await call(connect(), request.inner('input'))
    return sendJson(exchange, 200, { result: result ?? null })
  } catch (error) {
    if (!isBcosError(error)) throw error
    return sendJson(exchange, 400, { reason: error.message })
  }
}
