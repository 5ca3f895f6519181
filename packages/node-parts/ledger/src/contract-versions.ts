/**
 * Tells the members of a group which versions of custom native contracts this node has, and hears theirs, so that a
 * difference shows before its block (protocol/p2p §21). A report changes no result, and no vote.
 * @module
 */
import {
  every,
  fromUtf8,
  type Logger,
  type Startable,
  type Timers,
  utf8,
} from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import {
  type ContractVersion,
  contractVersionsIn,
  type GroupContractVersions,
  versionDifferences,
} from '@bcos-ts/protocol/internal/parts'
import {
  type BlockStore,
  type P2pMessage,
  P2pModule,
  type P2pNetwork,
  protocolIdOf,
} from '@bcos-ts/protocol/internal/ports'

const QUESTION = 0
const ANSWER = 1
const ROUND_MS = 1000
/** A member that has reported is asked again after this many rounds, because its group may have started anew. */
const ROUNDS_OF_REPORT = 60
const PAYLOAD_BYTES_MAX = 100_000

export interface VersionExchangeInit {
  readonly groupId: number
  readonly own: readonly ContractVersion[]
  readonly chain: Pick<BlockStore, 'membership'>
  readonly network: Pick<P2pNetwork, 'self' | 'isConnected' | 'register' | 'send' | 'onConnection'>
  readonly timers: Timers
  readonly logger: Logger
  /** Gets the versions that more than half of the other sealers have, whenever they change. */
  readonly onVersionsOfGroup: (versions: readonly ContractVersion[]) => void
}

/** What this node knows of a member since they have connected. */
interface Member {
  rounds: number
  versions?: readonly ContractVersion[]
  /** `versions` as text, which equal lists share. */
  text?: string
  /** The packet types that the member has sent in this round. Each is handled once, so a flood costs nothing. */
  readonly heard: Set<number>
}

/** A node without custom contracts only answers, so a group without any sends nothing. */
export class VersionExchange implements GroupContractVersions, Startable {
  readonly own: readonly ContractVersion[]
  readonly #init: VersionExchangeInit
  readonly #protocolId: number
  readonly #payload: Uint8Array
  readonly #members = new Map<NodeId, Member>()
  #ofGroup: string | undefined
  #stops: readonly (() => void)[] = []
  #stopRounds: (() => void) | undefined

  constructor(init: VersionExchangeInit) {
    this.own = init.own
    this.#init = init
    this.#protocolId = protocolIdOf(init.groupId, P2pModule.contractVersions)
    this.#payload = utf8(JSON.stringify(init.own))
  }

  start(): void {
    const { network } = this.#init
    this.#stops = [
      network.register(this.#protocolId, (message, from) => this.#receive(message, from)),
      network.onConnection(({ nodeId }) => {
        this.#members.delete(nodeId)
        if (this.#others().includes(nodeId)) this.#ask(nodeId)
      }),
    ]
    if (this.own.length === 0) return
    this.#startRounds()
    this.#round()
  }

  stop(): void {
    for (const stop of this.#stops) stop()
    this.#stopRounds?.()
  }

  members(): ReturnType<GroupContractVersions['members']> {
    return this.#others().map((nodeId) => ({
      nodeId,
      versions: this.#members.get(nodeId)?.versions,
    }))
  }

  #others(): readonly NodeId[] {
    const { sealers, observers } = this.#init.chain.membership()
    return [...sealers, ...observers].filter((id) => id !== this.#init.network.self)
  }

  #memberOf(nodeId: NodeId): Member {
    return this.#members.getOrInsertComputed(nodeId, () => ({ rounds: 0, heard: new Set() }))
  }

  #startRounds(): void {
    this.#stopRounds ??= every(this.#init.timers, ROUND_MS, () => this.#round())
  }

  #round(): void {
    for (const member of this.#members.values()) member.heard.clear()
    for (const nodeId of this.#others()) this.#ask(nodeId)
  }

  /** A silent member is asked ever more rarely: a C++ node never answers, and logs each question. */
  #ask(nodeId: NodeId): void {
    if (this.own.length === 0 || !this.#init.network.isConnected(nodeId)) return
    const member = this.#memberOf(nodeId)
    const rounds = ++member.rounds
    const isDue =
      member.versions === undefined
        ? Number.isInteger(Math.log2(rounds))
        : rounds % ROUNDS_OF_REPORT === 0
    if (isDue) this.#send(nodeId, QUESTION)
  }

  #send(to: NodeId, packetType: number): void {
    this.#init.network.send(to, {
      protocolId: this.#protocolId,
      packetType,
      payload: this.#payload,
    })
  }

  #receive({ packetType, payload }: P2pMessage, from: NodeId): void {
    if (packetType > ANSWER || !this.#others().includes(from)) return
    const member = this.#memberOf(from)
    if (member.heard.has(packetType)) return
    member.heard.add(packetType)
    this.#startRounds()
    if (packetType === QUESTION) this.#send(from, ANSWER)
    const versions = versionsIn(payload)
    const text = JSON.stringify(versions)
    if (versions === undefined || text === member.text) return
    Object.assign(member, { versions, text })
    this.#warnOf(from, versions)
    this.#noteMajority(member)
  }

  #warnOf(nodeId: NodeId, versions: readonly ContractVersion[]): void {
    const [first] = versionDifferences(this.own, versions)
    if (first === undefined) return
    this.#init.logger.warn('A member has other native contracts than this node', {
      nodeId,
      contract: `0x${first.address.toString(16)}`,
      fromBlock: first.since,
      remedy: 'give all nodes the same module of parts before that block; see bcos-ts doctor',
    })
  }

  #noteMajority({ versions = [], text }: Member): void {
    const { chain, network, onVersionsOfGroup } = this.#init
    const sealers = chain.membership().sealers.filter((id) => id !== network.self)
    const agreeing = sealers.filter((id) => this.#members.get(id)?.text === text)
    if (2 * agreeing.length <= sealers.length || text === this.#ofGroup) return
    this.#ofGroup = text
    onVersionsOfGroup(versions)
  }
}

function versionsIn(payload: Uint8Array): readonly ContractVersion[] | undefined {
  if (payload.length > PAYLOAD_BYTES_MAX) return undefined
  try {
    return contractVersionsIn(JSON.parse(fromUtf8(payload)))
  } catch {
    return undefined
  }
}
