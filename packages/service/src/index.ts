/**
 * The service of a member: payments, offers and documents by name. The web console and the commands run it.
 * @module
 */
export { type ServiceErrorCode, serviceErrorGuide } from './error-guide.ts'
export type { Actor, HostedGroup, MemberHost, NamedMember, ServiceInit } from './host.ts'
