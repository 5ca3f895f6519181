/**
 * What the commands for a stolen key work with. They sign as the owner of the folder, beside the service and without its rules.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { Connection } from '../business/connection.ts'
import type { Group } from '../business/group.ts'
import { fail } from '../errors.ts'
import type { NamedMember, ServiceInit } from '../host.ts'
import { safe } from '../text.ts'

/** The auditor's answer for one account in one asset. */
export interface RecoveryAnswer {
  readonly group: number
  readonly account: string
  readonly asset: string
  readonly answer: string
}

/** The agent and the terminal. Addresses have `0x`. */
export interface EmergencyParts {
  readonly init: ServiceInit
  /** Retires an account in all groups, names its successor, and tells the user. */
  readonly replace: (old: string, by: string) => Promise<void>
  /** The accounts of the member that only a former root key has registered, and that are not retired. */
  readonly inherited: () => Promise<readonly string[]>
  /** What an auditor has sent for accounts whose viewing keys are lost. */
  readonly answers?: readonly RecoveryAnswer[] | undefined
  readonly confirm: (warning: string) => Promise<boolean>
  readonly onProgress: (text: string) => void
  readonly onReport: (line: string) => void
}

/** The last backup of the former folder. A thief may have written it. */
export interface FormerBackup {
  /** The address of the former root key. */
  readonly rootKey: string
  /** Whether the user has chosen another backup than the newest, or the guards that the folder has are in doubt. */
  readonly isEarlier: boolean
  /** Why its guards may not be the newest. */
  readonly doubts: readonly string[]
  readonly secret: string | undefined
  readonly settings: string | undefined
  /** The texts of the service's keys, by the names of their files. */
  readonly accounts: ReadonlyMap<string, string>
  /** The addresses of the keys of the console. */
  readonly consoleAccounts: readonly string[]
  readonly viewingKeys: readonly string[]
  readonly restoreLogins: () => Promise<void>
}

export class Emergency {
  readonly parts: EmergencyParts
  readonly connection: Connection
  /** What a person must still see to. */
  readonly left: string[] = []
  /** The numbers of the groups that are not ready. They delay no other group. */
  readonly skipped: Set<number> = new Set()
  /** The public viewing key that waits for the answer of an auditor. */
  announcedKey: string | undefined

  private constructor(parts: EmergencyParts) {
    this.parts = parts
    this.connection = new Connection(parts.init, 'http')
  }

  /** Resolves with what is left to do. */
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

  /** As the agent knows it now. */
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

  /** A step that fails is left to do, and stops no other. Resolves with whether it has succeeded. */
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
    this.parts.onReport(await this.#inGroup(group, text))
  }

  async leave(group: Group, text: string): Promise<void> {
    this.left.push(await this.#inGroup(group, text))
  }

  async #inGroup({ number }: Group, text: string): Promise<string> {
    const { name = number } =
      (await this.connection.hostedGroups()).find((one) => one.number === number) ?? {}
    return safe(`${name}: ${text}`)
  }
}
