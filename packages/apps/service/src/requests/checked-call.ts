import { recordOf } from '@bcos-ts/common/internal'
import { ROUTES } from '../api/routes.ts'
import { KEY_PATTERN } from '../api/schemas.ts'
import type { ServiceCall } from '../call.ts'
import { fail, refuse } from '../errors.ts'
import { checked } from './checked.ts'

/**
 * Validates a call from a program on this machine in the same way as one over HTTP. Throws `SERVICE_INVALID_REQUEST`
 * for an unknown route or invalid input.
 */
export function checkedCall(call: ServiceCall): ServiceCall {
  const { name, input, key = '' } = call
  if (!Object.hasOwn(ROUTES, name)) refuse('otherRelease', { route: name })
  const { parameters, body, isWrite } = ROUTES[name]
  if (isWrite && !KEY_PATTERN.test(key))
    fail('SERVICE_INVALID_REQUEST', 'an idempotency key has 1 to 255 visible ASCII characters')
  for (const [member, form] of Object.entries(parameters)) checked(form, input[member], member)
  const rest = Object.fromEntries(
    Object.entries(input).filter(([member]) => !(member in parameters)),
  )
  const members =
    body === undefined || body === 'content' ? {} : recordOf(checked(body, rest, 'the request'))
  return { ...call, input: { ...input, ...members }, isUnchecked: undefined }
}
