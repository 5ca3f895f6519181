/**
 * States of a group and permitted operations (protocol/groups §2, protocol/json-rpc §15). Pure functions; `GroupManager` executes the
 * operations.
 * @module
 */
import { GroupCode } from '@bcos-ts/protocol/internal'
import type { ManagementResult } from '@bcos-ts/protocol/internal/ports'

/** The text in `.group_status`. */
export type GroupStatus = 'RUNNING' | 'STOPPING' | 'STOPPED' | 'DELETED'

/** Result of `queryGroupStatus`. UNKNOWN: the file contains other text. */
export type GroupState = GroupStatus | 'INEXISTENT' | 'UNKNOWN'

export type GroupOperation = 'start' | 'stop' | 'remove' | 'recover'

const STATUSES: ReadonlySet<string> = new Set<GroupStatus>([
  'RUNNING',
  'STOPPING',
  'STOPPED',
  'DELETED',
])

export function isGroupStatus(word: string): word is GroupStatus {
  return STATUSES.has(word)
}

/** The status in a text with other letter case or one wrong character, which a damaged disk may cause. */
export function closestStatus(text: string): GroupStatus | undefined {
  const word = text.trim().toUpperCase()
  for (const status of STATUSES) {
    if (word.length === status.length && differences(word, status) <= 1 && isGroupStatus(status)) {
      return status
    }
  }
  return undefined
}

function differences(a: string, b: string): number {
  let count = 0
  for (let i = 0; i < b.length; i++) if (a[i] !== b[i]) count++
  return count
}

/**
 * State of a stopped group by its status file. A group that was running or stopping when the process ended is now
 * stopped.
 */
export function restingState(word: string | undefined, hasGenesis: boolean): GroupState {
  if (!hasGenesis) return 'INEXISTENT'
  if (word === undefined) return 'STOPPED'
  if (!isGroupStatus(word)) return 'UNKNOWN'
  return word === 'DELETED' ? 'DELETED' : 'STOPPED'
}

/** Whether a group starts with its node. */
export function startsWithNode(word: string | undefined): boolean {
  return word === undefined || word === 'RUNNING'
}

type Refusal = readonly [code: number, message: string]

const UNKNOWN_WORD: Refusal = [
  GroupCode.internalError,
  'Please check `.group_status` file of the group: it holds none of RUNNING, STOPPING, STOPPED, DELETED',
]

const NOT_FOUND: Refusal = [GroupCode.notFound, 'Group N not found']
const STOPPING: Refusal = [GroupCode.stopping, 'Group N is stopping']
const ALREADY_DELETED: Refusal = [GroupCode.deleted, 'Group N has already been deleted']
const NOT_DELETED: Refusal = [GroupCode.notDeleted, 'Group N has not been deleted']

/** The refusal of each operation in each state of a group. Operations without an entry are permitted. */
const REFUSALS: Readonly<Record<GroupOperation, Partial<Record<GroupState, Refusal>>>> = {
  start: {
    INEXISTENT: [GroupCode.genesisMissing, 'Genesis config file for group N not found'],
    RUNNING: [GroupCode.running, 'Group N is already running'],
    STOPPING,
    DELETED: [GroupCode.deleted, 'Group N has been deleted'],
    UNKNOWN: UNKNOWN_WORD,
  },
  stop: {
    INEXISTENT: NOT_FOUND,
    STOPPED: [GroupCode.stopped, 'Group N has already been stopped'],
    STOPPING,
    DELETED: ALREADY_DELETED,
    UNKNOWN: UNKNOWN_WORD,
  },
  remove: {
    INEXISTENT: NOT_FOUND,
    RUNNING: [GroupCode.running, 'Group N is running'],
    STOPPING,
    DELETED: ALREADY_DELETED,
    UNKNOWN: UNKNOWN_WORD,
  },
  recover: {
    INEXISTENT: NOT_FOUND,
    RUNNING: NOT_DELETED,
    STOPPING: NOT_DELETED,
    STOPPED: NOT_DELETED,
    UNKNOWN: UNKNOWN_WORD,
  },
}

/** Why an operation is not permitted in this state; `undefined` when it is. */
export function refusalOf(
  operation: GroupOperation,
  state: GroupState,
  groupId: number,
): ManagementResult | undefined {
  const [code, message] = REFUSALS[operation][state] ?? []
  if (code === undefined || message === undefined) return undefined
  return { code, message: message.replace('N', String(groupId)) }
}

const DONE: Readonly<Record<GroupOperation | 'generate', string>> = {
  generate: 'generated',
  start: 'started',
  stop: 'stopped',
  remove: 'deleted',
  recover: 'recovered',
}

export function successOf(
  operation: GroupOperation | 'generate',
  groupId: number,
): ManagementResult {
  const message = `Group ${groupId} ${DONE[operation]} successfully`
  return { code: GroupCode.success, message }
}
