import { hostname } from 'node:os'
import { createDataEncryption } from '@bcos-ts/chain-data'
import {
  type Startable,
  systemClock,
  systemRandom,
  systemTimers,
  type WorkerChannel,
} from '@bcos-ts/common'
import { plannedCores } from '@bcos-ts/common/threads'
import type { BatchSuite } from '@bcos-ts/crypto'
import { createSignatureBatches } from '@bcos-ts/crypto/node'
import { JsonRpc } from '@bcos-ts/rpc'
import { TraceExporter } from '@bcos-ts/telemetry'
import {
  type GroupHost,
  type GroupOwner,
  type GroupThread,
  type GroupThreadData,
  type OpenedGroup,
  serveGroup,
} from '@bcos-ts/workers'
import type { GroupComponents } from '../groups/group-components.ts'
import { openGroup } from '../groups/open-group.ts'
import type { OwnThreadData } from '../groups/open-worker-group.ts'
import { serviceOfGroups } from '../service-of-groups.ts'

/** Groups share the other cores. */
const SIGNATURE_THREADS_MAX = 2

interface OwnThreadInit
  extends GroupThreadData, OwnThreadData, Pick<GroupComponents, 'parts' | 'contracts'> {
  readonly suite: BatchSuite
  readonly dataKey: Uint8Array | undefined
}

/** Runs a group on this thread. */
export function serveOwnThread(init: OwnThreadInit, owner: WorkerChannel<GroupOwner>): GroupThread {
  return serveGroup({ ...init, open: (host) => open(init, host) }, owner)
}

async function open(init: OwnThreadInit, host: GroupHost): Promise<OpenedGroup> {
  const { settings, node, suite, keys, parts, contracts, dataKey, telemetry } = init
  const { logger, metrics, network } = host
  const system = { clock: systemClock, timers: systemTimers, random: systemRandom }
  const threads = Math.min(plannedCores() - 1, SIGNATURE_THREADS_MAX)
  const signatures = init.hasSignatureThreads
    ? createSignatureBatches(suite, { threads })
    : undefined
  const traces =
    telemetry &&
    new TraceExporter(
      { ...telemetry, node: { id: node.nodeId, name: hostname() } },
      { ...system, logger },
    )
  const group = await openGroup(settings, {
    ...host,
    ...system,
    suite,
    signatures,
    hasStages: plannedCores() >= 4,
    keys,
    parts,
    contracts,
    traces,
    self: node.nodeId,
    chainId: node.chainId,
    encryption: dataKey && createDataEncryption(suite, dataKey),
  })
  const services = {
    node: serviceOfGroups(node, [group], network),
    suite,
    rules: init.nodeRules,
    signatures,
  }
  const foundations: Startable[] = [{ start: () => {}, stop: () => signatures?.close() }]
  if (traces !== undefined) foundations.push(traces)
  // The thread of the node has checked its switches.
  const ethereum = { hasDebug: true, hasTxpool: true }
  return {
    group,
    foundations,
    rpc: new JsonRpc(services, logger, { metrics, methods: parts?.rpcMethods, ethereum }),
  }
}
