import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { isBcosError, systemRandom, type Timers } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { parseIni } from '@bcos-ts/protocol/internal/ini'
import {
  accountOf,
  Client,
  Consensus,
  NativeAddress,
  NativeContract,
  type SigningAccount,
} from '@bcos-ts/sdk'
import { localTransport, SystemContractError } from '@bcos-ts/sdk/internal'
import { localTokenOf, NodeNotAddedError, readText, UsageError } from '@bcos-ts/shell/internal'
import { EXIT_STILL_STARTING } from '../process-scripts.ts'

const CONNECT_MS = 60_000
const POLL_MS = 200

export interface JoinRequest {
  readonly nodeId: string
  /** The JSON-RPC address of the new node. `member` is that of a node which is already in the groups. */
  readonly url: string
  readonly member: string
  /** The folders of the two nodes, from which access tokens are read if a node requires one. */
  readonly tokenFolders?: readonly [own: string, member: string]
  readonly groups: readonly number[]
  readonly role: 'sealer' | 'observer'
  readonly suite: CryptoSuite
  /** An account that may add nodes. @default that of `ownerFile`; without one, any */
  readonly account?: SigningAccount | undefined
  /** The key of the chain's owner, without a password. */
  readonly ownerFile?: string | undefined
  readonly progress: (text: string) => void
  /** @default systemTimers */
  readonly timers?: Timers | undefined
}

/** Returns the cryptographic suite that a node's `config.ini` selects. Throws `CLI_FILE_UNREADABLE`. */
export async function suiteOfNode(folder: string): Promise<CryptoSuite> {
  const file = join(folder, 'config.ini')
  const isGuomi = parseIni(await readText(file), file).boolean('chain.sm_crypto', false)
  const suites = await createNodeSuites()
  return isGuomi ? suites.guomi : suites.standard
}

/**
 * Runs a node's start script. The node may still be starting when this returns. Throws `CLI_NODE_NOT_ADDED` with the
 * script's output.
 */
export function startScript(file: string): void {
  // Detach into a new process group, so that Ctrl-C on this command does not also stop the node.
  const options = { encoding: 'utf8', detached: true } as const
  const { status, stdout, stderr } = spawnSync(shellOf(file), [file], options)
  if (status === 0 || status === EXIT_STILL_STARTING) return
  // The C++ node's start script gives up after a few seconds. Without an error line, the node is only slow.
  if (/Exceed waiting time/.test(stdout) && !/^error: /m.test(stdout)) return
  throw new NodeNotAddedError(
    `it does not start: ${stripVTControlCharacters(stdout + stderr)}`.trim(),
  )
}

/** Chooses the shell by the script's first line, because scripts from the C++ tool `build_chain.sh` need bash. */
function shellOf(file: string): string {
  return existsSync(file) && /^#!.*bash/.test(readFileSync(file, 'latin1')) ? 'bash' : 'sh'
}

/**
 * Adds a running node to its groups, first as an observer. A sealer is promoted only once it has all blocks, so that
 * the group never waits for its votes. Throws `CLI_NODE_NOT_ADDED`.
 */
export async function joinGroups(request: JoinRequest): Promise<void> {
  for (const groupId of request.groups) await joinGroup(request, groupId)
}

/** Throws `CLI_USAGE` if a group would refuse the account. A member that does not answer refuses nothing yet. */
export async function assertMayJoin(request: JoinRequest): Promise<void> {
  const { nodeId, member, suite } = request
  const transport = localTransport({
    url: member,
    getToken: localTokenOf(request.tokenFolders?.[1] ?? ''),
  })
  const account = await accountIn(request)
  for (const groupId of request.groups) {
    const client = new Client({ transport, groupId, suite })
    const consensus = new NativeContract({ client, account }, NativeAddress.consensus)
    await consensus
      .readOutput({ signature: 'addObserver(string)', values: [nodeId] })
      .catch((error: unknown) => {
        if (!isBcosError(error)) throw error
        if (error.code === 'SDK_CALL_FAILED')
          throw new UsageError(
            `group ${groupId}`,
            `it would refuse the node; name a key with --account. ${error.message}`,
          )
      })
  }
}

async function accountIn({ account, ownerFile, suite }: JoinRequest): Promise<SigningAccount> {
  if (account !== undefined) return account
  if (ownerFile === undefined) return accountOf(systemRandom.bytes(32), suite)
  return accountOf(privateKeyFromPem(await readText(ownerFile)).secretKey, suite)
}

async function joinGroup(request: JoinRequest, groupId: number): Promise<void> {
  const { nodeId, url, member, role, suite, progress } = request
  const [ownToken, getToken] = request.tokenFolders?.map((folder) => localTokenOf(folder)) ?? []
  const client = new Client({
    transport: localTransport({ url: member, getToken }),
    groupId,
    suite,
  })
  const self = new Client({
    transport: localTransport({ url, getToken: ownToken }),
    groupId,
    suite,
  })
  const consensus = new Consensus({ client, account: await accountIn(request) })
  progress(`group ${groupId}: waiting for the connection to its members`)
  await waitOrFail(request, 'its members do not see it', async () =>
    (await client.node.getNodeIDList()).includes(nodeId),
  )
  progress(`group ${groupId}: becoming an observer`)
  await accept(consensus.addObserver(nodeId), groupId)
  if (role === 'observer') return
  await waitOrFail(request, 'it does not fetch the blocks of the group', async () => {
    const [own, all] = await Promise.all([self.getBlockNumber(), client.getBlockNumber()])
    progress(`group ${groupId}: fetching blocks, ${own} of ${all}`)
    return own >= all
  })
  await accept(consensus.addSealer(nodeId), groupId)
}

async function accept(
  change: Promise<{ readonly code: number; readonly message: string }>,
  groupId: number,
): Promise<void> {
  const { code, message } = await change.catch((error: unknown) => {
    if (!isBcosError(error, 'SDK_TRANSACTION_FAILED') && !(error instanceof SystemContractError))
      throw error
    throw new NodeNotAddedError(`group ${groupId} refuses it: ${error.message}`, error)
  })
  if (code < 0) throw new NodeNotAddedError(`group ${groupId} refuses it: ${message} (${code})`)
}

async function waitOrFail(
  { timers }: JoinRequest,
  problem: string,
  holds: () => Promise<boolean>,
): Promise<void> {
  let last: unknown
  const error = () => new NodeNotAddedError(`${problem} within ${CONNECT_MS / 1000} s`, last)
  await until({ timers, periodMs: POLL_MS, limit: { ms: CONNECT_MS, error } }, () =>
    holds().catch((cause: unknown) => {
      // The node may still be starting, so keep polling. The last error is reported on timeout.
      last = cause
      return false
    }),
  )
}
