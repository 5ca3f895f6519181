/**
 * Distribution trees (protocol/p2p). All nodes compute the same tree from a list. A node that cannot be reached is
 * replaced by its children or by its parents.
 * @module
 */
import type { NodeId } from './primitives.ts'

/** Default number of children of a node in a broadcast tree. */
export const TREE_WIDTH = 3

/** A tree of positions, independent of the nodes at them. */
export interface Tree {
  readonly nodeAt: (position: number) => NodeId | undefined
  /** The last position. */
  readonly last: number
  readonly width: number
  readonly reachable: ReadonlySet<NodeId>
}

/** The nearest reachable descendants of a position. */
export function childrenOf(tree: Tree, position: number): readonly NodeId[] {
  const found: NodeId[] = []
  const first = position * tree.width + 1
  const last = Math.min(first + tree.width - 1, tree.last)
  for (let child = first; child <= last; child++) {
    const node = tree.nodeAt(child)
    if (node !== undefined && tree.reachable.has(node)) found.push(node)
    else found.push(...childrenOf(tree, child))
  }
  return found
}

/** All reachable ancestors of a position, the nearest first. */
export function ancestorsOf(tree: Tree, position: number): readonly NodeId[] {
  const found: NodeId[] = []
  for (let at = position; at > 0;) {
    // Rounded towards zero: 0 is the parent of the positions 1 to width.
    at = Math.trunc((at - 1) / tree.width)
    const node = tree.nodeAt(at)
    if (node !== undefined && tree.reachable.has(node)) found.push(node)
  }
  return found
}

/** The tree over the consensus nodes for transactions and, in rPBFT, for proposals (protocol/p2p §16). */
export interface ConsensusTree {
  readonly self: NodeId
  /** Ascending. */
  readonly consensusNodes: readonly NodeId[]
  readonly reachable: ReadonlySet<NodeId>
  readonly width?: number
}

/** The nodes below and above one node in a broadcast tree. */
export interface TreePlace {
  readonly children: readonly NodeId[]
  /** All parents up to the root. */
  readonly ancestors: readonly NodeId[]
}

const NOWHERE: TreePlace = { children: [], ancestors: [] }

/** Position of this node in a distribution that started at `startIndex`; none for nodes outside of the list. */
export function placeInTree(tree: ConsensusTree, startIndex: number): TreePlace {
  const { consensusNodes, self } = tree
  const count = consensusNodes.length
  const own = consensusNodes.indexOf(self)
  if (own < 0) return NOWHERE
  // The list may have become shorter since the index was chosen.
  const position =
    own >= startIndex ? own - startIndex : (own + count - (startIndex % count)) % count
  const whole = wholeTree(tree, startIndex)
  return { children: childrenOf(whole, position), ancestors: ancestorsOf(whole, position) }
}

/** The list as a tree with the node at `startIndex` as root. */
export function wholeTree(tree: ConsensusTree, startIndex: number): Tree {
  const { consensusNodes: nodes, reachable, width = TREE_WIDTH } = tree
  const nodeAt = (position: number): NodeId | undefined =>
    nodes[(position + startIndex) % nodes.length]
  return { nodeAt, last: nodes.length - 1, width, reachable }
}
