import { type ComponentChildren, createContext } from 'preact'
import { useContext } from 'preact/hooks'

/** Each role may do all that the ones before it may. */
export const ROLES = ['viewer', 'developer', 'administrator'] as const
export type Role = (typeof ROLES)[number]

/** The role of the user. The server enforces it; pages only hide what it would refuse. */
export const RoleContext = createContext<Role>('administrator')

export function useHasRole(least: Role): boolean {
  return ROLES.indexOf(useContext(RoleContext)) >= ROLES.indexOf(least)
}

/** Shows its content only to users with at least this role. */
export function OnlyFor(props: { readonly least: Role; readonly children: ComponentChildren }) {
  return useHasRole(props.least) ? <>{props.children}</> : null
}
