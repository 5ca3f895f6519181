/**
 * Declares the functions of built-in contracts. Unlike a custom function, one that can change the state must say whether it
 * administers the group. Votes in closed groups, the rule of direct calls, and the priority of votes in the pool all follow
 * from that declaration.
 * @module
 */
import {
  type Administration,
  type FunctionDetails,
  native,
  type NativeFunction,
} from './declaration.ts'

/** In a closed group, the function runs when enough members have sent the same call. */
export const BY_VOTE: Administration = { inClosedGroup: 'vote' }
/** The same for a function whose first argument is the contract that it manages. */
export const MANAGES_CONTRACT: Administration = { inClosedGroup: 'vote', managesContract: true }
/** A closed group refuses the function, because its sealers are the committee and change roles in another way. */
export const IN_OPEN_GROUPS: Administration = { inClosedGroup: 'refuse' }
/** An account that a vote has appointed calls the function alone, but never through a contract. */
export const BY_APPOINTEE: Administration = { inClosedGroup: 'direct' }
/** The function checks rights and counts votes itself. */
export const BY_OWN_RULES: Administration = { inClosedGroup: 'run' }
/** The same for a function whose votes are cast by people, and not by the agents of an alliance. */
export const BY_OWN_VOTE: Administration = { inClosedGroup: 'run', isVotedByPeople: true }

type Declared<S extends string> = S extends `${string}) ${'view' | 'pure'}${string}`
  ? { readonly administers?: undefined }
  : { readonly administers: Administration | false }

/** Declares a function of a built-in contract. */
export function builtIn<const S extends string>(
  signature: S,
  details: FunctionDetails<undefined, S> & Declared<S>,
): NativeFunction {
  const { administers = false }: { readonly administers?: Administration | false | undefined } =
    details
  const declared = native(signature, details)
  return administers === false ? declared : { ...declared, administration: administers }
}
