import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync, fstatSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { until as poll } from '@bcos-ts/common/internal'
import { Client } from '@bcos-ts/sdk'
import { NodeEndedError, nodeTransport, ProbeFailedError } from '@bcos-ts/shell/internal'
import { nodeEnvironment } from '../process-options.ts'

const START_TIMEOUT_MS = 60_000
const STOP_TIMEOUT_MS = 10_000
const POLL_MS = 100

export interface NodeProcessInit {
  readonly name: string
  /** The node's folder, which contains `config.ini`. */
  readonly folder: string
  readonly rpcPort: number
  /** The path of the built main file of bcos-ts. */
  readonly command: string
  /**
   * The Node.js that runs the command.
   * @default the one that runs this process
   */
  readonly runtime?: string
  /** Options for Node.js itself. */
  readonly flags?: readonly string[]
  /** Another node program to run instead of bcos-ts, such as the C++ one. It is started with `-c config.ini`. */
  readonly program?: string
}

/** Runs a node in a child process, which ends when this process does. The node is accessed only through JSON-RPC. */
export class NodeProcess {
  readonly name: string
  readonly folder: string
  /** The address of the node's JSON-RPC. */
  readonly url: string
  readonly client: Client
  readonly #init: NodeProcessInit
  #process: ChildProcess | undefined
  /** Where the output of the latest start begins. */
  #outputStart = 0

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

  /** Throws `CLI_NODE_ENDED` with the last error that the node has printed since its start. */
  assertRunning(): void {
    if (this.isRunning) return
    const file = join(this.folder, 'nohup.out')
    const said = this.#process && readFileSync(file).subarray(this.#outputStart).toString()
    const errors = [
      ...stripVTControlCharacters(said ?? '').matchAll(/^(?:internal )?error: (.*)$/gm),
    ]
    throw new NodeEndedError(this.name, file, errors.at(-1)?.[1])
  }

  start(variables: NodeJS.ProcessEnv = {}): void {
    const output = openSync(join(this.folder, 'nohup.out'), 'a')
    this.#outputStart = fstatSync(output).size
    const { command, runtime = process.execPath, flags = [], program } = this.#init
    // Apply the Node.js memory settings only to bcos-ts, not to another node program.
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

  /** The node's latest block number, or `undefined` if the node does not answer. */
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

/**
 * Waits until every node is connected to all others. Throws `CLI_NODE_ENDED` at once if a node's process has
 * ended.
 */
export async function allConnected(
  nodes: readonly Pick<NodeProcess, 'assertRunning' | 'peerCount'>[],
): Promise<void> {
  await until('the nodes answer and see each other', START_TIMEOUT_MS, async () => {
    for (const node of nodes) node.assertRunning()
    // Count network peers, not group members, so that nodes without a group are included.
    const counts = await Promise.all(nodes.map((node) => node.peerCount()))
    return counts.every((count) => count === nodes.length - 1)
  })
}

/** Polls `holds` until it is true. After `timeoutMs`, throws `CLI_PROBE_FAILED` with the description `what`. */
export async function until(
  what: string,
  timeoutMs: number,
  holds: () => Promise<boolean> | boolean,
): Promise<void> {
  const error = () => new ProbeFailedError(`${what}: not within ${Math.round(timeoutMs / 1000)} s`)
  await poll(
    { periodMs: POLL_MS, limit: { ms: timeoutMs, error } },
    async () => (await holds()) || false,
  )
}
