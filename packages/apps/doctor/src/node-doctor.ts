import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { awaitsImport } from '@bcos-ts/chain-data/internal'
import {
  type Clock,
  isBcosError,
  recordOf,
  systemTimers,
  type Timers,
} from '@bcos-ts/common/internal'
import { isDenied } from '@bcos-ts/common/internal/files'
import {
  type NodeFiles,
  type NodeFolder,
  openNodeFolder,
  type StoredGroup,
} from '@bcos-ts/node/internal'
import { isWaiting } from '@bcos-ts/provision/internal/twin'
import { checkAccess, checkIssuer, checkRulesInForce } from './access.ts'
import { examineAlliance, withMemberRemedy, withRecovery } from './alliance.ts'
import { checkCertificates, nodeIdOfPem } from './certificates.ts'
import { checkDamage, checkStoppedVotes } from './damage.ts'
import { checkDatabases } from './databases.ts'
import { checkDisks } from './disk.ts'
import { checkDocuments } from './documents.ts'
import { failed, type Finding, ok, skipped, warning, wrong } from './finding.ts'
import { checkAssignedGroups, checkData, checkGroups } from './groups.ts'
import { checkArchives, checkEngines } from './growth.ts'
import { say } from './messages.ts'
import { type RunningNodeView, textOf, TIMEOUT_MS, viewRunningNode } from './node-rpc.ts'
import { checkHiddenAssets } from './old-hidden-assets.ts'
import { checkRules } from './old-rules.ts'
import { checkPeers } from './peers.ts'
import { checkManagement, checkPorts } from './ports.ts'
import { checkTls, checkTlsInUse } from './tls.ts'

/**
 * Checks a node's folder, its process and its peers. Causes come before their effects. With `isUnattended`, it takes neither the
 * ports nor the database of a stopped node, which may be about to start.
 */
export async function examineNode(
  folder: string,
  clock: Clock,
  timers: Timers = systemTimers,
  { isUnattended = false }: { readonly isUnattended?: boolean } = {},
): Promise<readonly Finding[]> {
  const found = await readFiles(join(folder, 'config.ini'))
  if (!('files' in found)) return withRecovery(folder, [found])
  const { files, groups } = found
  const own = [
    ...withRecovery(folder, await checkOwnFiles(found, clock)),
    ...(await checkIssuer(files, timers)),
    ...(await checkDisks(groups, clock.nowMs())),
    ...checkDamage(groups),
    ...checkEngines(groups),
  ]
  try {
    return [...own, ...(await examineProcess(folder, found, { clock, timers, isUnattended }))]
  } catch (error) {
    if (!isBcosError(error, 'CLI_PROBE_FAILED')) throw error
    // Every further check would take the silence for a fault of its own subject.
    const detail = say('stalled', { port: files.config.rpc.http.port, seconds: TIMEOUT_MS / 1000 })
    const databases = await checkDatabases(groups, found.suite)
    return [...own, ...databases, wrong(say('processCheck'), detail, say('stalledRemedy'))]
  }
}

/**
 * The part of `examineNode` that can be repeated every few minutes. It connects to no peer, and takes neither the ports nor the
 * database of a node that may be about to start.
 */
export async function examineNodeBriefly(
  folder: string,
  clock: Clock,
  timers: Timers,
): Promise<readonly Finding[]> {
  const found = await readFiles(join(folder, 'config.ini'))
  if (!('files' in found)) return [found]
  const { files, groups, suite } = found
  const own = [
    ...(await checkOwnFiles(found, clock)),
    ...(await checkDisks(groups, clock.nowMs())),
    ...checkDamage(groups),
  ]
  if (isWaiting(folder, clock.nowMs())) return own
  try {
    const view = await viewRunningNode(files, { mustAnswerInMs: TIMEOUT_MS })
    if (view === undefined) return [...own, ...notRunning(folder, false)]
    return [
      ...own,
      checkProcess(files, view).finding,
      ...(await checkGroups(groups, view, { clock, timers, suite, nameOf: (nodeId) => nodeId })),
      ...(await checkArchives(groups, view)),
    ]
  } catch (error) {
    return [...own, failed(say('processCheck'), error)]
  }
}

/** Throws `CLI_PROBE_FAILED` as soon as a running node does not answer. */
async function examineProcess(
  folder: string,
  found: FoundFiles,
  {
    clock,
    timers,
    isUnattended,
  }: { readonly clock: Clock; readonly timers: Timers; readonly isUnattended: boolean },
): Promise<readonly Finding[]> {
  const { files, suite, groups } = found
  const running = await viewRunningNode(files, { mustAnswerInMs: TIMEOUT_MS })
  const process = checkProcess(files, running)
  if (isUnattended && running === undefined) return leftAlone(folder, clock)
  const ports = await checkPorts(files, process.isOurs)
  const databases = await checkDatabases(groups, suite)
  const findings = [process.finding, ...ports, ...databases]
  const view = process.isOurs ? running : undefined
  const alliance = await examineAlliance(folder)
  // The peers know the twin that runs by the same key, so they would refuse a probe.
  if (isWaiting(folder, clock.nowMs()))
    return [...findings, ...alliance.findings, ok(say('runningCheck'), say('twinWaits'))]
  findings.push(
    ...alliance.findings,
    ...withMemberRemedy(folder, await checkPeers(files, view, alliance.nodes)),
  )
  const nameOf = (nodeId: string): string =>
    alliance.nodes.find((one) => one.nodeId === nodeId)?.name ?? `${nodeId.slice(0, 8)}…`
  if (view !== undefined) {
    return [
      ...findings,
      await checkRelease(view),
      ...(await checkRulesInForce(files)),
      ...(await checkTlsInUse(found, clock)),
      ...(await checkGroups(groups, view, { clock, timers, suite, nameOf })),
      ...(await checkArchives(groups, view)),
      ...(await checkAssignedGroups(found, view)),
      ...(await checkHiddenAssets(groups, view, suite)),
      ...(await checkDocuments(groups, view)),
      ...(isReadable(databases) ? await checkRules(groups, files) : []),
    ]
  }
  const data = await checkData(groups)
  const stored = isReadable([...databases, ...data])
    ? [...(await checkArchives(groups, undefined)), ...(await checkRules(groups, undefined))]
    : []
  return [
    ...findings,
    ...data,
    ...checkStoppedVotes(groups),
    ...stored,
    ...notRunning(folder, process.isOther, groups.some(awaitsImport)),
  ]
}

/** What is known about a stopped node without its ports and its database. */
async function leftAlone(folder: string, clock: Clock): Promise<readonly Finding[]> {
  const { findings } = await examineAlliance(folder)
  if (isWaiting(folder, clock.nowMs()))
    return [...findings, ok(say('runningCheck'), say('twinWaits'))]
  return [
    ...findings,
    skipped(say('portsAndDataCheck'), say('mayStart')),
    ...notRunning(folder, false),
  ]
}

const isReadable = (data: readonly Finding[]): boolean =>
  data.every(({ state }) => state !== 'wrong')

/** Content of the node's folder. */
interface FoundFiles extends NodeFolder {
  readonly groups: readonly StoredGroup[]
}

async function readFiles(file: string): Promise<FoundFiles | Finding> {
  const check = say('filesCheck')
  if (isMissing(file)) {
    return wrong(check, say('noFile', { file }), say('noFileRemedy'))
  }
  try {
    const node = await openNodeFolder(file)
    // The agent stops a group that another node of the organisation executes.
    const isAssigned = (groupId: number): boolean =>
      node.files.config.forwarding !== undefined && node.registry.status(groupId) === 'DELETED'
    const own = node.registry.ids().filter((groupId) => !isAssigned(groupId))
    return { ...node, groups: own.map((groupId) => node.group(groupId)) }
  } catch (error) {
    return failed(check, error)
  }
}

/** A file in a folder that this user may not enter is not missing. */
function isMissing(file: string): boolean {
  try {
    statSync(file)
    return false
  } catch (error) {
    return !isDenied(error)
  }
}

async function checkOwnFiles(
  { files, groups, encryption }: FoundFiles,
  clock: Clock,
): Promise<Finding[]> {
  const { config, node, channel } = files
  const [first] = [...config.warnings, ...groups.flatMap((group) => group.config.warnings)]
  const parsed =
    first === undefined
      ? ok(
          say('filesCheck'),
          groups.length === 1 ? say('filesReadOne') : say('filesRead', { count: groups.length }),
        )
      : warning(say('filesCheck'), first, say('noEffectRemedy'))
  const sets = checkCertificates('node', node, clock)
  if (channel !== node) sets.push(...checkCertificates('channel', channel, clock))
  return [
    parsed,
    checkManagement(files),
    ...checkAccess(files),
    ...(await checkTls({ files, encryption }, clock)),
    ...sets,
  ]
}

/** Identifies the process at the JSON-RPC port. */
function checkProcess(
  files: NodeFiles,
  running: RunningNodeView | undefined,
): { readonly finding: Finding; readonly isOurs: boolean; readonly isOther: boolean } {
  const check = say('processCheck')
  const { port } = files.config.rpc.http
  if (running === undefined) {
    return {
      finding: ok(check, say('noAnswer', { port })),
      isOurs: false,
      isOther: false,
    }
  }
  if (running.nodeId === '') {
    const finding = wrong(check, say('tokenRefused', { port }), say('tokenRefusedRemedy'))
    return { finding, isOurs: false, isOther: true }
  }
  const own = nodeIdOfPem(files.node.certificate)
  if (own !== undefined && running.nodeId !== own) {
    const detail = say('otherNode', { id: running.nodeId.slice(0, 16), port })
    return { finding: wrong(check, detail, OTHER_NODE), isOurs: false, isOther: true }
  }
  return {
    finding: ok(check, say('answers', { port })),
    isOurs: true,
    isOther: false,
  }
}

/** The last result, because earlier ones may explain it. */
function notRunning(folder: string, isOther: boolean, isOfCpp = false): readonly Finding[] {
  const groups = skipped(say('groupsCheck'), say('notRunning'))
  if (isOther) return [groups]
  // stop.sh removes the file.
  const hasEnded = existsSync(join(folder, 'node.pid'))
  if (isOfCpp && !hasEnded)
    return [groups, warning(say('runningCheck'), say('awaitsImport'), say('isStoppedRemedy'))]
  const detail = hasEnded ? say('hasEnded') : say('isStopped')
  const remedy = hasEnded ? say('hasEndedRemedy') : say('isStoppedRemedy')
  return [groups, wrong(say('runningCheck'), detail, remedy)]
}

const OTHER_NODE = say('otherNodeRemedy')

/** The release of a running node. */
async function checkRelease({ ask }: RunningNodeView): Promise<Finding> {
  const version = recordOf((await ask('getClientVersion')).result)
  const binary = textOf(version['FISCO-BCOS Version']) ?? '?'
  const own = textOf(version['Git Branch']) ?? ''
  const release = own.startsWith('bcos-ts ') ? `${own} (FISCO BCOS ${binary})` : binary
  const supported = textOf(version['Supported Version']) ?? '?'
  return ok(say('releaseCheck'), say('release', { release, format: supported }))
}
