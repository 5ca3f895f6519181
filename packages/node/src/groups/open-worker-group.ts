import { importCppNode } from '@bcos-ts/chain-data/internal'
import type { KeyPair } from '@bcos-ts/crypto'
import { type AboutNode, WorkerGroup } from '@bcos-ts/workers/internal'
import type { GroupSettings } from '../config/group-settings.ts'
import type { NodeConfig } from '../config/node-config.ts'
import type { OwnThreadData } from '../config/thread-data.ts'
import { OwnThreadNotOfferedError } from '../errors.ts'
import { assertOffered, whyNot } from '../parts/features.ts'
import { groupPartsOf } from '../parts/group-parts.ts'
import { archiveOf } from './archive-of.ts'
import { allowFormerMemberReads } from './former-member.ts'
import type { GroupComponents } from './group-components.ts'
import type { ManagedGroup } from './group-manager.ts'
import { backupsInThreads, threadProgramOf } from './group-threads.ts'

/** The limit of threads for groups that mostly wait, for an HSM or a database server. Such threads need no cores, but each needs memory. */
const WAITING_THREADS_MAX = 8
const KEY_OUTSIDE = 'the key of the node is outside of its process'

/**
 * Whether a group runs on its own thread. Without `tx_execute.own_thread` it does if the node gives threads (`max`), one is free, and its
 * parts allow it. A group that waits for an HSM or a database server needs no free core for that. The log says why not.
 */
export function getsThread(
  settings: GroupSettings,
  components: GroupComponents,
  { max, used }: { readonly max: number | undefined; readonly used: number },
): boolean {
  const { execution, requested = [] } = settings.config
  const { groupId: groupID } = settings.genesis
  if (execution.hasOwnThread === true) {
    components.logger.info('The group runs on its own thread', { groupID })
    return true
  }
  if (max === undefined || requested.includes('tx_execute.own_thread')) return false
  const waitsOutside =
    components.keys.token !== undefined || settings.config.storage.database !== undefined
  if (max === 0 && !waitsOutside) return false
  const taken =
    used < (waitsOutside ? Math.max(max, WAITING_THREADS_MAX) : max)
      ? undefined
      : `${used} groups have threads, and there are no more cores`
  const reason = whyNoThread(settings, components) ?? taken
  const where = reason === undefined ? 'its own thread' : 'the thread of the node'
  const fields = { groupID, ...(reason !== undefined && { reason }) }
  components.logger.info(`The group runs on ${where}`, fields)
  return reason === undefined
}

function whyNoThread(settings: GroupSettings, components: GroupComponents): string | undefined {
  if (keysOf(components) === undefined) return KEY_OUTSIDE
  const hasMethods = Object.keys(components.parts?.rpcMethods ?? {}).length > 0
  if (hasMethods) return 'own JSON-RPC methods may need the group on the thread of the node'
  return whyNot('own thread', groupPartsOf(settings, components))
}

/**
 * Opens a group on its own thread (`tx_execute.own_thread`). Throws `NODE_OWN_THREAD_NOT_OFFERED`, and the errors of
 * `openGroup`.
 */
export async function openWorkerGroup(
  settings: GroupSettings,
  components: GroupComponents,
  {
    config,
    node,
    cores,
  }: Pick<OwnThreadData, 'cores'> & { readonly config: NodeConfig; readonly node: AboutNode },
): Promise<ManagedGroup> {
  const { suite, contracts, traces, signatures } = components
  const { groupId, rules } = settings.genesis
  const parts = groupPartsOf(settings, components)
  assertOffered('own thread', parts, settings)
  const keys = keysOf(components)
  if (keys === undefined) throw new OwnThreadNotOfferedError(settings.settingsFile, KEY_OUTSIDE)
  const logger = components.logger.child(`g:${groupId}`)
  const { dataFolder, genesis } = settings
  const { encryption } = components
  // The import decides in which folder the database is, so it comes before the threads are given that folder.
  await importCppNode({ dataFolder, genesis, suite, encryption, logger, storage: parts.storage })
  const { data, entry: plain } = threadProgramOf(settings, components)
  const { laneEntry: entry = plain } = contracts
  const own: OwnThreadData = {
    settings,
    keys,
    entry: entry.href,
    nodeRules: config.rules,
    telemetry: traces && config.telemetry,
    hasSignatureThreads: signatures !== undefined,
    cores,
  }
  const cipher = encryption?.entries
  const group = new WorkerGroup(
    {
      groupId,
      suite,
      rules,
      node,
      entry,
      data: { ...data, own },
      reader: parts.storage.openReader!({ path: data.path, cipher, failsFast: true }),
      archive: archiveOf({ ...settings, neverBlocks: true, suite }, cipher, components.metrics),
      backups: backupsInThreads(settings, components),
      isLimited: [config.flow, settings.config.flow].some(
        (flow) => flow.outgoingBytesPerSecond !== undefined,
      ),
    },
    components,
  )
  await group.open()
  return allowFormerMemberReads(group, settings)
}

/** The node's key in a form that a thread can get, if there is one. A thread can open a key in an HSM, but not call the signer of a program. */
function keysOf({ keys }: GroupComponents): KeyPair | string | undefined {
  if (keys.token !== undefined) return keys.token.address
  try {
    return { secretKey: keys.secretKey, publicKey: keys.publicKey }
  } catch {
    return undefined
  }
}
