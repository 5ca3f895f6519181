/**
 * Who may do what. Every request passes this table.
 * @module
 */

/** Each role may do all that the ones before it may. */
export const WEB_ROLES = ['viewer', 'developer', 'administrator'] as const

/** A viewer reads, a developer also sends transactions, and an administrator also decides for the organisation. */
export type WebRole = (typeof WEB_ROLES)[number]

/** Somebody who has logged in. The name is empty for the link of the command. */
export interface WebUser {
  readonly name: string
  readonly role: WebRole
}

/** The routes that need no login. */
export const PUBLIC_ROUTES: ReadonlySet<string> = new Set([
  'POST /api/login',
  'POST /api/logout',
  'GET /api/session',
  'GET /metrics',
])

/**
 * The least role for a route, for the requests to the node (`requests.ts` sorts them), and for a call of the agent.
 * Whatever has no line here is only for administrators. A call that a viewer may not make is logged.
 */
const LEAST_ROLES: ReadonlyMap<string, WebRole> = new Map<string, WebRole>([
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

  ['POST /api/alliance', 'viewer'],
  ['alliance directory', 'viewer'],
  ['alliance history', 'viewer'],
  ['alliance holdings', 'viewer'],
  ['alliance inbox', 'viewer'],
  ['alliance view', 'viewer'],
  ['alliance registerKey', 'developer'],
])

export function leastRoleOf(operation: string): WebRole {
  return LEAST_ROLES.get(operation) ?? 'administrator'
}

export function mayDo(role: WebRole, operation: string): boolean {
  return WEB_ROLES.indexOf(role) >= WEB_ROLES.indexOf(leastRoleOf(operation))
}

/** The role with this name, in any letter case. */
export function roleOf(text: string): WebRole | undefined {
  return WEB_ROLES.find((one) => one === text.trim().toLowerCase())
}
