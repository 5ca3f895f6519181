/**
 * The shared state of the commands for a lost or stolen key. They sign as the owner of the folder, outside the service and without
 * its approval rules.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { Connection } from '../chain/connection.ts'
import type { Group } from '../chain/group.ts'
import { fail } from '../errors.ts'
import type { NamedMember, ServiceInit } from '../host.ts'
import { safe } from '../text.ts'

/** An auditor's answer to a request to recover one account in one hidden asset, after the account's viewing key was lost. */
export interface RecoveryAnswer {
  readonly group: number
  readonly account: string
  readonly asset: string
  readonly answer: string
}

/** What an emergency command needs from the agent and the terminal. All addresses begin with `0x`. */
export interface EmergencyParts {
  readonly init: ServiceInit
  /** Retires an account in all groups, names its successor, and tells the user. */
  readonly replace: (old: string, by: string) => Promise<void>
  /** Returns the member's accounts that only an earlier root key has registered, and that are not retired. */
  readonly inherited: () => Promise<readonly string[]>
  /** The auditor's answers to this member's requests to recover accounts whose viewing keys are lost. */
  readonly answers?: readonly RecoveryAnswer[] | undefined
  readonly confirm: (warning: string) => Promise<boolean>
  readonly onProgress: (text: string) => void
  readonly onReport: (line: string) => void
}

/** The last backup of the member's previous folder, from before the new root key. A thief may have written it. */
export interface FormerBackup {
  /** The address of the previous root key. */
  readonly rootKey: string
  /**
   * Whether this backup's access policy replaces the one that the new folder has. That is so if the user has chosen a
   * backup other than the newest, or if the new folder's policy is suspected to be out of date.
   */
  readonly isEarlier: boolean
  /** The reasons why the access policy (users, API tokens and approval rules) in this backup may be out of date. */
  readonly doubts: readonly string[]
  readonly secret: string | undefined
  readonly settings: string | undefined
  /** The contents of the key files of the service's accounts, by file name. */
  readonly accounts: ReadonlyMap<string, string>
  /** The addresses of the accounts whose keys the interactive console had. */
  readonly consoleAccounts: readonly string[]
  readonly viewingKeys: readonly string[]
  readonly restoreLogins: () => Promise<void>
}

export class Emergency {
  readonly parts: EmergencyParts
  readonly connection: Connection
  /** The steps that have failed or remain, and that a person must still take care of. */
  readonly left: string[] = []
  /**
   * The numbers of the groups that have not yet given the member's accounts to its new root key. They are skipped, so
   * that they delay no other group.
   */
  readonly skipped: Set<number> = new Set()
  /**
   * Set if the command has asked on the chain to recover accounts whose viewing keys are lost: the new public viewing
   * key for which the auditor must answer.
   */
  announcedKey: string | undefined

  private constructor(parts: EmergencyParts) {
    this.parts = parts
    this.connection = new Connection(parts.init, 'http')
  }

  /** Runs an emergency command, and resolves with the steps that are left for a person. */
  static async run(
    parts: EmergencyParts,
    work: (emergency: Emergency) => Promise<void>,
  ): Promise<readonly string[]> {
    const emergency = new Emergency(parts)
    try {
      await work(emergency)
    } finally {
      await emergency.connection.close()
    }
    return emergency.left
  }

  /** Returns this member as the agent knows it now, bypassing the cache. */
  async self(): Promise<NamedMember> {
    this.connection.refresh()
    const found = (await this.connection.members()).find(({ isSelf }) => isSelf)
    return found ?? fail('SERVICE_UNAVAILABLE', 'this organisation is no member of an alliance yet')
  }

  /** The groups in which the member writes. */
  async groups(): Promise<readonly Group[]> {
    this.connection.refresh()
    const hosted = (await this.connection.hostedGroups()).filter(
      ({ mayWrite, number }) => mayWrite && !this.skipped.has(number),
    )
    return Promise.all(hosted.map(({ number }) => this.connection.group(number)))
  }

  /** Runs one step, and resolves with whether it has succeeded. A failure is added to `left`, and stops no other step. */
  async attempt(group: Group, what: string, work: () => Promise<unknown>): Promise<boolean> {
    try {
      await work()
      return true
    } catch (error) {
      if (!isBcosError(error)) throw error
      await this.leave(group, `${what}: ${error.message}`)
      return false
    }
  }

  async report(group: Group, text: string): Promise<void> {
    this.parts.onReport(safe(`${await group.name()}: ${text}`))
  }

  async leave(group: Group, text: string): Promise<void> {
    this.left.push(safe(`${await group.name()}: ${text}`))
  }
}
