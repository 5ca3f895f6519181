/**
 * What the commands for a stolen key work with. They sign as the owner of the folder, beside the service and without its rules.
 * @module
 */
import { Connection } from '../business/connection.ts'
import type { Group } from '../business/group.ts'
import { safe } from '../commands/desk.ts'
import { fail } from '../errors.ts'
import type { NamedMember, ServiceInit } from '../host.ts'

/** The agent and the terminal. Addresses have `0x`. */
export interface EmergencyParts {
  readonly init: ServiceInit
  /** Retires an account in all groups, names its successor, and tells the user. */
  readonly replace: (old: string, by: string) => Promise<void>
  /** The accounts of the member that only a former root key has registered, and that are not retired. */
  readonly inherited: () => Promise<readonly string[]>
  readonly confirm: (warning: string) => Promise<boolean>
  readonly onProgress: (text: string) => void
  readonly onReport: (line: string) => void
}

export class Emergency {
  readonly parts: EmergencyParts
  readonly connection: Connection
  /** What a person must still see to. */
  readonly left: string[] = []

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
    const hosted = (await this.connection.hostedGroups()).filter(({ mayWrite }) => mayWrite)
    return Promise.all(hosted.map(({ number }) => this.connection.group(number)))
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
