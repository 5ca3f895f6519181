import { BcosError, recordOf } from '@bcos-ts/common'
import { detailsOfText } from '@bcos-ts/common/internal'
import { callLoopback } from '@bcos-ts/common/internal/loopback'
import { Fields } from '../log/fields.ts'
import type { AllianceControl } from './control.ts'
import { controlOf } from './methods.ts'

/** How programs reach an agent. */
export interface ControlTarget {
  /** `http://127.0.0.1:PORT` */
  readonly url: string
  readonly token: string
  /** Creates the error for an agent that does not answer. */
  readonly noAnswer: (cause: unknown) => Error
}

/** The control interface of a running agent. Throws the errors of the agent. */
export function controlClient({ url, token, noAnswer }: ControlTarget): AllianceControl {
  return agentClient({ url, token, noAnswer })
}

/** The same, with a type in which no method is optional. */
export function agentClient({ url, token, noAnswer }: ControlTarget): Required<AllianceControl> {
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

/** An agent of 0.2.0 sends no reason. */
function errorIn(fields: Fields): BcosError {
  const [code, message] = [fields.text('code', /./), fields.text('message', /./)]
  const [reason] = fields.textsIfValid('reason', (text) => text !== '')
  const details = reason === undefined ? detailsOfText(code, message) : { reason }
  return new BcosError(code, message, { details })
}
