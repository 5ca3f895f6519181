/**
 * The parts of an agent that only other packages of bcos-ts use. Node.js only. It can change in any release.
 * @module
 */
export * from './agent/index.ts'
export { declareThroughMember } from './inbox/additional-node-signer.ts'
export { readTrusteeOffer } from './agent/check-invitation.ts'
export { AgentControl, type AgentControlInit } from './control/agent-control.ts'
export { type ControlAddress, ControlServer } from './control/server.ts'
export type { ActualRoles, GroupPlan, NetworkPlan, RoleStep } from './log/plan.ts'
export { type RuleStep, stepsOf } from './log/steps.ts'
export { AllianceAgent } from './agent/agent.ts'
export type { AgentInit } from './agent/agent-init.ts'
export { checkInvitation } from './agent/check-invitation.ts'
export { InviterLog } from './agent/inviter-log.ts'
export type {
  AccountOwner,
  AccountPlace,
  AgentMemory,
  GroupRules,
  NodeHost,
  StatementLog,
} from './agent/ports.ts'
export { JoinServer } from './agent/join-server.ts'
export { register, registeredAccounts } from './agent/accounts.ts'
export { NodeReconciler } from './agent/node-reconciler.ts'
export { executedGroups, forwardingPlan } from './agent/own-groups.ts'
export { Seats } from './agent/seats.ts'
export { memberSteps } from './log/member-steps.ts'
