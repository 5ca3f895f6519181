import { isBcosError, parseJsonText, recordOf } from '@bcos-ts/common/internal'
import type { NodeFiles } from '@bcos-ts/node'
import { urlOfNode } from '@bcos-ts/provision/internal/organisation'
import { httpTransport } from '@bcos-ts/sdk'
import { localTokenOf, ProbeFailedError } from '@bcos-ts/shell/internal'
/**
 * Requests information from a running node over JSON-RPC.
 * @module
 */

export const TIMEOUT_MS = 5000
const REFUSED: ReadonlySet<unknown> = new Set([-100_020, -100_021])

/** Answer of a method: a result or an error number; neither without a valid answer. */
export interface Answer {
  readonly result?: unknown
  readonly code?: number
}

/** Calls a JSON-RPC method. Never throws for a node that refuses or is stopped. */
export type Ask = (method: string, params?: readonly unknown[]) => Promise<Answer>

export interface Peer {
  readonly endpoint: string
  readonly nodeId: string
  /** The name in its certificate, such as `node3`. */
  readonly name?: string | undefined
}

/** A running node. */
export interface RunningNodeView {
  /** Empty when it refuses the token of the folder. */
  readonly nodeId: string
  readonly peers: readonly Peer[]
  readonly ask: Ask
  /** What `/ready` says about a group. Empty if the node does not tell. */
  readonly healthOf?: (groupId: number) => Promise<Readonly<Record<string, unknown>>>
}

/**
 * The node at the configured JSON-RPC port, if one answers. A node that is silent is not stopped: with
 * `mustAnswerInMs`, this function and `ask` throw `CLI_PROBE_FAILED` after that time.
 */
export async function viewRunningNode(
  files: NodeFiles,
  { mustAnswerInMs }: { readonly mustAnswerInMs?: number } = {},
): Promise<RunningNodeView | undefined> {
  const transport = httpTransport({
    url: urlOfNode(files),
    getToken: localTokenOf(files.folder),
    timeoutMs: mustAnswerInMs ?? TIMEOUT_MS,
  })
  const ask: Ask = async (method, params = []) => {
    try {
      return { result: await transport.request(method, params) }
    } catch (error) {
      if (isBcosError(error, 'SDK_RPC_ERROR')) return { code: Number(error.details['rpcCode']) }
      if (!isBcosError(error)) throw error
      const isLate = error.cause instanceof Error && error.cause.name === 'TimeoutError'
      if (mustAnswerInMs === undefined || !isLate) return {}
      throw new ProbeFailedError(
        `port ${files.config.rpc.http.port} accepts connections, but does not answer ${method} in ${mustAnswerInMs / 1000} s; the node may be busy or suspended`,
      )
    }
  }
  const { result, code } = await ask('getNodeInfo')
  const nodeId = REFUSED.has(code) ? '' : textOf(recordOf(result)['NodeID'])
  if (nodeId === undefined) return undefined
  return {
    nodeId,
    peers: (await readPeers(ask)) ?? [],
    ask,
    healthOf: (groupId) => readHealth(files, groupId),
  }
}

async function readHealth(
  files: NodeFiles,
  groupId: number,
): Promise<Readonly<Record<string, unknown>>> {
  const token = localTokenOf(files.folder)()
  try {
    const response = await fetch(`${urlOfNode(files)}/ready?group=${groupId}`, {
      headers: token === undefined ? {} : { authorization: `Bearer ${token}` },
      signal: AbortSignal.timeout(TIMEOUT_MS),
    })
    return recordOf(listOf(recordOf(await response.json())['groups'])[0])
  } catch {
    // A C++ node has no such route, and the other checks report a node that does not answer.
    return {}
  }
}

/** The peers that the node lists now; `undefined` when it does not answer. */
export async function readPeers(ask: Ask): Promise<readonly Peer[] | undefined> {
  const { result } = await ask('getPeers', [1])
  if (result === undefined) return undefined
  return listOf(result).map((peer) => ({
    endpoint: textOf(recordOf(peer)['IPAndPort']) ?? '',
    nodeId: textOf(recordOf(peer)['NodeID']) ?? '',
    name: textOf(recordOf(peer)['Node']),
  }))
}

/** The value if it is a list, otherwise an empty one. */
export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

/** The value if it is text. */
export function textOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined
}

/** A number, or its decimal or hexadecimal text. */
export function numberOf(value: unknown): number | undefined {
  const number = typeof value === 'string' && value !== '' ? Number(value) : value
  return typeof number === 'number' && Number.isFinite(number) ? number : undefined
}

/** Parses JSON text. Throws `CLI_PROBE_FAILED` for invalid text. */
export function parseAnswer(text: string): Readonly<Record<string, unknown>> {
  try {
    return recordOf(parseJsonText(text))
  } catch {
    throw new ProbeFailedError('what answers does not speak JSON, as a node does')
  }
}
