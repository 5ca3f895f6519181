import type { ComponentChildren } from 'preact'
import { mayDo, type WebRole } from '../../server/roles.ts'
import { useSession } from './session.ts'

/**
 * Whether the user has one of these roles. Everybody is a viewer, and an administrator has all roles.
 * The server enforces them; pages only hide what it would refuse.
 */
export function useHasRole(...roles: readonly WebRole[]): boolean {
  return mayDo(useSession().role, roles)
}

/** Shows its content only to users with this role, and to administrators. */
export function OnlyFor(props: { readonly least: WebRole; readonly children: ComponentChildren }) {
  return useHasRole(props.least) ? <>{props.children}</> : null
}
