/**
 * Reads roles from the claims of an identity provider, for JSON-RPC and the web console alike.
 * @module
 */
import { recordOf } from './record.ts'

/**
 * The values of a claim that begin with `prefix`, without it. The claim is a list, or a text with blanks or commas.
 * `path` is a name such as `roles`, or a path such as `realm_access.roles`.
 */
export function rolesInClaim(claims: unknown, path: string, prefix: string): readonly string[] {
  const claim = valueAt(claims, path)
  const roles: unknown = typeof claim === 'string' ? claim.split(/[\s,]+/) : claim
  return (Array.isArray(roles) ? roles : []).flatMap((role: unknown) =>
    typeof role === 'string' && role.startsWith(prefix) ? [role.slice(prefix.length)] : [],
  )
}

/** Names in a path can contain dots themselves, as `https://bank.example/roles` does. */
function valueAt(value: unknown, path: string): unknown {
  const claims = recordOf(value)
  if (Object.hasOwn(claims, path)) return claims[path]
  return Object.keys(claims)
    .filter((name) => path.startsWith(`${name}.`))
    .map((name) => valueAt(claims[name], path.slice(name.length + 1)))
    .find((found) => found !== undefined)
}
