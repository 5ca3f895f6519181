import type { NewGroup } from '@bcos-ts/protocol/internal/ports'
import type { GroupSettings } from '../config/group-settings.ts'
import type { GroupStatus } from './group-life.ts'

/** The extensions that a generated group takes over from the other groups of its node. */
export const SAFE_RULES = ['safe_rules', 'safe_rules_2'] as const
export type SafeRules = (typeof SAFE_RULES)[number]

/**
 * Stores group descriptions and status. Written data are durable when the promise resolves. After a crash during a
 * write, the old or the new content exists.
 */
export interface GroupRegistry {
  /** Groups with a genesis description, ascending. */
  ids(): readonly number[]
  has(groupId: number): { readonly genesis: boolean; readonly settings: boolean }
  /** The stored status text; `undefined` for a group without one. */
  status(groupId: number): string | undefined
  setStatus(groupId: number, status: GroupStatus): Promise<void>
  /**
   * Writes the settings first and the genesis last, because only the genesis defines a group. The group gets the safe rules that
   * the genesis of the first group has, and those that the caller finds in the state of a running group.
   */
  create(group: NewGroup, isInUse?: (name: SafeRules) => boolean): Promise<void>
  /** Reads the settings of a group. Throws the errors of configuration files: `CONFIG_UNREADABLE`, `CONFIG_SYNTAX`, `CONFIG_INVALID_VALUE`. */
  read(groupId: number): GroupSettings
}
