/**
 * The cores and threads of a node that `bcos-ts start` runs.
 * @module
 */
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { plannedCores } from '@bcos-ts/common/internal/threads'

/** The fewest cores with which groups get their own threads by default. With fewer, the messages between threads cost more than a group gains. */
const PIPELINE_CORES = 4
/** The cores to plan for each group: a busy one uses about two. */
const CORES_A_GROUP = 2
const GROUP_THREADS_MAX = 8
/** The fewest cores that a node takes as its share. It keeps one helper thread, because the other nodes of its machine are often idle. */
const SHARE_MIN = 2
const NODE_FOLDER = /^node\d+$/

/** What a node plans for. */
export interface ThreadPlan {
  readonly cores: number
  /** Nodes that share the cores of the machine; 1 when `BCOS_TS_CORES` is set. */
  readonly nodes: number
  /** How many groups get their own thread without asking for it. */
  readonly groupThreadsMax: number
}

/**
 * `BCOS_TS_CORES`, or else an equal share of the machine for each of the folders `node0`, `node1`, … of which `folder`
 * is one. Throws `THREAD_INVALID_CORES`.
 */
export function threadPlanOf(
  folder: string,
  setting: string = process.env['BCOS_TS_CORES'] ?? '',
  machineCores: number = plannedCores('all'),
): ThreadPlan {
  const isSet = setting.trim() !== ''
  const nodes = isSet ? 1 : nodesBeside(folder)
  const share = Math.min(machineCores, Math.max(SHARE_MIN, Math.floor(machineCores / nodes)))
  const cores = isSet ? plannedCores(setting) : share
  const groups = Math.min(GROUP_THREADS_MAX, Math.floor(cores / CORES_A_GROUP))
  return { cores, nodes, groupThreadsMax: cores < PIPELINE_CORES ? 0 : groups }
}

function nodesBeside(folder: string): number {
  if (!NODE_FOLDER.test(basename(folder))) return 1
  const host = dirname(folder)
  const isNode = (name: string): boolean =>
    NODE_FOLDER.test(name) && existsSync(join(host, name, 'config.ini'))
  try {
    return Math.max(1, readdirSync(host).filter(isNode).length)
  } catch {
    // The user of a node may be allowed to read only its own folder.
    return 1
  }
}
