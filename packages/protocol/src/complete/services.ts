/**
 * A group and a node as JSON-RPC and telemetry use them, and what stands in for a method that an older one lacks.
 * @module
 */
import type {
  GroupService,
  NodeService,
  StateInspector,
  Synchronizer,
  TxPool,
} from '../ports/index.ts'
import {
  type CompleteChain,
  completeChain,
  type CompletePool,
  completePool,
  type CompleteSync,
  completeSync,
} from './group-parts.ts'
import { type Complete, type Completer, completer, forwarding, missing } from './with-defaults.ts'

const INSPECTOR = ['forClient', 'simulateBlocks'] as const

/** A state inspector inside the node. */
export interface CompleteInspector extends Complete<StateInspector, 'simulateBlocks'> {
  forClient(client: string): StateInspector
}

/** An older inspector serves all clients from one queue. */
export const completeInspector: Completer<
  StateInspector,
  CompleteInspector,
  (typeof INSPECTOR)[number]
> = /* @__PURE__ */ completer(INSPECTOR, (inspector: StateInspector) => ({
  forClient: () => inspector,
  simulateBlocks: missing('inspector', 'simulateBlocks'),
}))

const GROUP = [
  'callAsync',
  'servesPast',
  'clockOffsetMs',
  'backup',
  'rowsOf',
  'segments',
  'timesOf',
] as const

/** A group inside the node. Public types of `@bcos-ts/rpc` contain it, so later methods stay optional here too. */
export interface CompleteGroup extends Complete<GroupService, (typeof GROUP)[number]> {
  readonly chain: CompleteChain
  readonly pool: TxPool & Omit<CompletePool, 'dueBytes'>
  readonly sync: Synchronizer & Omit<CompleteSync, 'yieldTo'>
}

const completeMethods = /* @__PURE__ */ completer(
  GROUP,
  (group: GroupService): Pick<CompleteGroup, (typeof GROUP)[number]> => ({
    callAsync: (request) => group.callApart?.(request) ?? group.call(request),
    servesPast: () => false,
    clockOffsetMs: () => undefined,
    backup: () => undefined,
    rowsOf: () => undefined,
    segments: () => undefined,
    timesOf: () => undefined,
  }),
)

const groups = new WeakMap<GroupService, CompleteGroup>()

/** An older group answers calls on its own thread, and has no backups, rows or measurements to show. */
export function completeGroup(given: GroupService): CompleteGroup {
  const known = groups.get(given)
  if (known !== undefined) return known
  const group = completeMethods(given)
  // Some groups have their parts only while they run, so each part is completed when it is asked for.
  const complete = forwarding(group, {
    get chain() {
      return completeChain(given.chain)
    },
    get pool() {
      return completePool(given.pool)
    },
    get sync() {
      return completeSync(given.sync)
    },
  })
  groups.set(given, complete).set(complete, complete)
  return complete
}

/** A node inside its own packages. */
export interface CompleteNode extends Complete<NodeService, 'waitingGroups'> {
  groups(): readonly CompleteGroup[]
  group(id: number): CompleteGroup | undefined
  onGroupChange(
    listener: (event: { readonly group: CompleteGroup; readonly isRunning: boolean }) => void,
  ): () => void
}

/** A node as telemetry sees it. */
export type MonitoredNode = Complete<CompleteNode, 'stallOf'>

/** An older node has no groups that wait, and reports no stall. Its groups are completed too. */
export function completeNode(node: NodeService): MonitoredNode {
  return forwarding(node, {
    groups: () => node.groups().map(completeGroup),
    group: (id) => {
      const group = node.group(id)
      return group && completeGroup(group)
    },
    waitingGroups: () => node.waitingGroups?.() ?? [],
    stallOf: (groupId) => node.stallOf?.(groupId),
    onGroupChange: (listener) =>
      node.onGroupChange((event) => listener({ ...event, group: completeGroup(event.group) })),
  } satisfies Partial<MonitoredNode>)
}
