import type { Clock, Logger, Timers } from '@bcos-ts/common'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import type { Phase } from '../control/view.ts'
import type { Invitation } from '../invitation.ts'
import type { Approvals, Organisation, Protection } from '../log/content.ts'
import type { InviterLog } from './inviter-log.ts'
import type { AgentMemory, MemoryStore, NodeHost } from './ports.ts'
import type { Recovery } from './recovery.ts'

/** The identity and the dependencies of an {@link AllianceAgent}. */
export interface AgentInit {
  readonly organisation: Organisation
  /** The organisation's root key pair. It signs the organisation's statements and the certificates of its nodes. */
  readonly keys: KeyPair
  readonly suite: CryptoSuite
  /** Whether the organisation founds the alliance, or joins it with an invitation. */
  readonly origin:
    | { readonly kind: 'founder'; readonly title: string; readonly approvals: Approvals }
    | { readonly kind: 'candidate'; readonly invitation: Invitation; readonly inviter: InviterLog }
  /**
   * For a founder: the protection that the genesis of group 1 enforces.
   * @default 'open'
   */
  readonly protection?: Protection | undefined
  /**
   * Set for the agent of an additional node, to the id of its organisation. Such an agent has no root key: it only
   * follows the alliance log, and signs no statement with `keys`.
   */
  readonly furtherNodeOf?: string | undefined
  /** The public viewing key that the organisation announces if it is invited as a regulator, as 66 hexadecimal digits. */
  readonly viewingKey?: string | undefined
  /** Returns the address of the key in the organisation's current recovery file, if it has one. */
  readonly recoveryKey?: () => string | undefined
  readonly host: NodeHost
  /**
   * Subscribes to the blocks of group 1, and returns a function that unsubscribes. The listener is called for the
   * current block and each new one. If omitted, an idle agent polls.
   */
  readonly onBlock?: ((listener: () => void) => () => void) | undefined
  /**
   * Opens connections to the other members. If this node is revoked and already cut off, the agent announces its
   * replacement through them.
   */
  readonly otherMembers?: () => readonly Pick<Recovery, 'announceSuccessor' | 'close'>[]
  readonly memory: MemoryStore
  /**
   * Called after the organisation's node was replaced by one with a new key. This agent has stopped by then, and the
   * caller must start a new one.
   */
  readonly onReplaced?: () => void
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
}

/** The phase in which an agent starts, given what it saved in earlier runs. */
export function firstPhase({ origin }: AgentInit, { isMember }: AgentMemory): Phase {
  if (isMember !== undefined) return isMember ? 'member' : 'former'
  return origin.kind === 'founder' ? 'founding' : 'asking'
}
