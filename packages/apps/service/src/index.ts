/**
 * The service of a member, which holds its keys and makes payments, offers and document transfers to other members by
 * name. The member's agent runs it, and the web console and the commands call it.
 * @module
 */
export { type ServiceErrorCode, serviceErrorGuide } from './error-guide.ts'
export type { Actor, HostedGroup, MemberHost, NamedMember, ServiceInit } from './host.ts'
