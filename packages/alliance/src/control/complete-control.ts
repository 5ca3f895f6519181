/**
 * Completes an `AllianceControl` that was written for an earlier release. Behind this adapter, every method is required.
 * @module
 */
import { RefusedError } from '../errors.ts'
import type { AllianceControl } from './control.ts'
import { type CompleteControl, controlOf } from './methods.ts'

/** The answers that are true without the feature. Every other missing method is refused. */
const DEFAULTS: Partial<AllianceControl> = {
  inbox: async () => ({ items: [], moreFrom: [], unread: [] }),
  signVote: async () => ({}),
  register: async () => [],
  ownerToAccept: async () => ({}),
  directory: async () => ({ groups: [], organisations: [] }),
  history: async () => [],
}

/** A control with all methods. It does not change the given one. */
export function completeControl(control: AllianceControl): CompleteControl {
  return controlOf(async (name, input) => {
    const method = control[name] ?? DEFAULTS[name]
    if (method === undefined)
      throw new RefusedError(`the agent lacks the method ${name}; upgrade it`)
    return Reflect.apply(method, control, [input])
  })
}
