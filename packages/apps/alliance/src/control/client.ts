import { BcosError, recordOf } from '@bcos-ts/common/internal'
import { callLoopback } from '@bcos-ts/common/internal/loopback'
import { Fields } from '../log/fields.ts'
import type { AllianceControl } from './control.ts'
import { controlOf } from './methods.ts'

/** The address and token of an agent's control interface. */
export interface ControlTarget {
  /** The base URL, in the form `http://127.0.0.1:PORT`. */
  readonly url: string
  readonly token: string
  /** Creates the error for an agent that does not answer. */
  readonly noAnswer: (cause: unknown) => Error
}

/** Creates a client for a running agent's control interface. Its methods rethrow the agent's errors. */
export function controlClient({ url, token, noAnswer }: ControlTarget): AllianceControl {
  return controlOf(async (method, input = {}) => {
    const target = { url: `${url}/${method}`, authorization: `Bearer ${token}` }
    const { status, body } = await callLoopback(target, input).catch((error: unknown) => {
      throw noAnswer(error)
    })
    if (status === 200) return recordOf(body)['result'] ?? undefined
    const error = errorIn(new Fields(body).inner('error'))
    throw status === 401 ? noAnswer(error.message) : error
  })
}

/** Rebuilds the error in an agent's response. */
function errorIn(fields: Fields): BcosError {
  const [code, message] = [fields.text('code', /./), fields.text('message', /./)]
  const [reason] = fields.textsIfValid('reason', (text) => text !== '')
  const details = reason === undefined ? {} : { reason }
  return new BcosError(code, message, { details })
}
