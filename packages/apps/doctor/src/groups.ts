/**
 * Checks the groups of a running node: members, height and progress.
 * @module
 */
import { genesisHashOf, inspectGroup } from '@bcos-ts/chain-data/internal'
import { type Clock, recordOf, sleep, type Timers } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import {
  type GroupSettings,
  isAssignedAway,
  type NodeFolder,
  type StoredGroup,
} from '@bcos-ts/node/internal'
import type { ConsensusType } from '@bcos-ts/protocol/internal'
import type { Stall } from '@bcos-ts/protocol/internal/ports'
import { forwardedSealers } from '@bcos-ts/provision/internal/organisation'
import { checkContractVersions } from './contract-versions.ts'
import { failed, type Finding, ok, skipped, type Text, warning, wrong } from './finding.ts'
import { checkFaults, hasSlowStorage } from './group-faults.ts'
import { say } from './messages.ts'
import { type Ask, listOf, numberOf, type RunningNodeView, textOf } from './node-rpc.ts'

const POLL_MS = 500
/** A group with enough sealers changes its block or view at least this often (protocol/pbft §7). */
const PROGRESS_MS = 15_000
/** A node that follows its group gets a block of its peers within this time. */
const CATCH_UP_MS = 10_000
const CLOCK_AHEAD_MS = 5000

const NOT_A_MEMBER = -40_009
const NO_GROUP = -40_001

export interface GroupTerms {
  readonly clock: Clock
  readonly timers: Timers
  readonly suite: CryptoSuite
  /** The organisation of a node, or the start of its id. */
  readonly nameOf: (nodeId: string) => string
}

/** Checks the data of groups when the node is stopped. */
export async function checkData(groups: readonly StoredGroup[]): Promise<Finding[]> {
  const findings: Finding[] = []
  for (const group of groups) {
    const { genesis, config, suite } = group
    const check = say('groupData', { group: genesis.groupId })
    if (config.storage.database !== undefined) continue
    try {
      const height = await inspectGroup(group, genesis, suite)
      findings.push(
        ok(check, height === undefined ? say('dataNone') : say('dataHeight', { height })),
      )
    } catch (error) {
      findings.push(failed(check, error))
    }
  }
  return groups.length > 0 ? findings : [warning(say('groupsCheck'), say('noGenesis'), NO_FILES)]
}

const NO_FILES = say('noGenesisRemedy')

/** Checks the configured groups on the running node. */
export async function checkGroups(
  groups: readonly GroupSettings[],
  running: RunningNodeView,
  terms: GroupTerms,
): Promise<Finding[]> {
  const findings = await Promise.all(groups.map((group) => checkGroup(group, running, terms)))
  return findings.flat()
}

/** Asks for the groups that the node forwards to another node of its organisation. */
export async function checkAssignedGroups(
  node: NodeFolder,
  { ask }: RunningNodeView,
): Promise<Finding[]> {
  const findings: Finding[] = []
  for (const group of node.files.config.forwarding?.groups.keys() ?? []) {
    if (!isAssignedAway(node, group)) continue
    const { result } = await ask('getBlockNumber', [group])
    const check = say('groupRunning', { group })
    findings.push(
      result === undefined
        ? wrong(check, say('assignedNodeSilent'), say('assignedNodeRemedy', { group }))
        : ok(check, say('assignedNodeAnswers', { height: Number(result) })),
    )
  }
  return findings
}

async function checkGroup(
  { genesis }: GroupSettings,
  running: RunningNodeView,
  { clock, timers, suite, nameOf }: GroupTerms,
): Promise<Finding[]> {
  const { groupId, consensusType } = genesis
  const { ask } = running
  const name = (
    what: 'Running' | 'Role' | 'Genesis' | 'Sealers' | 'Height' | 'Clock' | 'Progress',
  ): Text => say(`group${what}`, { group: groupId })
  const { result: hash, code } = await ask('getBlockHashByNumber', [groupId, '0'])
  if (code === NO_GROUP) {
    const { status } = recordOf((await ask('queryGroupStatus', [groupId])).result)
    const isMeant = status === 'STOPPED' || status === 'DELETED'
    return isMeant
      ? [warning(name('Running'), say('groupStatus', { status }), START)]
      : [wrong(name('Running'), say('groupNotRun'), START)]
  }
  if (code === NOT_A_MEMBER) {
    return [wrong(name('Role'), say('noRole'), JOIN)]
  }
  const members = await readMembers(groupId, ask)
  const forwarded = forwardedSealers((await ask('getConsensusProgress', [groupId])).result)
  const hasSlowWrites = await hasSlowStorage(groupId, ask, running.nodeId)
  return [
    checkGenesis(name('Genesis'), hash, genesisHashOf(genesis, suite)),
    checkRole(name('Role'), members, running.nodeId),
    checkQuorum(name('Sealers'), { members, consensusType, forwarded, nameOf }, running),
    await checkHeight(name('Height'), { groupId, ask, hasSlowWrites }, timers),
    ...(await checkContractVersions(groupId, running, nameOf, members.sealers)),
    ...(await checkFaults(groupId, ask, nameOf)),
    await checkClock(name('Clock'), { groupId, ask }, clock),
    (await checkStall(name('Progress'), groupId, running)) ??
      (await checkConsensus(
        name('Progress'),
        { members, genesis, nodeId: running.nodeId, hasSlowWrites },
        ask,
        timers,
      )),
  ]
}

const START = say('startGroupRemedy')
const JOIN = say('noRoleRemedy')

interface Members {
  readonly sealers: readonly string[]
  /** In rPBFT the working sealers, otherwise all. */
  readonly working: readonly string[]
  readonly observers: readonly string[]
}

async function readMembers(groupId: number, ask: Ask): Promise<Members> {
  const list = async (method: string): Promise<string[]> =>
    listOf((await ask(method, [groupId])).result).flatMap((one) => textOf(one) ?? [])
  const sealers = await list('getSealerList')
  const working = await list('getEpochSealersList')
  return {
    sealers,
    working: working.length === 0 ? sealers : working,
    observers: await list('getObserverList'),
  }
}

function checkGenesis(check: Text, stored: unknown, configured: string): Finding {
  return stored === `0x${configured}`
    ? ok(check, say('genesisEqual', { hash: configured.slice(0, 8) }))
    : wrong(
        check,
        say('genesisDiffers', { stored: String(stored), configured }),
        say('genesisRemedy'),
      )
}

function checkRole(check: Text, { sealers, observers }: Members, nodeId: string): Finding {
  if (sealers.includes(nodeId)) return ok(check, say('isSealer', { count: sealers.length }))
  if (observers.includes(nodeId)) return ok(check, say('isObserver', { count: sealers.length }))
  return wrong(check, say('noRole'), JOIN)
}

interface Sealing extends Pick<GroupTerms, 'nameOf'> {
  readonly members: Members
  readonly consensusType: ConsensusType
  /** Sealers whose votes arrive through others. */
  readonly forwarded: ReadonlySet<string>
}

/** PBFT tolerates the failure of less than a third of the sealers, Raft of less than half. */
function checkQuorum(
  check: Text,
  { members, consensusType, forwarded, nameOf }: Sealing,
  { nodeId, peers }: RunningNodeView,
): Finding {
  const sealers = members.working
  const connected = new Set([nodeId, ...forwarded, ...peers.map((peer) => peer.nodeId)])
  const missing = sealers.filter((sealer) => !connected.has(sealer))
  const share = consensusType === 'raft' ? 2 : 3
  const needed = sealers.length - Math.floor((sealers.length - 1) / share)
  const present = sealers.length - missing.length
  const names = missing.map(nameOf).join(', ')
  if (missing.length === 0 && forwarded.size > 0)
    return ok(
      check,
      say('sealersHeard', {
        count: sealers.length,
        names: Array.from(forwarded, nameOf).join(', '),
      }),
    )
  if (missing.length === 0) return ok(check, say('sealersConnected', { count: sealers.length }))
  if (present < needed) {
    return wrong(
      check,
      say('sealersTooFew', { present, count: sealers.length, needed, names }),
      CONNECT,
    )
  }
  return warning(check, say('sealersMissing', { present, count: sealers.length, names }), CONNECT)
}

const CONNECT = say('sealersRemedy')

/** Whether the node has the blocks of its peers, or gets them soon. */
export async function checkHeight(
  check: Text,
  question: NodeQuestion,
  timers: Timers,
): Promise<Finding> {
  const { groupId, ask } = question
  const status = recordOf((await ask('getSyncStatus', [groupId])).result)
  const own = numberOf(status['blockNumber'])
  if (own === undefined) return skipped(check, say('notReported'))
  const stopReason = textOf(status['stopReason'])
  if (stopReason !== undefined) return wrong(check, stopReason, say('soleSealerRemedy'))
  const peers = listOf(status['peers']).map(recordOf)
  const foreign = peers.filter((peer) => peer['genesisHash'] !== status['genesisHash'])
  if (foreign.length > 0) {
    return wrong(check, say('genesisForeign', { count: foreign.length }), SAME_GENESIS)
  }
  const best = Math.max(own, ...peers.map((peer) => numberOf(peer['blockNumber']) ?? 0))
  const difference = recordOf((await ask('getExecutionDifference', [groupId])).result)
  const differing = numberOf(difference['height'])
  if (differing !== undefined) {
    return wrong(check, say('resultDiffers', { block: differing }), DIFFERS)
  }
  if (own >= best || (await reaches(best, question, timers)))
    return ok(check, say('heightEqual', { block: best, count: peers.length }))
  return status['isSyncing'] === true
    ? warning(check, say('heightSyncing', { block: own, best }), remedyOf(question, 'waitRemedy'))
    : wrong(check, say('heightStuck', { block: own, best }), remedyOf(question, 'heightRemedy'))
}

/** Whether the node gets a block soon. The number of missing blocks says little: two can be a moment, and one an hour. */
async function reaches(
  block: number,
  { groupId, ask }: GroupQuestion,
  timers: Timers,
): Promise<boolean> {
  for (let waitedMs = 0; waitedMs < CATCH_UP_MS; waitedMs += POLL_MS) {
    await sleep(timers, POLL_MS)
    if ((numberOf((await ask('getBlockNumber', [groupId])).result) ?? 0) >= block) return true
  }
  return false
}

const DIFFERS = say('resultRemedy')

const SAME_GENESIS = say('genesisForeignRemedy')

interface GroupQuestion {
  readonly groupId: number
  readonly ask: Ask
}

interface NodeQuestion extends GroupQuestion {
  /** Whether the node reports that its own storage is slow or hangs. */
  readonly hasSlowWrites: boolean
}

const remedyOf = (
  question: NodeQuestion,
  usual: 'heightRemedy' | 'waitRemedy' | 'noLeaderRemedy',
): Text => say(question.hasSlowWrites ? 'slowStorageRemedy' : usual)

/**
 * Blocks contain the time of the sealers, so a block from the future means that this host's clock is late. Nodes of
 * bcos-ts also compare their clock with those of the other members.
 */
async function checkClock(
  check: Text,
  { groupId, ask }: GroupQuestion,
  clock: Clock,
): Promise<Finding> {
  const height = numberOf((await ask('getBlockNumber', [groupId])).result)
  const block = recordOf((await ask('getBlockByNumber', [groupId, String(height), false])).result)
  const timestamp = numberOf(block['timestamp'])
  if (timestamp === undefined) return skipped(check, say('blockUnreadable'))
  const aheadMs = timestamp - clock.nowMs()
  if (aheadMs > CLOCK_AHEAD_MS) {
    const seconds = Math.round(aheadMs / 1000)
    return wrong(check, say('blockInFuture', { seconds }), SET_CLOCK)
  }
  const { result } = await ask('getConsensusProgress', [groupId])
  const offsetMs = numberOf(recordOf(result)['clockOffsetMs']) ?? 0
  if (Math.abs(offsetMs) <= CLOCK_AHEAD_MS) return ok(check, say('clockAgrees'))
  const seconds = Math.round(Math.abs(offsetMs) / 1000)
  return wrong(
    check,
    offsetMs > 0 ? say('clockBehind', { seconds }) : say('clockAhead', { seconds }),
    SET_CLOCK,
  )
}

const SET_CLOCK = say('clockRemedy')

/** For each cause of a stall: the codes of its description and of its remedy. */
const STALLS = {
  behind: ['stallBehind', 'heightRemedy'],
  quorum: ['stallQuorum', 'sealersRemedy'],
  votes: ['stallVotes', 'stallVotesRemedy'],
  link: ['stallLink', 'stallLinkRemedy'],
  elections: ['stallElections', 'stallElectionsRemedy'],
  leader: ['stallLeader', 'stallLeaderRemedy'],
  sealers: ['stallSealers', 'stallSealersRemedy'],
} as const satisfies Record<Stall['cause'], unknown>

/** The verdict of the node itself, which has watched its pool for longer than the doctor can. */
async function checkStall(
  check: Text,
  groupId: number,
  { healthOf }: RunningNodeView,
): Promise<Finding | undefined> {
  const { stall, votesAfterBlock } = recordOf(await healthOf?.(groupId))
  const { seconds, cause } = recordOf(stall)
  if (typeof seconds !== 'number')
    return votesAfterBlock === undefined
      ? undefined
      : warning(check, say('doesNotVote'), say('stallVotesRemedy'))
  const [detail, remedy] =
    Object.entries(STALLS).find(([one]) => one === cause)?.[1] ?? STALLS.sealers
  return wrong(check, say(detail, { seconds }), say(remedy))
}

/** Whether the group makes progress, as seen from this node. */
async function checkConsensus(
  check: Text,
  {
    members,
    genesis: { groupId, consensusType, engine },
    nodeId,
    hasSlowWrites,
  }: {
    readonly members: Members
    readonly genesis: GroupSettings['genesis']
    readonly nodeId: string
    readonly hasSlowWrites: boolean
  },
  ask: Ask,
  timers: Timers,
): Promise<Finding> {
  if (engine !== undefined) return skipped(check, say('engineRests', { engine }))
  if (!members.sealers.includes(nodeId)) {
    return skipped(check, say('onlySealers'))
  }
  if (consensusType === 'raft') return checkLeader(check, { groupId, ask, hasSlowWrites }, timers)
  return members.working.includes(nodeId)
    ? checkProgress(check, groupId, ask, timers)
    : skipped(check, say('notWorking'))
}

/** An idle Raft group shows no activity, but it has a leader. */
async function checkLeader(check: Text, question: NodeQuestion, timers: Timers): Promise<Finding> {
  const { groupId, ask } = question
  for (let waitedMs = 0; waitedMs < PROGRESS_MS; waitedMs += POLL_MS) {
    const [status] = listOf((await ask('getConsensusStatus', [groupId])).result)
    const leader = textOf(recordOf(status)['leaderId'])
    if (leader !== undefined && /^[0-9a-f]{128}$/.test(leader)) {
      return ok(check, say('leads', { leader: leader.slice(0, 8) }))
    }
    await sleep(timers, POLL_MS)
  }
  return wrong(check, say('noLeader'), remedyOf(question, 'noLeaderRemedy'))
}

/** Whether block or view change during the check. */
async function checkProgress(
  check: Text,
  groupId: number,
  ask: Ask,
  timers: Timers,
): Promise<Finding> {
  const read = async () => ({
    block: numberOf((await ask('getBlockNumber', [groupId])).result),
    view: numberOf((await ask('getPbftView', [groupId])).result),
  })
  const before = await read()
  for (let waitedMs = 0; waitedMs < PROGRESS_MS; waitedMs += POLL_MS) {
    await sleep(timers, POLL_MS)
    const { block, view } = await read()
    if (block !== before.block || view !== before.view)
      return ok(
        check,
        say('advances', { fromBlock: before.block, fromView: before.view, block, view }),
      )
  }
  return wrong(
    check,
    say('standsStill', { block: before.block, view: before.view }),
    say('standsStillRemedy'),
  )
}
