import type { Clock, Logger, Timers } from '@bcos-ts/common'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import type { Phase } from '../control/view.ts'
import type { Invitation } from '../invitation.ts'
import type { Approvals, Organisation, Protection } from '../log/content.ts'
import type { InviterLog } from './inviter-log.ts'
import type { AgentMemory, MemoryStore, NodeHost } from './ports.ts'
import type { Recovery } from './recovery.ts'

/** The organisation and the parts of an {@link AllianceAgent}. */
export interface AgentInit {
  readonly organisation: Organisation
  /** Keys of its authority. */
  readonly keys: KeyPair
  readonly suite: CryptoSuite
  /** How it came to the alliance. */
  readonly origin:
    | { readonly kind: 'founder'; readonly title: string; readonly approvals: Approvals }
    | { readonly kind: 'candidate'; readonly invitation: Invitation; readonly inviter: InviterLog }
  /** For a founder: what the genesis of its node enforces. @default 'open' */
  readonly protection?: Protection | undefined
  /** For the agent of a further node: the id of its organisation. It only follows the log, and `keys` sign nothing. */
  readonly furtherNodeOf?: string | undefined
  /** The public viewing key that it names if it is invited as a regulator, 66 hexadecimal digits. */
  readonly viewingKey?: string | undefined
  /** The address of the key in its present recovery file, if it has one. */
  readonly recoveryKey?: () => string | undefined
  readonly host: NodeHost
  /** Reports the present block of the first group and each new one, until the result is called. Without it, an idle agent polls. */
  readonly onBlock?: ((listener: () => void) => () => void) | undefined
  /** New links to the other members, for the announcement of the next node when the revoked one is cut off. */
  readonly otherMembers?: () => readonly Pick<Recovery, 'announceSuccessor' | 'close'>[]
  readonly memory: MemoryStore
  /** Called when the organisation has a new node. This agent has ended then, and another one must start. */
  readonly onReplaced?: () => void
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
}

/** Where an agent continues after its start. */
export function firstPhase({ origin }: AgentInit, { isMember }: AgentMemory): Phase {
  if (isMember !== undefined) return isMember ? 'member' : 'former'
  return origin.kind === 'founder' ? 'founding' : 'asking'
}
