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

/** Marks a function that runs in a closed group when enough members have sent the same call. */
export const BY_VOTE: Administration = { inClosedGroup: 'vote' }
/** Like {@link BY_VOTE}, for a function whose first argument is the contract that it manages. */
export const MANAGES_CONTRACT: Administration = { inClosedGroup: 'vote', managesContract: true }
/** Marks a function that a closed group refuses, because its sealers are the committee and change roles in another way. */
export const IN_OPEN_GROUPS: Administration = { inClosedGroup: 'refuse' }
/** Marks a function that an account calls alone once a vote has appointed it, but never through a contract. */
export const BY_APPOINTEE: Administration = { inClosedGroup: 'direct' }
/** Marks a function that checks rights and counts votes itself. */
export const BY_OWN_RULES: Administration = { inClosedGroup: 'run' }
/** Like {@link BY_OWN_RULES}, for a function whose votes are cast by people, and not by the agents of an alliance. */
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
