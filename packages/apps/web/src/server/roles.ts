/**
 * The roles of users. Each route and each method of the agent declares the one that it needs.
 * @module
 */

import type { Right } from '@bcos-ts/service/internal'

/** The roles of the console's users. Every role may do what a viewer may, and an administrator may do everything. */
export const WEB_ROLES = [
  'viewer',
  'developer',
  'administrator',
  'clerk',
  'auditor',
  'operator',
  'application',
] as const

/**
 * The role of a user. A viewer reads the chain, and a developer also sends transactions with own keys. With the service of the member, an
 * auditor reads amounts and documents, a clerk also pays, and an application also uses contracts. An operator decides in the inbox.
 */
export type WebRole = (typeof WEB_ROLES)[number]

/** The order in which the pages list the roles. Of several roles of a company login, a person gets only the first. */
export const WEAKEST_FIRST: readonly WebRole[] = [
  'viewer',
  'auditor',
  'operator',
  'developer',
  'clerk',
  'application',
  'administrator',
]

/** Who has first known a password or token: the owner of the files, or a user of the console. A stored login can lack it. */
export type SecretSource = 'owner' | 'user'

/** Somebody who has logged in. The name is empty for the link of the command. */
export interface WebUser {
  readonly name: string
  readonly role: WebRole
  /** Identifies the login behind the name. It changes when the name gets another password, or belongs to another person. */
  readonly credential?: string
  /** Set for an API token, which can request operations but never approve them. */
  readonly isProgram?: boolean
}

/** The roles that may do something, beside the administrator. `viewer` stands for all. */
export type NeededRole = WebRole | readonly WebRole[]

/**
 * The rights of each role in the service. A developer has none, so that upgrading to a new release never gives developers access to the
 * organisation's money.
 */
const SERVICE_RIGHTS: Readonly<Record<WebRole, readonly Right[]>> = {
  viewer: [],
  developer: [],
  operator: [],
  auditor: ['read'],
  clerk: ['read', 'pay'],
  application: ['read', 'pay', 'contracts'],
  administrator: ['read', 'pay', 'contracts', 'manage'],
}

export function mayDo(role: WebRole, needed: NeededRole): boolean {
  return role === 'administrator' || [needed].flat().some((one) => one === role || one === 'viewer')
}

/** The roles that may do an operation, as text. */
export function rolesFor(needed: NeededRole): string {
  const roles = WEB_ROLES.filter((role) => mayDo(role, needed))
  return new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(roles)
}

/** What a role may do with the service of the member. */
export const rightsOf = (role: WebRole): readonly Right[] => SERVICE_RIGHTS[role]

/** The role with this name, in any letter case. */
export function roleOf(text: string): WebRole | undefined {
  return WEB_ROLES.find((one) => one === text.trim().toLowerCase())
}
