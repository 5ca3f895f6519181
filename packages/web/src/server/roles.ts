/**
 * Who may do what. Every request passes this table.
 * @module
 */

import type { Right } from '@bcos-ts/service/internal'

/** Every role may do what a viewer may, and an administrator may do everything. */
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
 * A viewer reads the chain, and a developer also sends transactions with own keys. With the service of the member, an auditor reads
 * amounts and documents, a clerk also pays, and an application also uses contracts. An operator decides in the inbox.
 */
export type WebRole = (typeof WEB_ROLES)[number]

/** Somebody who has logged in. The name is empty for the link of the command. */
export interface WebUser {
  readonly name: string
  readonly role: WebRole
  /** Changes when the name gets another password, or belongs to another person. */
  readonly credential?: string
  /** Set for an API token, which can request operations but never approve them. */
  readonly isProgram?: boolean
}

/** The routes that need no login. */
export const PUBLIC_ROUTES: ReadonlySet<string> = new Set([
  'POST /api/login',
  'POST /api/logout',
  'GET /api/session',
  'GET /api/oidc/start',
  'GET /api/oidc/callback',
  'GET /metrics',
])

/**
 * The least role for a route, for the requests to the node (`requests.ts` sorts them), and for a call of the agent.
 * Whatever has no line here is only for administrators. A call that a viewer may not make is logged.
 */
const LEAST_ROLES: ReadonlyMap<string, WebRole> = new Map<string, WebRole>([
  ['GET /api/backups', 'operator'],
  ['POST /api/backups', 'operator'],
  ['GET /api/history', 'viewer'],
  ['GET /api/keys', 'viewer'],
  ['POST /api/keys', 'developer'],
  ['GET /api/names', 'viewer'],
  ['GET /api/setup', 'viewer'],
  ['GET /api/sources', 'viewer'],
  ['GET /api/times', 'viewer'],
  ['GET /api/verify', 'viewer'],
  ['POST /api/verify', 'developer'],
  ['GET /solidity', 'viewer'],
  ['POST /api/compile', 'viewer'],
  ['POST /api/evidence', 'viewer'],
  ['POST /api/examine', 'viewer'],

  ['POST /api/rpc', 'viewer'],
  ['rpc read', 'viewer'],
  ['rpc submit', 'developer'],
  ['rpc documents', 'developer'],
  ['rpc upload', 'developer'],

  ['POST /api/alliance', 'viewer'],
  ['alliance directory', 'viewer'],
  ['alliance history', 'viewer'],
  ['alliance holdings', 'viewer'],
  ['alliance inbox', 'viewer'],
  ['alliance view', 'viewer'],
  ['alliance registerKey', 'developer'],
])

function leastRoleOf(operation: string): WebRole {
  return LEAST_ROLES.get(operation) ?? 'administrator'
}

/** What a role may do beyond {@link LEAST_ROLES}. */
const FURTHER: Readonly<Partial<Record<WebRole, readonly string[]>>> = {
  clerk: ['rpc documents', 'rpc upload'],
  auditor: ['rpc documents'],
  operator: ['alliance decide'],
}

/** A developer has none, because it must not gain the money of the organisation with a new release. */
const SERVICE_RIGHTS: Readonly<Record<WebRole, readonly Right[]>> = {
  viewer: [],
  developer: [],
  operator: [],
  auditor: ['read'],
  clerk: ['read', 'pay'],
  application: ['read', 'pay', 'contracts'],
  administrator: ['read', 'pay', 'contracts', 'manage'],
}

export function mayDo(role: WebRole, operation: string): boolean {
  const least = leastRoleOf(operation)
  return (
    ['administrator', least].includes(role) ||
    least === 'viewer' ||
    FURTHER[role]?.includes(operation) === true
  )
}

/** The roles that may do an operation, as text. */
export function rolesFor(operation: string): string {
  const roles = WEB_ROLES.filter((role) => mayDo(role, operation))
  return new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(roles)
}

/** What a role may do with the service of the member. */
export const rightsOf = (role: WebRole): readonly Right[] => SERVICE_RIGHTS[role]

/** The role with this name, in any letter case. */
export function roleOf(text: string): WebRole | undefined {
  return WEB_ROLES.find((one) => one === text.trim().toLowerCase())
}
