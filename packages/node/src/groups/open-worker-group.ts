import { importFormerNode } from '@bcos-ts/chain-data'
import type { KeyPair } from '@bcos-ts/crypto'
import type { VersionRules } from '@bcos-ts/protocol'
import { type AboutNode, WorkerGroup } from '@bcos-ts/workers'
import type { GroupSettings } from '../config/group-settings.ts'
import type { NodeConfig } from '../config/node-config.ts'
import { OwnThreadNotOfferedError } from '../errors.ts'
import { assertOffered } from '../parts/features.ts'
import { groupPartsOf } from '../parts/group-parts.ts'
import { archiveOf } from './archive-of.ts'
import type { GroupComponents } from './group-components.ts'
import type { ManagedGroup } from './group-manager.ts'
import { backupsInThreads, threadProgramOf } from './group-threads.ts'

/** What the thread of a group needs to open it. */
export interface OwnThreadData {
  readonly settings: GroupSettings
  readonly keys: KeyPair
  /** URL of the module of its own threads. */
  readonly entry: string
  readonly nodeRules: VersionRules
  readonly telemetry: NodeConfig['telemetry']
  /** Whether signatures may be verified on other cores. */
  readonly hasSignatureThreads: boolean
}

/**
 * Opens a group on its own thread (`tx_execute.own_thread`). Throws `NODE_OWN_THREAD_NOT_OFFERED`, and the errors of
 * `openGroup`.
 */
export async function openWorkerGroup(
  settings: GroupSettings,
  components: GroupComponents,
  { config, node }: { readonly config: NodeConfig; readonly node: AboutNode },
): Promise<ManagedGroup> {
  const { suite, contracts, traces, signatures } = components
  const { groupId, rules } = settings.genesis
  const parts = groupPartsOf(settings, components)
  assertOffered('own thread', parts, settings)
  // It decides the folder of the database, which the threads get from here.
  const logger = components.logger.child(`g:${groupId}`)
  await importFormerNode({ ...settings, ...components, logger, storage: parts.storage })
  const { data, entry: plain } = threadProgramOf(settings, components)
  const { laneEntry: entry = plain } = contracts
  const own: OwnThreadData = {
    settings,
    keys: keysFor(settings, components),
    entry: entry.href,
    nodeRules: config.rules,
    telemetry: traces && config.telemetry,
    hasSignatureThreads: signatures !== undefined,
  }
  const cipher = components.encryption?.entries
  const group = new WorkerGroup(
    {
      groupId,
      suite,
      rules,
      node,
      entry,
      data: { ...data, own },
      reader: parts.storage.openReader!({ path: data.path, cipher }),
      archive: archiveOf(settings, cipher),
      backups: backupsInThreads(settings, components),
      isLimited: [config.flow, settings.config.flow].some(
        (flow) => flow.outgoingBytesPerSecond !== undefined,
      ),
    },
    components,
  )
  await group.open()
  return group
}

/** A key in a hardware module cannot be read. */
function keysFor({ settingsFile }: GroupSettings, { keys }: GroupComponents): KeyPair {
  try {
    return { secretKey: keys.secretKey, publicKey: keys.publicKey }
  } catch {
    throw new OwnThreadNotOfferedError(
      settingsFile,
      'the key of the node is outside of its process',
    )
  }
}
