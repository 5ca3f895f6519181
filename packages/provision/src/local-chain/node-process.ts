import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync, openSync } from 'node:fs'
import { join } from 'node:path'
import { until as poll } from '@bcos-ts/common/internal'
import { Client } from '@bcos-ts/sdk'
import { nodeTransport } from '@bcos-ts/shell'
import { nodeEnvironment } from '../process-options.ts'

const START_TIMEOUT_MS = 60_000
const STOP_TIMEOUT_MS = 10_000
const POLL_MS = 100

export interface NodeProcessInit {
  readonly name: string
  /** Folder with `config.ini`. */
  readonly folder: string
  readonly rpcPort: number
  /** The built command. */
  readonly command: string
  /**
   * The Node.js that runs the command.
   * @default the one that runs this process
   */
  readonly runtime?: string
  /** Options of Node itself. */
  readonly flags?: readonly string[]
  /** A program of another implementation, started with `-c config.ini`. */
  readonly program?: string
}

/** A node in its own process, which ends with this one. Accessed only through JSON-RPC. */
export class NodeProcess {
  readonly name: string
  readonly folder: string
  /** Address of its JSON-RPC. */
  readonly url: string
  readonly client: Client
  readonly #init: NodeProcessInit
  #process: ChildProcess | undefined

  constructor(init: NodeProcessInit) {
    this.name = init.name
    this.folder = init.folder
    this.#init = init
    this.url = `http://127.0.0.1:${init.rpcPort}`
    this.client = new Client({
      transport: nodeTransport({ url: this.url, timeoutMs: 5000, followsRedirects: false }),
    })
  }

  get isRunning(): boolean {
    return (
      this.#process !== undefined &&
      this.#process.exitCode === null &&
      this.#process.signalCode === null
    )
  }

  get pid(): number | undefined {
    return this.#process?.pid
  }

  start(variables: NodeJS.ProcessEnv = {}): void {
    const output = openSync(join(this.folder, 'nohup.out'), 'a')
    const { command, runtime = process.execPath, flags = [], program } = this.#init
    // The memory settings of this implementation do not apply to others.
    const { file, args, env } =
      program === undefined
        ? {
            file: runtime,
            args: [...flags, command, 'start'],
            env: nodeEnvironment(process.env),
          }
        : { file: program, args: [], env: process.env }
    this.#process = spawn(file, [...args, '-c', 'config.ini'], {
      cwd: this.folder,
      env: { ...env, ...variables },
      stdio: ['ignore', output, output, 'ipc'],
    })
    closeSync(output)
  }

  /** Kills the process with SIGKILL, without any cleanup. */
  async kill(): Promise<void> {
    await endProcess(this.#process, 'SIGKILL')
  }

  /** Sends SIGTERM, and SIGKILL after ten seconds. */
  async stop(): Promise<void> {
    await endProcess(this.#process, 'SIGTERM')
  }

  /** The height; `undefined` when the node does not answer. */
  async height(): Promise<number | undefined> {
    try {
      return await this.client.getBlockNumber()
    } catch {
      // Not an error: the node is starting or stopped.
      return undefined
    }
  }

  /** Number of connected nodes; `undefined` when the node does not answer. */
  async peerCount(): Promise<number | undefined> {
    try {
      const peers = await this.client.request('getPeers')
      return Array.isArray(peers) ? peers.length : undefined
    } catch {
      return undefined
    }
  }
}

/** Sends a signal, and SIGKILL after ten seconds. Resolves when the process has ended, or if there is none. */
export async function endProcess(
  child: ChildProcess | undefined,
  signal: NodeJS.Signals,
): Promise<void> {
  if (child === undefined || child.exitCode !== null || child.signalCode !== null) return
  const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()))
  child.kill(signal)
  const timer = setTimeout(() => child.kill('SIGKILL'), STOP_TIMEOUT_MS)
  await ended
  clearTimeout(timer)
}

/** Starts nodes and waits until all of them answer and are connected. */
export async function startNodes(nodes: readonly NodeProcess[]): Promise<void> {
  for (const node of nodes) node.start()
  await allConnected(nodes)
}

/** Throws immediately when a node has ended, with the path of its output. */
export async function allConnected(
  nodes: readonly Pick<NodeProcess, 'name' | 'folder' | 'isRunning' | 'peerCount'>[],
): Promise<void> {
  await until('the nodes answer and see each other', START_TIMEOUT_MS, async () => {
    const dead = nodes.find((node) => !node.isRunning)
    if (dead !== undefined) throw new Error(`${dead.name} ended; ${dead.folder}/nohup.out says why`)
    // Nodes without a group count too.
    const counts = await Promise.all(nodes.map((node) => node.peerCount()))
    return counts.every((count) => count === nodes.length - 1)
  })
}

/** Waits for a condition. After the time limit, throws an error with its description. */
export async function until(
  what: string,
  timeoutMs: number,
  holds: () => Promise<boolean> | boolean,
): Promise<void> {
  const error = () => new Error(`${what}: not within ${Math.round(timeoutMs / 1000)} s`)
  await poll(
    { periodMs: POLL_MS, limit: { ms: timeoutMs, error } },
    async () => (await holds()) || false,
  )
}
