/**
 * The service of one member, and what happens to its files. The bank has no agents, so this module is the host of the service.
 * @module
 */
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Clock, type Timers, toHex } from '@bcos-ts/common'
import type { Transport } from '@bcos-ts/sdk'
import type { Actor, MemberHost } from '@bcos-ts/service'
import { LOCAL_ACTOR, ServiceClient, ServiceGateway } from '@bcos-ts/service/internal'
import type { GroupId } from './plan.ts'

/** The chain cannot replace these files. */
const VITAL_FILES = ['keys/service.secret', 'service/settings.json'] as const
export type VitalFile = (typeof VITAL_FILES)[number]

/** `backup` copies the journal. `restore` brings back the last copy, or none. */
export type Maintenance = 'restart' | 'backup' | 'restore'

export interface MemberServiceInit {
  /** No other service uses it. */
  readonly folder: string
  readonly group: GroupId
  /** The name of its member. */
  readonly self: string
  /** The addresses of each member by their labels. `root` is its root key. */
  readonly members: Readonly<Record<string, Readonly<Record<string, string>>>>
  /** The secret keys of its accounts by their labels. */
  readonly keys: Readonly<Record<string, Uint8Array>>
  readonly time: Clock & Timers
  /** Each start of the service gets a new link to its node. */
  readonly connect: () => Transport
}

export class MemberService {
  /** While it is set, every backup of the vital files fails. */
  isBackupBroken = false
  readonly #init: MemberServiceInit
  readonly #home: string
  readonly #backup: string
  #gateway: ServiceGateway

  constructor(init: MemberServiceInit) {
    this.#init = init
    this.#home = join(init.folder, 'alliance')
    this.#backup = join(init.folder, 'backup')
    const accounts = join(this.#home, 'keys', 'service')
    mkdirSync(accounts, { recursive: true })
    for (const [label, secretKey] of Object.entries(init.keys))
      writeFileSync(join(accounts, `${label}.pem`), toHex(secretKey))
    this.#gateway = this.#start()
  }

  /** The folder of the member. */
  get home(): string {
    return this.#home
  }

  /** It is valid until the next start of the service. */
  client(actor: Actor = LOCAL_ACTOR): ServiceClient {
    return new ServiceClient(this.#gateway, actor)
  }

  async maintain(act: Maintenance): Promise<void> {
    await this.stop()
    const [journal, copy] = [join(this.#home, 'service', 'local'), join(this.#backup, 'journal')]
    const [from, to] = act === 'backup' ? [journal, copy] : [copy, journal]
    if (act !== 'restart') rmSync(to, { recursive: true, force: true })
    if (act !== 'restart' && existsSync(from)) cpSync(from, to, { recursive: true })
    this.#gateway = this.#start()
  }

  /** Starts the service without the file. */
  async lose(file: VitalFile): Promise<void> {
    await this.stop()
    rmSync(join(this.#home, file))
    this.#gateway = this.#start()
  }

  /** Writes the settings of the last backup with other members. */
  damageSettings(change: object): void {
    const file = 'service/settings.json'
    const intact: object = JSON.parse(readFileSync(join(this.#backup, file), 'utf8'))
    writeFileSync(join(this.#home, file), JSON.stringify({ ...intact, ...change }))
  }

  has(file: VitalFile): boolean {
    return existsSync(join(this.#home, file))
  }

  /** The file is as old as the last backup that the service has asked for. */
  putBack(file: VitalFile): void {
    cpSync(join(this.#backup, file), join(this.#home, file))
  }

  stop(): Promise<void> {
    return this.#gateway.close()
  }

  #start(): ServiceGateway {
    const { group, time, connect } = this.#init
    const host: MemberHost = {
      members: async () => membersOf(this.#init),
      groups: async () => [{ number: group, name: 'bank', mayWrite: true }],
      register: async () => ({}),
      backUp: async () => this.#backUp(),
      keepKey: async () => void this.#backUp(),
    }
    const place = { folder: this.#home, nodeFolder: this.#home, nodeUrl: '' }
    const parts = { time, transport: connect() }
    return new ServiceGateway({ ...place, host, parts }, { hasThread: false })
  }

  /** Returns the files that only the backup has. */
  #backUp(): readonly string[] {
    if (this.isBackupBroken) throw new Error('the disk of the backup is full')
    for (const file of VITAL_FILES.filter((one) => this.has(one)))
      cpSync(join(this.#home, file), join(this.#backup, file))
    const lost = VITAL_FILES.filter((one) => !this.has(one) && existsSync(join(this.#backup, one)))
    return lost.map((file) => join(this.#home, file))
  }
}

function membersOf({ members, self, group }: MemberServiceInit) {
  return Object.entries(members).map(([name, addresses]) => ({
    name,
    displayName: name,
    isSelf: name === self,
    isFormer: false,
    accounts: Object.entries(addresses).map(([label, address]) =>
      label === 'root' ? { address: `0x${address}` } : { address: `0x${address}`, group, label },
    ),
  }))
}
