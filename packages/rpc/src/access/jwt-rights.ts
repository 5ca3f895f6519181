/**
 * Reads the rights of a JWT from its claims.
 * @module
 */
import { rolesInClaim } from '@bcos-ts/common/internal'
import { Refusal } from './refusal.ts'
import { includesMethod, parseGroups, parseMethods, type Rights } from './rights.ts'

/** The most that a JWT allows, and where it names its part of that. */
export interface JwtRights extends Rights {
  /** A claim such as `roles`, or a path such as `realm_access.roles`. @default every JWT has all of `methods` */
  readonly methodsClaim?: string | undefined
  /** Only values of that claim with this beginning count, without it. @default none */
  readonly methodsPrefix?: string | undefined
}

type Claims = Readonly<Record<string, unknown>>

/** The caller must also apply `most.methods`. */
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

/** Issuers write lists as arrays or as text. */
const textOfClaim = (claim: unknown): string => [claim].flat().join(',')

/** Such a claim also has roles for other services, and `read only` in a list is one of them. */
function methodsOfRole(name: string): readonly string[] {
  return /^[\w.-]+\*?$/.test(name) ? (parseMethods(name) ?? []) : []
}

/** The entries of each list that the other one allows in full. */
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
