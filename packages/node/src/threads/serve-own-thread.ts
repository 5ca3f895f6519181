import { hostname } from 'node:os'
import { createDataEncryption } from '@bcos-ts/chain-data/internal'
import {
  systemClock,
  systemRandom,
  systemTimers,
  type WorkerChannel,
} from '@bcos-ts/common/internal'
import { plannedCores } from '@bcos-ts/common/internal/threads'
import { type BatchSuite, inlineSignatureBatches } from '@bcos-ts/crypto/internal'
import { openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import { JsonRpc } from '@bcos-ts/rpc'
import { TraceExporter } from '@bcos-ts/telemetry'
import {
  type GroupHost,
  type GroupOwner,
  type GroupThread,
  type GroupThreadData,
  type OpenedGroup,
  serveGroup,
  serviceOfGroups,
} from '@bcos-ts/workers/internal'
import type { OwnThreadData } from '../config/thread-data.ts'
import type { GroupComponents } from '../groups/group-components.ts'
import { openGroup } from '../groups/open-group.ts'
import { SIGNATURE_DEADLINE_MS } from '../open-keys.ts'

interface OwnThreadInit
  extends GroupThreadData, OwnThreadData, Pick<GroupComponents, 'parts' | 'contracts'> {
  readonly suite: BatchSuite
  readonly dataKey: Uint8Array | undefined
}

/** Runs a group on this thread. */
export function serveOwnThread(init: OwnThreadInit, owner: WorkerChannel<GroupOwner>): GroupThread {
  const inlineSignatures = init.hasSignatureThreads ? inlineSignatureBatches(init.suite) : undefined
  return serveGroup({ ...init, inlineSignatures, open: (host) => open(init, host) }, owner)
}

async function open(init: OwnThreadInit, host: GroupHost): Promise<OpenedGroup> {
  const { settings, node, suite, parts, contracts, dataKey, telemetry } = init
  const keys = typeof init.keys === 'string' ? openPrivateKey(init.keys) : init.keys
  keys.token?.setDeadline?.(SIGNATURE_DEADLINE_MS)
  const { logger, metrics, network, signatures } = host
  const system = { clock: systemClock, timers: systemTimers, random: systemRandom }
  const traces =
    telemetry &&
    new TraceExporter(
      { ...telemetry, node: { id: node.nodeId, name: hostname() } },
      { ...system, logger, metrics },
    )
  const group = await openGroup(settings, {
    ...host,
    ...system,
    suite,
    cores: init.cores,
    hasStages: (init.cores ?? plannedCores()) >= 4,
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
  // The debug and txpool methods are always on here, because the thread of the node has already checked their settings.
  const ethereum = { hasDebug: true, hasTxpool: true }
  return {
    group,
    foundations: traces === undefined ? [] : [traces],
    rpc: new JsonRpc(services, logger, { metrics, methods: parts?.rpcMethods, ethereum }),
  }
}
