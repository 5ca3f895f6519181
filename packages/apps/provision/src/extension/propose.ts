/**
 * Writes the proposal of an extension, after a node has confirmed that its group can have it.
 * @module
 */
import { bareHex, isBcosError, systemClock } from '@bcos-ts/common/internal'
import {
  decodeExtensionProposal,
  encodeClosedGroup,
  encodeExtensionProposal,
  type ExtensionName,
  type ExtensionProposal,
  GROUP_ID_MAX,
  type GroupMember,
  isExtensionName,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { ETHEREUM_CHAIN_ID_MAX } from '@bcos-ts/protocol/internal/ethereum'
import {
  extensionNames,
  EXTENSIONS,
  extensionsIncludedIn,
  extensionsToKnow,
  isAfterPeriod,
  NO_LAST_BLOCK,
  type Period,
  proposalFieldsOf,
  VOTE_LIFETIME_MS,
} from '@bcos-ts/protocol/internal/groups'
import { Client, httpTransport, type HttpTransportInit } from '@bcos-ts/sdk'
import {
  type AccessFiles,
  ProbeFailedError,
  readAccess,
  UsageError,
  wholeNumber,
  writeNew,
} from '@bcos-ts/shell/internal'
import { assertOwnChainId, runningChainIds } from './chain-ids.ts'
import { proposalJson, type SignedProposal } from './proposal-file.ts'

const BLOCKS = { min: 1, max: NO_LAST_BLOCK }

/** The options of `bcos-ts extension propose`, as typed. */
export interface ProposeOptions extends AccessFiles {
  readonly output: string
  readonly rpc: string
  readonly group: string
  readonly chainId?: string
  /** For closing a group: each member's account and node, as `ACCOUNT:NODE_ID`. */
  readonly member?: readonly string[]
  readonly firstBlock?: string
  readonly lastBlock?: string
}

/**
 * Checks with a node that its group can have the extension, and writes the proposal file. Throws `CLI_USAGE`,
 * `CLI_OUTPUT_EXISTS`, and `CLI_PROBE_FAILED` if the group cannot have it.
 */
export async function proposeExtension(
  typedName: string,
  options: ProposeOptions,
): Promise<SignedProposal> {
  const name = extensionNamed(typedName)
  const group = wholeNumber('--group', options.group, { min: 1, max: GROUP_ID_MAX })
  return withClient({ url: options.rpc, ...(await readAccess(options)) }, group, async (client) => {
    await assertPossible(client, { name, ...proposalFieldsOf(extensionsIncludedIn(name)) })
    const proposal = await proposalOf(name, options, client)
    const genesis = bareHex(await client.getBlockHashByNumber(0))
    const signed = { group, genesis, proposal, signatures: [] }
    await writeProposal(options.output, signed)
    return signed
  })
}

/** Writes a proposal to a new file. Throws `CLI_OUTPUT_EXISTS`. */
export function writeProposal(file: string, signed: SignedProposal): Promise<void> {
  return writeNew(file, `${JSON.stringify(proposalJson(signed), undefined, 2)}\n`, 0o644)
}

/**
 * Converts a typed name into an extension's name, accepting any case and hyphens. Throws `CLI_USAGE` for an unknown
 * one.
 */
export function extensionNamed(typedName: string): ExtensionName {
  const name = typedName.toLowerCase().replaceAll('-', '_')
  if (isExtensionName(name)) return name
  throw new UsageError(typedName, `the extensions are ${extensionNames().join(', ')}`)
}

/** Builds the proposal of an extension for the client's group. Throws `CLI_USAGE` and `CLI_PROBE_FAILED`. */
export async function proposalOf(
  name: ExtensionName,
  options: ProposeOptions,
  client: Client,
): Promise<ExtensionProposal> {
  const proposal = {
    name,
    value: await valueOf(name, options, client),
    ...(await periodOf(options, client)),
    ...proposalFieldsOf(extensionsIncludedIn(name)),
  }
  if (name === 'ethereum')
    assertOwnChainId({ group: client.groupId, proposal }, await runningChainIds(client))
  if (decodeExtensionProposal(encodeExtensionProposal(proposal)) === undefined) {
    throw new UsageError('--member', 'name every node and every account once')
  }
  return proposal
}

/** From the next block on for seven days, unless the options name blocks. */
export async function periodOf(
  options: Pick<ProposeOptions, 'firstBlock' | 'lastBlock'>,
  client: Client,
): Promise<Period> {
  const next = (await client.getBlockNumber()) + 1
  const firstBlock = wholeNumber('--first-block', options.firstBlock ?? `${next}`, BLOCKS)
  const min = Math.max(next, firstBlock)
  if (options.lastBlock !== undefined)
    return {
      firstBlock,
      lastBlock: wholeNumber('--last-block', options.lastBlock, { ...BLOCKS, min }),
    }
  // A chain for development may be ahead of the clock.
  const { timestamp } = await client.getBlockHeaderByNumber(next - 1)
  const nowMs = Math.max(systemClock.nowMs(), next === 1 ? 0 : Number(timestamp))
  return { firstBlock, lastBlock: NO_LAST_BLOCK, untilMs: nowMs + VOTE_LIFETIME_MS }
}

/** Whether the next block of the client's group would come after the period. */
export async function hasLapsed(period: Period, client: Client): Promise<boolean> {
  const next = { number: (await client.getBlockNumber()) + 1, timeMs: systemClock.nowMs() }
  return isAfterPeriod(next, period)
}

async function valueOf(
  name: ExtensionName,
  { chainId, member = [] }: ProposeOptions,
  client: Client,
): Promise<string> {
  const { value } = EXTENSIONS[name]
  if (typeof value === 'string') return value
  if (name === 'ethereum') {
    if (chainId === undefined) throw new UsageError('--chain-id', 'add one that no other chain has')
    return String(wholeNumber('--chain-id', chainId, { min: 1, max: ETHEREUM_CHAIN_ID_MAX }))
  }
  const [sealers, nodes] = await Promise.all([client.getSealerList(), client.getGroupPeers()])
  const members = member.map((text): GroupMember => {
    const [, account, nodeId] = /^(?:0x)?(\w{40}):(\w{128})$/.exec(text.toLowerCase()) ?? []
    if (account === undefined || nodeId === undefined || !nodes.includes(nodeId)) {
      throw new UsageError('--member', `"${text}" is not ACCOUNT:NODE ID with a node of the group`)
    }
    return { member: account, nodeId, role: sealers.includes(nodeId) ? 'sealer' : 'observer' }
  })
  const missing = nodes.find((nodeId) => !members.some((one) => one.nodeId === nodeId))
  if (missing !== undefined) throw new UsageError('--member', `add ACCOUNT:${missing}`)
  return encodeClosedGroup({ approvals: 'majority', observerContract: ZERO_ADDRESS, members })
}

/** Runs `use` with a new client for one group, and closes the client afterwards. */
export async function withClient<T>(
  address: HttpTransportInit,
  groupId: number,
  use: (client: Client) => Promise<T>,
): Promise<T> {
  const client = new Client({ transport: httpTransport(address), groupId })
  try {
    return await use(client)
  } finally {
    await client.close()
  }
}

/** Throws `CLI_PROBE_FAILED` unless the node of the client knows the extension, and its group can have it. */
export async function assertPossible(
  client: Client,
  proposal: Parameters<typeof extensionsToKnow>[0],
): Promise<void> {
  const known = await client.getExtensions().catch((error: unknown) => {
    if (isBcosError(error, 'SDK_RPC_ERROR') && error.details['rpcCode'] === UNKNOWN_METHOD)
      return undefined
    throw error
  })
  const { name } = proposal
  const unknown = extensionsToKnow(proposal).find((one) => known?.[one] === undefined)
  if (unknown !== undefined) {
    throw new ProbeFailedError(
      `the node does not know the extension ${unknown}: it is a C++ node or an older release; run this release on it`,
    )
  }
  const obstacle = known?.[name]?.obstacle
  if (typeof obstacle !== 'string') return
  throw new ProbeFailedError(`the group cannot switch ${name} on: ${obstacle}`)
}

const UNKNOWN_METHOD = -32_601
