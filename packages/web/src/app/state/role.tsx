import { type ComponentChildren, createContext } from 'preact'
import { useContext } from 'preact/hooks'

export const ROLES = [
  'viewer',
  'developer',
  'administrator',
  'clerk',
  'auditor',
  'operator',
  'application',
] as const
export type Role = (typeof ROLES)[number]

/** The role of the user. The server enforces it; pages only hide what it would refuse. */
export const RoleContext = createContext<Role>('administrator')

/** Whether the user has one of these roles. Everybody is a viewer, and an administrator has all roles. */
export function useHasRole(...roles: readonly Role[]): boolean {
  const own = useContext(RoleContext)
  return own === 'administrator' || roles.includes(own) || roles.includes('viewer')
}

/** Shows its content only to users with this role, and to administrators. */
export function OnlyFor(props: { readonly least: Role; readonly children: ComponentChildren }) {
  return useHasRole(props.least) ? <>{props.children}</> : null
}
