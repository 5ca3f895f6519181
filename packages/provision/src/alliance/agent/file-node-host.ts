import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Holding, RefusedError } from '@bcos-ts/alliance'
import type {
  ActualRoles,
  GroupPlan,
  NetworkPlan,
  NodeHost,
  RoleStep,
  StatementLog,
} from '@bcos-ts/alliance/agent'
import { isBcosError, systemClock, textOfFile } from '@bcos-ts/common'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { genesisText, settingsText } from '@bcos-ts/node'
import { encryptNewKeys } from '@bcos-ts/node/internal'
import { extensionsOf } from '@bcos-ts/protocol/internal/groups'
import { backUpNewKey } from '@bcos-ts/recovery'
import { type Client, Consensus, NativeAddress } from '@bcos-ts/sdk'
import { fullPage } from '@bcos-ts/sdk/internal'
import { extensionsSection, settingsOfAllianceGroup } from '../../build-chain/extensions.ts'
import { type ChainIdUse, runningChainIds } from '../../extension/chain-ids.ts'
import { pastFileOf } from '../group-past.ts'
import { prepareNodeKeys, usePreparedKeys } from '../keys/next-node.ts'
import { issueNodeCertificates } from '../keys/node-certificates.ts'
import { prepareDocumentKey } from '../recover/backups.ts'
import { releaseVotes } from '../recover/held-votes.ts'
import { filesOf, withHistory } from '../settings.ts'
import { BlockCache } from './block-cache.ts'
import { ChainLog, createChainLog } from './chain-log.ts'
import { ChainRules, type ChainRulesInit } from './chain-rules.ts'
import { withLastEntries } from './dropped-log.ts'
import { forwardedSealers, heardSealers } from './forwarded-sealers.ts'
import { hiddenAssetsOf } from './hidden-holdings.ts'
import { writeNetworkFiles } from './network-files.ts'
import { NodeRestart } from './node-restart.ts'

/** Under load, the news of a peer's height is always some blocks old. */
const NEAR_BLOCKS = 20
const ROLE_FUNCTIONS = { sealer: 'addSealer', observer: 'addObserver', none: 'remove' } as const

/** `client` is that of the node, and `account` that of the organisation. */
export interface FileNodeHostInit extends ChainRulesInit {
  /** Folder of the organisation. */
  readonly folder: string
  readonly nodeId: string
  readonly isGuomi: boolean
}

/** The node of an organisation: its files, its file signals and its JSON-RPC. */
export class FileNodeHost implements NodeHost {
  readonly rules: ChainRules
  readonly restart: NodeRestart
  readonly #protections = new Map<
    number,
    BlockCache<Awaited<ReturnType<ChainRules['protectionOf']>>>
  >()
  readonly #init: FileNodeHostInit
  readonly #files: ReturnType<typeof filesOf>

  constructor(init: FileNodeHostInit) {
    this.rules = new ChainRules(init)
    this.#init = init
    this.#files = filesOf(init.folder)
    this.restart = new NodeRestart(this.#files.node)
  }

  createLog(): Promise<string> {
    return createChainLog(this.#init)
  }

  openLog(address: string): StatementLog {
    return withLastEntries(new ChainLog(address, this.#init), pastFileOf(this.#init.folder, 1))
  }

  genesis(): Promise<string | undefined> {
    const file = this.#genesisFile(1)
    return Promise.resolve(existsSync(file) ? textOfFile(readFileSync(file)) : undefined)
  }

  async startLedger(genesis: string): Promise<void> {
    await this.#startGroup(1, genesis)
  }

  applyNetwork(plan: NetworkPlan): Promise<void> {
    if (writeNetworkFiles(this.#init.folder, plan, this.#init)) {
      this.signal('reload_network')
      // The only part of these files that a running C++ node reads again.
      this.signal('reset_certificate_whitelist')
    }
    return Promise.resolve()
  }

  async applyGroups(wanted: readonly GroupPlan[], ended: readonly number[]): Promise<void> {
    for (const { number, genesis } of wanted) {
      const text = genesisText({
        groupId: number,
        sealers: genesis.sealers,
        timestamp: BigInt(genesis.timeMs),
        consensus: 'pbft',
        isFreeStorage: false,
      })
      // The group gets exactly what the log names. Members of all releases must get the same block 0.
      const section = extensionsSection(extensionsOf(genesis), settingsOfAllianceGroup(genesis))
      await this.#startGroup(number, text + section)
    }
    for (const number of ended) if (this.hasGroup(number)) await this.#end(number)
  }

  chainIds(): Promise<readonly ChainIdUse[]> {
    return runningChainIds(this.#init.client)
  }

  async rolesOf(group: number): Promise<ActualRoles | undefined> {
    const client = this.#init.client.group(group)
    try {
      // Alone, because it fails for every group of other members.
      const sealers = await client.getSealerList()
      const [observers, sync, connected, pending] = await Promise.all([
        client.getObserverList(),
        client.getSyncStatus(),
        client.node.getNodeIDList(),
        client.getPendingTxSize(),
      ])
      const cache = this.#protections.get(group) ?? new BlockCache()
      this.#protections.set(group, cache)
      const protection = await cache.get(sync.latestHash, () => this.rules.protectionOf(group))
      // Another node of the organisation answers for a group that is assigned to it.
      const { blockNumber, knownHighestNumber, peers, nodeId: answering } = sync
      const current = peers.filter((peer) => peer.blockNumber >= blockNumber)
      const isCurrent = blockNumber >= knownHighestNumber
      const isComplete = sealers.every((id) => id === this.#init.nodeId || connected.includes(id))
      // A standby is an observer.
      const progress = isComplete && observers.length === 0 ? undefined : await progressOf(client)
      const near = peers.filter(
        (peer) =>
          peer.blockNumber >= blockNumber - NEAR_BLOCKS &&
          (peer.nodeId === this.#init.nodeId || connected.includes(peer.nodeId)),
      )
      const own = blockNumber >= knownHighestNumber - NEAR_BLOCKS ? [answering] : []
      return {
        sealers,
        ...(!isComplete && { forwarded: forwardedSealers(progress) }),
        ...(progress !== undefined && { heard: heardSealers(progress) }),
        near: new Set([...near.map(({ nodeId }) => nodeId), ...own]),
        observers,
        ...protection,
        height: blockNumber,
        pending,
        connected: new Set([...connected, this.#init.nodeId]),
        current: new Set([
          ...current.map(({ nodeId }) => nodeId),
          ...(isCurrent ? [answering] : []),
        ]),
      }
    } catch (error) {
      // The node does not take part in the group, is starting, or is stopped.
      if (!isBcosError(error)) throw error
      return undefined
    }
  }

  async holdingsOf(
    group: number,
    holder: string,
  ): Promise<readonly Pick<Holding, 'token' | 'amount'>[]> {
    const { balances } = this.#init.client.group(group).index
    return (await fullPage(balances, { holder, limit: 1000 })).items
  }

  hiddenAssetsOf(group: number, holder: string): Promise<readonly string[]> {
    return hiddenAssetsOf(this.#init.client.group(group), holder)
  }

  async changeRole(group: number, { nodeId, role }: RoleStep): Promise<void> {
    const { client, account } = this.#init
    await this.rules.check(group, [
      NativeAddress.consensus,
      `${ROLE_FUNCTIONS[role]}(string)`,
      nodeId,
    ])
    const consensus = new Consensus({ client: client.group(group), account })
    const change = {
      sealer: () => consensus.addSealer(nodeId),
      observer: () => consensus.addObserver(nodeId),
      none: () => consensus.removeNode(nodeId),
    }
    const { code, message } = await change[role]()
    if (code < 0) throw new RefusedError(`in group ${group}, ${message} (${code})`)
  }

  async prepareNode(): Promise<string> {
    const nodeId = prepareNodeKeys(this.#init.folder, this.#init)
    await backUpNewKey(this.#init.folder, systemClock)
    return nodeId
  }

  async replaceNode(): Promise<void> {
    const { folder, isGuomi } = this.#init
    await this.restart.around(async () => {
      usePreparedKeys(folder, { isGuomi })
      await issueNodeCertificates(folder, { isGuomi, nowMs: systemClock.nowMs() })
      await encryptNewKeys(this.#files.config)
      releaseVotes(folder)
    })
  }

  /** Makes the running node read files again. A stopped node reads them when it starts. */
  signal(name: 'reload_network' | 'reset_certificate_whitelist' | 'append_group'): void {
    writeFileSync(`${this.#files.config}.${name}`, '')
  }

  /** Ends what the host has opened. */
  close(): Promise<void> {
    return Promise.resolve()
  }

  protected hasGroup(group: number): boolean {
    return existsSync(this.#genesisFile(group))
  }

  /** The text of a new `group.N.ini`. */
  protected settingsOf(_group: number): string {
    return withHistory(settingsText())
  }

  /** The settings of the first group may have passed on a password. */
  #settingsMode(): number | undefined {
    return statSync(join(this.#files.conf, 'group.1.ini'), { throwIfNoEntry: false })?.mode
  }

  #genesisFile(group: number): string {
    return join(this.#files.conf, `group.${group}.genesis`)
  }

  async #startGroup(group: number, genesis: string): Promise<void> {
    const file = this.#genesisFile(group)
    if (!existsSync(file)) {
      const settings = join(this.#files.conf, `group.${group}.ini`)
      if (!existsSync(settings)) replaceFile(settings, this.settingsOf(group), this.#settingsMode())
      if (group > 1) await prepareDocumentKey(this.#init.folder, group)
      replaceFile(file, genesis)
      this.signal('append_group')
      return
    }
    await this.#resume(group)
  }

  /** Starts a group that the organisation had left. */
  async #resume(group: number): Promise<void> {
    const { node } = this.#init.client
    if ((await node.queryGroupStatus(group)).status !== 'DELETED') return
    await node.recoverGroup(group)
    await node.startGroup(group)
  }

  /** Stops a group as soon as it no longer counts on this node. */
  async #end(group: number): Promise<void> {
    if (existsSync(pastFileOf(this.#init.folder, group))) return this.#resume(group)
    const { client, nodeId } = this.#init
    if ((await client.node.queryGroupStatus(group)).status !== 'RUNNING') return
    const roles = await this.rolesOf(group)
    if (roles?.sealers.includes(nodeId) === true) return
    await client.node.stopGroup(group)
    await client.node.removeGroup(group)
  }
}

/** A C++ node does not report it. */
function progressOf(client: Client): Promise<unknown> {
  return client.request('getConsensusProgress').catch(() => undefined)
}
