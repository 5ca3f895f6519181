/**
 * Chooses the peers to which a node sends a packet in a distribution tree (protocol/p2p). Covers
 * transactions that start at this node, even if it is no consensus node, and status messages.
 * @module
 */
import {
  ancestorsOf,
  childrenOf,
  type ConsensusTree,
  type NodeId,
  placeInTree,
  type Tree,
  TREE_WIDTH,
  wholeTree,
} from '@bcos-ts/protocol/internal'

/**
 * The first receivers of a packet that starts at this node. `startIndex` is this node's index among the consensus
 * nodes, or any index if it is not one of them.
 */
export function firstTargets(tree: ConsensusTree, startIndex: number): readonly NodeId[] {
  const { consensusNodes, self, reachable } = tree
  if (consensusNodes.includes(self)) return placeInTree(tree, startIndex).children
  const start = consensusNodes[startIndex]
  if (start !== undefined && reachable.has(start)) return [start]
  // The start node is unreachable, so the packet goes to its children. `startIndex` serves as both
  // the position in the tree and the tree's offset, because C++ nodes do that and their receivers
  // expect it.
  return childrenOf(wholeTree(tree, startIndex), startIndex)
}

/** The trees for status messages: one below each consensus node (protocol/p2p §18). */
export interface StatusTree extends ConsensusTree {
  /** Sealers and observers, ascending. */
  readonly members: readonly NodeId[]
}

/**
 * The members are divided into ranges, one per consensus node. This is one such range, whose
 * members get their status messages through a tree below that node.
 */
export interface StatusSlot {
  /** Index of the range's first member in `members`. */
  readonly start: number
  /** The last position in the tree. The consensus node has position 0, and the members have 1 and above. */
  readonly last: number
}

export function statusSlot(tree: StatusTree): StatusSlot | undefined {
  const { members, consensusNodes, self } = tree
  const own = consensusNodes.indexOf(self)
  const index = members.indexOf(self)
  if (consensusNodes.length === 0 || (own < 0 && index < 0)) return undefined
  const size = Math.ceil(members.length / consensusNodes.length)
  const wanted = own >= 0 ? size * own : Math.trunc(index / size) * size
  const start = Math.min(wanted, members.length - 1)
  return { start, last: Math.min(start + size - 1, members.length - 1) - start + 1 }
}

/**
 * The peers to which this node sends its status message. The tree omits a few members, which get
 * statuses only from randomly chosen peers.
 */
export function statusTargets(tree: StatusTree): readonly NodeId[] {
  const slot = statusSlot(tree)
  if (slot === undefined) return []
  const { members, consensusNodes, self, reachable, width = TREE_WIDTH } = tree
  // Position 0 of the tree is its consensus node. That node is left out here, because it gets its
  // statuses from other peers.
  const nodeAt = (position: number): NodeId | undefined =>
    position === 0 ? undefined : members[(position + slot.start - 1) % members.length]
  const slotTree: Tree = { nodeAt, last: slot.last, width, reachable }
  const targets = new Set<NodeId>()
  if (consensusNodes.includes(self)) {
    for (const node of consensusNodes) if (reachable.has(node)) targets.add(node)
    for (const node of childrenOf(slotTree, 0)) targets.add(node)
  } else {
    const position = members.indexOf(self) + 1 - slot.start
    const [parent] = ancestorsOf(slotTree, position)
    if (parent !== undefined) targets.add(parent)
    for (const node of childrenOf(slotTree, position)) targets.add(node)
  }
  targets.delete(self)
  return [...targets]
}
