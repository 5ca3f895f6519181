/**
 * The agent of an organisation: joins an alliance, follows its log and controls the node. Node.js only.
 * @module
 */
export { AgentControl, type AgentControlInit } from '../control/agent-control.ts'
export { type ControlAddress, ControlServer, type ControlServerInit } from '../control/server.ts'
export type { ActualRoles, GroupPlan, NetworkPlan, RoleStep } from '../log/plan.ts'
export type { MemberStep } from '../log/member-steps.ts'
export type { RuleStep } from '../log/steps.ts'
export { AllianceAgent } from './agent.ts'
export type { AgentInit } from './agent-init.ts'
export { checkInvitation } from './check-invitation.ts'
export { InviterLog, type InviterLogInit } from './inviter-log.ts'
export type {
  AccountOwner,
  AccountPlace,
  AgentMemory,
  GroupRules,
  MemoryStore,
  NodeHost,
  StatementLog,
} from './ports.ts'
export { type JoinEndpoint, JoinServer, type JoinServerInit } from './join-server.ts'
export { Recovery } from './recovery.ts'
