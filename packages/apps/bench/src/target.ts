/**
 * The chain under load: a new one, or a running one.
 * @module
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  allConnected,
  freePorts,
  type NodeProcess,
  prepareChain,
  startNodes,
} from '@bcos-ts/chain-builder/internal'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import type { OptionalExtension } from '@bcos-ts/protocol/internal'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { Client, httpTransport } from '@bcos-ts/sdk'
import { BenchFailedError } from '@bcos-ts/shell/internal'
import type { ChannelTarget } from './channel-sender.ts'
import { ownProcessors, pinProcess } from './cores.ts'
import { startMemoryChainProcess } from './memory-chain-process.ts'
import { type ProcessUse, useOf } from './processes.ts'
import type { BenchTarget, TimedMeasurement } from './run.ts'
import { type CpuProfile, IDLE, stagesOf } from './stages.ts'

/** A chain that can return the distribution of its CPU time. */
export interface BenchChain extends BenchTarget {
  /** Stops a chain of the benchmark. Returns µs per transaction by stage, if known. */
  finish(timed: TimedMeasurement | undefined): Promise<Readonly<Record<string, number>> | null>
}

const RECEIPT_MS = 60_000
const REQUEST_MS = 30_000
const US = 1000
const PROFILE_INTERVAL_US = 500

/** A running chain. `urls` are the JSON-RPC addresses of its nodes, also C++ ones. */
export async function runningChain(urls: readonly string[], groupId: number): Promise<BenchChain> {
  const client = clientOf(urls[0] ?? '', groupId)
  return {
    urls,
    client,
    suite: await suiteOf(client),
    groupId,
    use: () => [],
    finish: async () => {
      await client.close()
      return null
    },
  }
}

/** Properties of a new chain. */
export interface OwnChainInit {
  readonly nodeCount: number
  /** Each node gets this many cores for itself. Needs Linux, and not `isOneProcess`. @default all share the machine */
  readonly cores?: number | undefined
  /** The built command. */
  readonly command: string
  /** Whether to create CPU profiles. */
  readonly isProfiled: boolean
  /** Folder to keep them. */
  readonly keptProfiles: string | undefined
  /** Runs all nodes in one process with a network in memory. */
  readonly isOneProcess: boolean
  /** National cryptography. */
  readonly isGuomi: boolean
  /** Not with `isOneProcess`. */
  readonly extensions?: readonly OptionalExtension[] | undefined
  /** The value of `storage.engine`. Not with `isOneProcess`. @default 'leveldb' */
  readonly engine?: string | undefined
  /** The program of a C++ node, which runs instead of the command. */
  readonly program?: string | undefined
  /** Sends the load to the Channel ports. Not with `isOneProcess`. */
  readonly isChannel?: boolean | undefined
  /** The Channel ports use national TLS. Only with `isGuomi`. */
  readonly isGuomiChannel?: boolean | undefined
}

/** Creates nodes on this machine in a temporary folder. */
export async function ownChain(init: OwnChainInit): Promise<BenchChain> {
  const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-bench-'))
  const profiles = init.keptProfiles ?? join(parent, 'profiles')
  const flags = init.isProfiled ? profilingTo(profiles) : []
  const remove = (): void => rmSync(parent, { recursive: true, force: true })
  let started: StartedNodes | undefined
  try {
    const start = init.isOneProcess ? startInOneProcess : startProcesses
    started = await start(join(parent, 'nodes'), init, flags)
    const { urls, owner, channel, use, stop, startedMs } = started
    const client = clientOf(urls[0] ?? '', 1)
    return {
      urls,
      client,
      suite: await suiteOf(client),
      groupId: 1,
      owner,
      channel: init.isChannel === true ? channel : undefined,
      use,
      finish: async (timed) => {
        await client.close()
        await stop()
        const isKnown = init.isProfiled && timed !== undefined
        const stages = isKnown ? stageTimes(profiles, timed, startedMs) : null
        remove()
        return stages
      },
    }
  } catch (error) {
    await started?.stop()
    remove()
    throw error
  }
}

interface StartedNodes extends Pick<BenchTarget, 'urls' | 'use' | 'owner'> {
  readonly channel?: ChannelTarget
  /** Start of the processes, and of their profiles. */
  readonly startedMs: number
  readonly stop: () => Promise<void>
}

/** The number of ports after the defaults that are left to other nodes. */
const USUAL_PORTS = 50

async function startProcesses(
  folder: string,
  init: OwnChainInit,
  nodeFlags: readonly string[],
): Promise<StartedNodes> {
  const {
    nodeCount,
    command,
    isGuomi,
    isGuomiChannel = false,
    program,
    cores,
    extensions,
    engine,
  } = init
  const processors = cores === undefined ? [] : ownProcessors(nodeCount * cores)
  const reserved = new AbortController()
  // A node that starts at the same time also finds the usual ports free, and would get the load.
  const ports = await freePorts({
    nodeCount,
    skipped: Math.ceil(USUAL_PORTS / nodeCount),
    reservation: reserved.signal,
  })
  const chain = await prepareChain({
    folder,
    command,
    nodeCount,
    nodeFlags,
    options: { isGuomi, isGuomiChannel, ports, ...(extensions && { extensions }) },
    programOf: () => program,
    print: () => {},
  })
  const { nodes, endpoints, sdkFolder } = chain
  if (engine !== undefined) for (const node of nodes) setEngine(node.folder, engine)
  const stop = async (): Promise<void> => {
    await Promise.all(nodes.map((node) => node.stop()))
    reserved.abort()
    if (cores !== undefined) pinProcess(process.pid, processors)
  }
  const startedMs = performance.now()
  try {
    await (cores === undefined ? startNodes(nodes) : startPinned(nodes, cores, processors))
  } catch (error) {
    const ended = nodes.find((node) => !node.isRunning)
    await stop()
    if (ended === undefined) throw error
    // The folder is removed next.
    const output = readFileSync(join(ended.folder, 'nohup.out'), 'utf8').trim()
    throw new BenchFailedError(`${ended.name} does not start: ${output}`)
  }
  const urls = endpoints.map(({ rpc }) => `http://127.0.0.1:${rpc}`)
  const channel = {
    endpoints: endpoints.map((one) => ({ host: '127.0.0.1', port: one.channel })),
    sdkFolder,
  }
  return { urls, owner: chain.owner(), channel, use: () => usesOf(nodes), stop, startedMs }
}

function setEngine(folder: string, engine: string): void {
  const file = join(folder, 'conf', 'group.1.ini')
  writeFileSync(file, withKeys(readFileSync(file, 'utf8'), 'storage', { engine }))
}

/** A node inherits the processors that this process has at its start. */
async function startPinned(
  nodes: readonly NodeProcess[],
  cores: number,
  processors: readonly number[],
): Promise<void> {
  const free = [...processors]
  for (const node of nodes) {
    pinProcess(process.pid, free.splice(0, cores))
    node.start({ BCOS_TS_CORES: String(cores) })
  }
  pinProcess(process.pid, free.length > 0 ? free : processors)
  await allConnected(nodes)
}

async function startInOneProcess(
  folder: string,
  init: OwnChainInit,
  flags: readonly string[],
): Promise<StartedNodes> {
  const startedMs = performance.now()
  const { urls, pid, stop } = await startMemoryChainProcess({ ...init, folder, flags })
  return { urls, use: () => sharesOf(pid, init.nodeCount), stop, startedMs }
}

/** Each node counts for an equal part of the process. */
function sharesOf(pid: number, nodeCount: number): readonly ProcessUse[] {
  const whole = useOf(pid)
  if (whole === undefined) return []
  const share: ProcessUse = {
    cpuMs: whole.cpuMs / nodeCount,
    mainCpuMs: whole.mainCpuMs / nodeCount,
    memoryMiB: whole.memoryMiB / nodeCount,
    writtenBytes: whole.writtenBytes && whole.writtenBytes / nodeCount,
  }
  return Array.from({ length: nodeCount }, () => share)
}

function profilingTo(folder: string): readonly string[] {
  return ['--cpu-prof', `--cpu-prof-dir=${folder}`, `--cpu-prof-interval=${PROFILE_INTERVAL_US}`]
}

function clientOf(url: string, groupId: number): Client {
  return new Client({
    transport: httpTransport({ url, timeoutMs: REQUEST_MS }),
    groupId,
    receiptTimeoutMs: RECEIPT_MS,
  })
}

async function suiteOf(client: Client) {
  const { standard, guomi } = await createNodeSuites()
  const { name } = await client.suite()
  return name === 'guomi' ? guomi : standard
}

function usesOf(nodes: readonly NodeProcess[]): readonly ProcessUse[] {
  const uses: ProcessUse[] = []
  for (const { pid } of nodes) {
    const use = pid === undefined ? undefined : useOf(pid)
    if (use !== undefined) uses.push(use)
  }
  return uses
}

/**
 * Mean of the nodes. Samples are taken by elapsed time, also while a thread waits for a processor. They determine the
 * distribution, and the CPU time of the main thread determines the total.
 */
function stageTimes(
  folder: string,
  { measurement, fromMs, toMs, mainCpuUs }: TimedMeasurement,
  startedMs: number,
): Readonly<Record<string, number>> {
  const window = [US * (fromMs - startedMs), US * (toMs - startedMs)] as const
  const sampled = new Map<string, number>()
  let all = 0
  for (const file of readdirSync(folder)) {
    const profile: CpuProfile = JSON.parse(readFileSync(join(folder, file), 'utf8'))
    for (const [stage, us] of stagesOf(profile, window)) {
      if (stage === IDLE) continue
      sampled.set(stage, (sampled.get(stage) ?? 0) + us)
      all += us
    }
  }
  const ofMain = [...sampled].map(([stage, us]) => [stage, (mainCpuUs * us) / all] as const)
  const others = (measurement.cpuUsPerTransaction.node ?? mainCpuUs) - mainCpuUs
  return Object.fromEntries(
    [...ofMain, ['other threads: signatures, disk, collector, compiler', others] as const]
      .toSorted(([, a], [, b]) => b - a)
      .map(([stage, us]) => [stage, Math.round(10 * us) / 10]),
  )
}
