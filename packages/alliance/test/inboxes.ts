import { systemRandom } from '@bcos-ts/common'
import type { AllianceAgent } from '../src/agent/agent.ts'
import type { NodeHost } from '../src/agent/ports.ts'
import { AgentControl } from '../src/control/agent-control.ts'
import { RefusedError } from '../src/errors.ts'
import type { InboxMemory, InboxParts } from '../src/inbox/ports.ts'
import type { Content } from '../src/log/content.ts'
import type { TestLog, TestOrganisation } from './organisations.ts'

/** The real control of an organisation, on a log in memory. */
export function controlOf(
  log: TestLog,
  one: TestOrganisation,
  {
    host = {},
    inbox,
    isAdditionalNode = false,
    statuses = new Map(),
  }: {
    readonly statuses?: AllianceAgent['statuses']
    readonly host?: Partial<NodeHost>
    readonly inbox?: InboxParts
    readonly isAdditionalNode?: boolean
  } = {},
): AgentControl {
  const agent = {
    get state() {
      return log.state
    },
    entries: log.entries,
    self: one.id,
    phase: 'member',
    host,
    statuses,
    recoveryKey: one.recoveryKey,
    signText: (text: string) => one.signText(text),
    nodeOwners: new Map(),
    assertCanSign: () => {},
    declare: async (content: Content) => {
      const refusal = log.post(one, content)
      if (refusal !== undefined) throw new RefusedError(refusal)
    },
  }
  const { name, suite } = one
  return new AgentControl({
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the control uses only these members
    agent: agent as unknown as AllianceAgent,
    name,
    suite,
    clock: { nowMs: () => log.nowMs },
    random: systemRandom,
    trusteeChoice: { load: () => one.trustee, save: (choice) => void (one.trustee = choice) },
    ...(inbox && { inbox }),
    ...(isAdditionalNode && { handIn: agent.declare }),
  })
}

export function memoryOfInbox(): InboxParts['memory'] {
  let kept: InboxMemory | undefined
  return { load: () => kept, save: (memory) => void (kept = memory) }
}
