/**
 * Resolves the names that users type to members and nodes.
 * @module
 */
import { RefusedError } from '../errors.ts'
import { additionalNodes } from '../log/notes.ts'
import type { AllianceState, AdditionalNode } from '../log/state.ts'
import { endpointOf, sameName } from '../names.ts'

const ID_START_MIN = 8

/** The state of the alliance, and the id of the organisation that is looking at it. */
export interface OwnState {
  readonly state: AllianceState
  readonly self: string
}

/** Finds the id of a current member by its name or id. Throws `ALLIANCE_REFUSED` if there is none. */
export function memberIdOf(state: AllianceState, name: string): string {
  const members = [...state.members.values()]
  const member = members.find((one) => sameName(one.name, name) || one.id === name)
  if (member !== undefined) return member.id
  const known = members.map((one) => one.name).join(', ')
  throw new RefusedError(`there is no member ${name}; the members are ${known}`)
}

/**
 * Finds one of this organisation's additional nodes by an id prefix, its host, `host:port`, or the word `standby`.
 * Throws `ALLIANCE_REFUSED` unless exactly one matches.
 */
export function additionalNodeOf({ state, self }: OwnState, node: string): AdditionalNode {
  const own = additionalNodes(state).filter(({ member }) => member === self)
  const text = node.toLowerCase().replace(/…$/, '')
  const [found, second] = own.filter(
    (one) =>
      [endpointOf(one), one.host, one.isStandby ? 'standby' : one.host].some((name) =>
        sameName(name, text),
      ) ||
      (text.length >= ID_START_MIN && one.nodeId.startsWith(text)),
  )
  if (found !== undefined && second === undefined) return found
  const all = own.map((one) => `${one.nodeId.slice(0, ID_START_MIN)} at ${endpointOf(one)}`)
  throw new RefusedError(
    `${node} does not name one further node of this organisation; it has ${all.join(', ') || 'none'}`,
  )
}
