import { isHex } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import { InvalidNodeIdError } from './errors.ts'

const NODE_ID_BYTES = 64

/** The allow list and the deny list of a node. Entries are node ids of 128 hex digits, in either case. */
export interface NodeIdLists {
  /** Allowed nodes. Empty: every node with a valid certificate. */
  readonly allowed?: readonly string[]
  /** Denied nodes. Takes precedence over the allow list. */
  readonly denied?: readonly string[]
}

/** Decides which nodes may connect. The deny list takes precedence. An empty allow list has no effect. */
export class NodeLists {
  #denied: ReadonlySet<NodeId> = new Set()
  #allowed: ReadonlySet<NodeId> = new Set()

  /** Throws {@link InvalidNodeIdError} for an entry that is not a node id. */
  constructor(lists: NodeIdLists) {
    this.replace(lists)
  }

  isAllowed(nodeId: NodeId): boolean {
    if (this.#denied.has(nodeId)) return false
    return this.#allowed.size === 0 || this.#allowed.has(nodeId)
  }

  /** Replaces the allow list and the deny list. For an invalid entry, throws {@link InvalidNodeIdError} and keeps both lists. */
  replace({ allowed = [], denied = [] }: NodeIdLists): void {
    const next = { allowed: readIds(allowed), denied: readIds(denied) }
    this.#allowed = next.allowed
    this.#denied = next.denied
  }
}

function readIds(texts: readonly string[]): Set<NodeId> {
  for (const text of texts) if (!isHex(text, NODE_ID_BYTES)) throw new InvalidNodeIdError(text)
  return new Set(texts.map((text) => text.toLowerCase()))
}
