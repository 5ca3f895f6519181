import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Holding, RefusedError } from '@bcos-ts/alliance/internal'
import type {
  ActualRoles,
  GroupPlan,
  NetworkPlan,
  NodeHost,
  RoleStep,
  StatementLog,
} from '@bcos-ts/alliance/internal/agent'
import { extensionsSection, settingsOfAllianceGroup } from '@bcos-ts/chain-builder/internal'
import { isBcosError, systemClock } from '@bcos-ts/common'
import { textOfSettings } from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'
import {
  encryptNewKeys,
  genesisText,
  settingsOfNewGroup,
  withCppGuard,
} from '@bcos-ts/node/internal'
import { extensionsOf } from '@bcos-ts/protocol/internal/groups'
import { backUpNewKey } from '@bcos-ts/recovery'
import { type Client, Consensus, NativeAddress } from '@bcos-ts/sdk'
import { fullPage, SystemContractError } from '@bcos-ts/sdk/internal'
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

/**
 * A peer counts as following the chain if it is at most this many blocks behind. Under load, its reported height always
 * lags by some blocks.
 */
const NEAR_BLOCKS = 20
const ROLE_FUNCTIONS = { sealer: 'addSealer', observer: 'addObserver', none: 'remove' } as const

/**
 * What `FileNodeHost` needs. `client` connects to the organisation's node, and `account` is the organisation's account.
 */
export interface FileNodeHostInit extends ChainRulesInit {
  /** Folder of the organisation. */
  readonly folder: string
  readonly nodeId: string
  readonly isGuomi: boolean
}

/**
 * How the agent controls its node: by writing its configuration files, creating signal files, and calling its JSON-RPC.
 */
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
    return Promise.resolve(existsSync(file) ? textOfSettings(readFileSync(file)) : undefined)
  }

  async startLedger(genesis: string): Promise<void> {
    await this.#startGroup(1, genesis)
  }

  applyNetwork(plan: NetworkPlan): Promise<void> {
    if (writeNetworkFiles(this.#init.folder, plan, this.#init)) {
      this.signal('reload_network')
      // For a C++ node, which lacks `reload_network`. The allow list is all that it can reload while running.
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
      // Add no defaults of this release to what the log names: members on all releases must derive the same block 0.
      const section = extensionsSection(extensionsOf(genesis), settingsOfAllianceGroup(genesis))
      await this.#startGroup(number, withCppGuard(text + section))
    }
    for (const number of ended) if (this.hasGroup(number)) await this.#end(number)
  }

  chainIds(): Promise<readonly ChainIdUse[]> {
    return runningChainIds(this.#init.client)
  }

  async rolesOf(group: number): Promise<ActualRoles | undefined> {
    const client = this.#init.client.group(group)
    try {
      // Ask this first and alone, because it fails for every group that this member is not in.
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
      // `answering` can differ from this node: if the group is assigned to another node of the organisation, that one
      // answers.
      const { blockNumber, knownHighestNumber, peers, nodeId: answering } = sync
      const current = peers.filter((peer) => peer.blockNumber >= blockNumber)
      const isCurrent = blockNumber >= knownHighestNumber
      const isComplete = sealers.every((id) => id === this.#init.nodeId || connected.includes(id))
      // Ask for the consensus progress only if a sealer is disconnected, or there are observers, which may be standbys.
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
      // The node is not in the group, is starting, or is stopped. Its roles are then unknown.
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
    const { code, message } = await change[role]().catch((error: unknown) => {
      if (!(error instanceof SystemContractError)) throw error
      return { code: error.details.nativeCode, message: error.details.reason }
    })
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

  /**
   * Creates a signal file that makes the running node reload some of its files. A stopped node reads them at its next
   * start.
   */
  signal(name: 'reload_network' | 'reset_certificate_whitelist' | 'append_group'): void {
    writeFileSync(`${this.#files.config}.${name}`, '')
  }

  /** Releases the host's resources. This class holds none, but `TwinHost` does. */
  close(): Promise<void> {
    return Promise.resolve()
  }

  protected hasGroup(group: number): boolean {
    return existsSync(this.#genesisFile(group))
  }

  /** The text of a new `group.N.ini`. */
  protected settingsOf(_group: number): string {
    return withHistory(settingsOfNewGroup(this.#files.conf))
  }

  /**
   * The file mode for a new `group.N.ini`: that of `group.1.ini`, because a database password may be copied from there.
   */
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

  /** Restarts a group that the node removed earlier, when the organisation had left it. */
  async #resume(group: number): Promise<void> {
    const { node } = this.#init.client
    if ((await node.queryGroupStatus(group)).status !== 'DELETED') return
    await node.recoverGroup(group)
    await node.startGroup(group)
  }

  /**
   * Stops and removes a group that the organisation has left, once this node is no longer its sealer. A group whose
   * past the operator wants served keeps running.
   */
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

/**
 * Reads the node's consensus progress. Returns `undefined` on any failure, as for a C++ node, which lacks this method.
 */
function progressOf(client: Client): Promise<unknown> {
  return client.request('getConsensusProgress').catch(() => undefined)
}
