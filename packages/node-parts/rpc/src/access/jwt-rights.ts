/**
 * Reads the rights of a JWT from its claims.
 * @module
 */
import { rolesInClaim } from '@bcos-ts/common/internal'
import { Refusal } from './refusal.ts'
import { includesMethod, parseGroups, parseMethods, type Rights } from './rights.ts'

/** The widest rights that a JWT can have, and the claim in which each JWT lists the methods that it has of them. */
export interface JwtRights extends Rights {
  /** The claim that lists the methods of a JWT, such as `roles`, or a path such as `realm_access.roles`. @default every JWT has all of `methods` */
  readonly methodsClaim?: string | undefined
  /** A prefix for the values of `methodsClaim`. Only values that have it count, and it is removed from them. @default none */
  readonly methodsPrefix?: string | undefined
}

type Claims = Readonly<Record<string, unknown>>

/** The rights that the claims of a JWT name, or a refusal. The caller must also limit the methods to `most.methods`. */
export function rightsOfClaims(claims: Claims, most: JwtRights): Rights | Refusal {
  const { bcos_methods: named, bcos_groups: ids = 'all' } = claims
  const own = named === undefined ? undefined : parseMethods(textOfClaim(named))
  const claimed = parseGroups(textOfClaim(ids))
  if ((named !== undefined && own === undefined) || claimed === undefined) {
    return new Refusal(401, 'the JWT has an invalid bcos_methods or bcos_groups')
  }
  const groups = claimed.groups?.filter((id) => most.groups?.includes(id) ?? true) ?? most.groups
  const { methodsClaim: claim, methodsPrefix: prefix = '', rate } = most
  if (claim === undefined) return { methods: own ?? most.methods, groups, rate }
  const roles = rolesInClaim(claims, claim, prefix).flatMap(methodsOfRole)
  if (roles.length === 0) {
    const example = `${prefix}${most.methods[0] ?? 'read'}`
    return new Refusal(403, `the JWT has no right in its claim ${claim}, such as ${example}`)
  }
  return { methods: own === undefined ? roles : common(roles, own), groups, rate }
}

/** A claim as a comma-separated list. Issuers write lists as arrays or as text. */
const textOfClaim = (claim: unknown): string => [claim].flat().join(',')

/** The methods that one role in a claim names, if any. The claim also has roles for other services, and `read only` in a list is such a role. */
function methodsOfRole(name: string): readonly string[] {
  return /^[\w.-]+\*?$/.test(name) ? (parseMethods(name) ?? []) : []
}

/** The intersection of two lists of methods: the entries of each list that the other list allows in full. */
function common(first: readonly string[], second: readonly string[]): readonly string[] {
  return [
    ...first.filter((one) => covers(second, one)),
    ...second.filter((one) => covers(first, one)),
  ]
}

function covers(list: readonly string[], entry: string): boolean {
  if (list.includes(entry)) return true
  if (entry.endsWith('*')) return list.includes('all')
  return entry !== 'documents' && includesMethod(list, entry)
}
