/**
 * What a thread of a node gets at its start.
 * @module
 */
import type { DataJob } from '@bcos-ts/chain-data/internal'
import type { KeyPair } from '@bcos-ts/crypto'
import type { VersionRules } from '@bcos-ts/protocol'
import type { GroupThreadData, LaneThreadData } from '@bcos-ts/workers/internal'
import type { GroupSettings } from './group-settings.ts'
import type { NodeConfig } from './node-config.ts'
import type { DatabaseConfig } from './storage-config.ts'

/** How a thread finds the parts and the data of its group. */
export interface GroupData extends LaneThreadData {
  readonly database?: DatabaseConfig | undefined
  /** For a lane: which proofs of hidden payments the group has verified. */
  readonly verdicts?: SharedArrayBuffer | undefined
}

/** What the thread of a group needs to open it. */
export interface OwnThreadData {
  readonly settings: GroupSettings
  /** The key of the node, or its address in an HSM. */
  readonly keys: KeyPair | string
  /** URL of the module that the group's further threads run. */
  readonly entry: string
  readonly nodeRules: VersionRules
  readonly telemetry: NodeConfig['telemetry']
  /** Whether signatures may be verified on other cores. */
  readonly hasSignatureThreads: boolean
  readonly cores: number | undefined
}

/** The role of a thread for the work after a block: writing the storage, or updating the index. */
export type Stage =
  | { readonly role: 'storage' }
  | { readonly role: 'index'; readonly settings: GroupSettings }

/** The role of a thread that only loads the module of parts. */
export interface Probe {
  readonly role: 'probe'
  readonly parts: string
}

/** The data of a thread that verifies hidden payments ahead of their block. */
interface ProofData {
  readonly role: 'proofs'
  readonly verdicts: SharedArrayBuffer
}

type Role =
  /**
   * The role of a lane, or of the thread of long calls. It has no `role` value, because programs pass the data of these threads to
   * `createThreadLanes` themselves.
   */
  | { readonly role?: undefined }
  | { readonly role: 'job'; readonly job: DataJob }
  | { readonly role: 'group'; readonly group: GroupThreadData; readonly own: OwnThreadData }
  | Stage

export type ThreadData = Probe | ProofData | (GroupData & Role)
