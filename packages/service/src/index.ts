/**
 * The service of a member: payments, offers and documents by name. The agent runs it, and the web console and the commands call it.
 * @module
 */
export { type ServiceErrorCode, serviceErrorGuide } from './error-guide.ts'
export type {
  Actor,
  GuardsInLog,
  GuardsVersion,
  HostedGroup,
  MemberHost,
  NamedMember,
  ServiceInit,
} from './host.ts'
