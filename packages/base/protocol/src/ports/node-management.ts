import type { NodeId } from '../primitives.ts'

/** Result of a group management call. Codes are those of `GroupCode`. */
export interface ManagementResult {
  readonly code: number
  readonly message: string
  /** Status from `queryGroupStatus`: INEXISTENT, STOPPING, RUNNING, STOPPED, DELETED or UNKNOWN. */
  readonly status?: string
}

/** Settings of a new group. The caller has validated their format. */
export interface NewGroup {
  readonly groupId: number
  /** Milliseconds. */
  readonly timestamp: bigint
  readonly sealers: readonly NodeId[]
  readonly isFreeStorage: boolean
}

/** Creates, starts and stops groups while the node runs. Failures are results; no method rejects. */
export interface GroupManagement {
  generateGroup(group: NewGroup): Promise<ManagementResult>
  startGroup(groupId: number): Promise<ManagementResult>
  stopGroup(groupId: number): Promise<ManagementResult>
  removeGroup(groupId: number): Promise<ManagementResult>
  recoverGroup(groupId: number): Promise<ManagementResult>
  queryGroupStatus(groupId: number): Promise<ManagementResult>
}

/** Changes a running node for its operator. */
export interface NodeManagement {
  readonly groups: GroupManagement
  /** Saves a changed list of peers for the next start. Returns an error message after a failure. */
  savePeers(endpoints: readonly string[]): Promise<string | undefined>
}
