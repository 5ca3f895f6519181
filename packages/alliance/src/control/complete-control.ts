/**
 * Adapts an `AllianceControl` that was written for an earlier release and lacks newer methods, so that callers can rely
 * on every method.
 * @module
 */
import { RefusedError } from '../errors.ts'
import type { AllianceControl } from './control.ts'
import { type CompleteControl, controlOf } from './methods.ts'

/** Defaults for the missing methods for which an empty result is correct. Any other missing method throws. */
const DEFAULTS: Partial<AllianceControl> = {
  inbox: async () => ({ items: [], moreFrom: [], unread: [] }),
  signVote: async () => ({}),
  register: async () => [],
  ownerToAccept: async () => ({}),
  directory: async () => ({ groups: [], organisations: [] }),
  history: async () => [],
}

/** Wraps `control` in an object that has all methods. The given object is not modified. */
export function completeControl(control: AllianceControl): CompleteControl {
  return controlOf(async (name, input) => {
    const method = control[name] ?? DEFAULTS[name]
    if (method === undefined)
      throw new RefusedError(`the agent lacks the method ${name}; upgrade it`)
    return Reflect.apply(method, control, [input])
  })
}
