/**
 * Gives a chain and a journal the row of a payment list without a batch. Stored data have such rows, but no request creates one.
 * @module
 */
import { write } from '@bcos-ts/fixtures/service/set-up'
import { type Api, Operations, type ServiceClient } from '../src/internal.ts'

const PREFIX = 'unbatched-'

// oxlint-disable-next-line typescript/unbound-method -- it is called with its object
const { check } = Operations.prototype
Operations.prototype.check = function (this: Operations, submission) {
  const { key } = submission
  return check.call(
    this,
    key.startsWith(PREFIX) ? { ...submission, key: key.slice(PREFIX.length) } : submission,
  )
}

export const payUnbatchedRow = (
  client: ServiceClient,
  request: Omit<Api['pay'][0], 'group'>,
  key: string,
) => write(client, 'pay', request, PREFIX + key)
