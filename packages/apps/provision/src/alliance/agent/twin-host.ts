import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type LogEntry, RefusedError } from '@bcos-ts/alliance/internal'
import type {
  ActualRoles,
  AgentMemory,
  AllianceAgent,
  GroupPlan,
  StatementLog,
} from '@bcos-ts/alliance/internal/agent'
import {
  bareHex,
  concatBytes,
  fromHex,
  systemClock,
  textOfSettings,
  toHex,
} from '@bcos-ts/common/internal'
import { openQueryGroup, type QueryGroup } from '@bcos-ts/node/internal/standby'
import { decodeAbi, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { parseIni, withKeys } from '@bcos-ts/protocol/internal/ini'
import { UsageError } from '@bcos-ts/shell/internal'
import { decryptNodeKey } from '../keys/key-copy.ts'
import { prepareNodeKeys, preparedNodeId } from '../keys/next-node.ts'
import { readRootKey, rootFileOf } from '../keys/root-key.ts'
import { filesOf, readJson } from '../settings.ts'
import { timeMsOf } from './chain-log.ts'
import { FileNodeHost, type FileNodeHostInit } from './file-node-host.ts'
import { isWaiting } from './twin-files.ts'
import { keyAfter } from './twin-key.ts'

const SERVER_KEYS = [
  'type',
  'db_ip',
  'db_port',
  'db_username',
  'db_auth_source',
  'db_passwd',
  'db_passwd_file',
  'db_passwd_env',
  'db_tls',
  'db_ca',
  'db_cert',
  'db_key',
]

/**
 * The agent's access to a node that has a twin. While this twin waits, the agent reads the alliance log directly from
 * the shared database, and keeps the node's files ready for a takeover.
 */
export class TwinHost extends FileNodeHost {
  readonly #init: FileNodeHostInit
  readonly #files: ReturnType<typeof filesOf>
  readonly #agent: () => Pick<AllianceAgent, 'state' | 'self'>
  readonly #groups = new Map<number, QueryGroup>()

  constructor(init: FileNodeHostInit, agent: () => Pick<AllianceAgent, 'state' | 'self'>) {
    super(init)
    this.#init = init
    this.#files = filesOf(init.folder)
    this.#agent = agent
  }

  get #isWaiting(): boolean {
    return isWaiting(this.#files.node, systemClock.nowMs())
  }

  get #nextNode(): string | undefined {
    return readJson<AgentMemory>(this.#files.memory).nextNode
  }

  #requireRunning(): void {
    if (this.#isWaiting)
      throw new RefusedError('this twin waits; run the command at the site whose node runs')
  }

  override async chainIds(): ReturnType<FileNodeHost['chainIds']> {
    this.#requireRunning()
    return super.chainIds()
  }

  override openLog(address: string): StatementLog {
    const log = super.openLog(address)
    return {
      read: async (from) => {
        if (this.#isWaiting) return this.#entriesOf(address, from)
        try {
          const entries = await log.read(from)
          await this.close()
          return entries
        } catch (error) {
          // The node is refused if the other twin replaced the node key while this site was off. So read the database.
          if (error instanceof RefusedError) return this.#entriesOf(address, from)
          throw error
        }
      },
      post: async (statement) => {
        this.#requireRunning()
        await log.post(statement)
      },
      blockAt: async (timeMs) => log.blockAt?.(timeMs),
    }
  }

  override async applyGroups(
    wanted: readonly GroupPlan[],
    ended: readonly number[],
  ): Promise<void> {
    if (!this.#isWaiting) return super.applyGroups(wanted, ended)
    return super.applyGroups(
      wanted.filter(({ number }) => !this.hasGroup(number)),
      [],
    )
  }

  /**
   * While this twin waits, reports only the sealers, and only if a key replacement is pending. That lets it keep its
   * old key as long as a group needs that key. A waiting twin never votes.
   */
  override async rolesOf(group: number): Promise<ActualRoles | undefined> {
    if (!this.#isWaiting) return super.rolesOf(group)
    if (this.#nextNode === undefined) return undefined
    const sealers = (await this.#latest(group))?.chain.membership().sealers
    return sealers && { sealers, observers: [], current: new Set(), connected: new Set(sealers) }
  }

  override async prepareNode(): Promise<string> {
    const { folder, nodeId } = this.#init
    if (this.#isWaiting) throw new RefusedError('the twin that runs announces the next key')
    prepareNodeKeys(folder, this.#init, keyAfter(folder, this.#announced ?? nodeId, this.#init))
    return super.prepareNode()
  }

  get #announced(): string | undefined {
    const { state, self } = this.#agent()
    return state.members.get(self)?.place.nodeId
  }

  override async replaceNode(): Promise<void> {
    const { folder, nodeId, isGuomi } = this.#init
    const wanted = this.#nextNode
    const present = readFileSync(
      join(this.#files.conf, isGuomi ? 'gmnode.nodeid' : 'node.nodeid'),
      'utf8',
    ).trim()
    if (![nodeId, present, preparedNodeId(folder, this.#init)].includes(wanted)) {
      const { state, self } = this.#agent()
      const root = await readRootKey(rootFileOf(folder, this.#init, 'key'))
      const keys = [
        ...[nodeId, ...state.revoked.keys()].map((id) => keyAfter(folder, id, this.#init)),
        decryptNodeKey(state.notes?.keyCopies?.get(self)?.copy ?? '', root.keys),
      ].find((one) => one !== undefined && toHex(one.publicKey) === wanted)
      if (keys === undefined || prepareNodeKeys(folder, this.#init, keys) !== wanted) {
        throw new UsageError(
          folder,
          'the twin has a new key that this site lacks; name it with "bcos-ts alliance next-key", or make this folder again with "bcos-ts add-node --twin"',
        )
      }
    }
    await super.replaceNode()
  }

  /**
   * The settings of a new group. They name a database on the server of group 1, derived so that both twins choose the
   * same.
   */
  protected override settingsOf(group: number): string {
    const file = join(this.#files.conf, 'group.1.ini')
    const ini = parseIni(textOfSettings(readFileSync(file)), file)
    const entries = SERVER_KEYS.flatMap((key) => ini.entry(`storage.${key}`) ?? [])
    return withKeys(super.settingsOf(group).replaceAll(/^ *db_\w+=.*\n/gm, ''), 'storage', {
      ...Object.fromEntries(entries.map(({ key, value }) => [key, value])),
      db_name: `${ini.text('storage.db_name', '')}_${group}`,
    })
  }

  override async close(): Promise<void> {
    const open = [...this.#groups.values()]
    this.#groups.clear()
    for (const group of open) await group.stop()
  }

  async #latest(number: number): Promise<QueryGroup | undefined> {
    const group = this.#groups.get(number) ?? (await openQueryGroup(this.#files.config, number))
    if (group !== undefined) this.#groups.set(number, group)
    await group?.refresh()
    return group
  }

  async #entriesOf(address: string, from: number): Promise<readonly LogEntry[]> {
    const group = await this.#latest(1)
    if (group === undefined)
      throw new UsageError(this.#files.conf, 'a twin needs group 1 in a database server')
    const call = (signature: string, input: Uint8Array = new Uint8Array()): Uint8Array => {
      const data = concatBytes(selectorOf(signature, this.#init.account.suite), input)
      return group.call({ from: ZERO_ADDRESS, to: bareHex(address), data, value: 0n }).output
    }
    const [count] = decodeAbi(['uint256'], call('count()'))
    if (from >= Number(count)) return []
    const [time, bytes] = decodeAbi(
      ['uint256', 'bytes'],
      call('at(uint256)', encodeAbi(['uint256'], [from])),
    )
    return [
      { timeMs: timeMsOf(Number(time)), bytes: fromHex(typeof bytes === 'string' ? bytes : '') },
    ]
  }
}
