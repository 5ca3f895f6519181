/**
 * Brings an organisation back whose node key or whose whole folder is lost. It needs only the root key.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { type AllianceView, stopText } from '@bcos-ts/alliance/internal'
import { readCertificates } from '@bcos-ts/chain-builder/internal'
import {
  type Clock,
  equalBytes,
  isBcosError,
  monotonicClock,
  toHex,
  until,
} from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import { encryptNewKeys } from '@bcos-ts/node/internal'
import { quorumOf } from '@bcos-ts/protocol/internal/quorum'
import { Client } from '@bcos-ts/sdk'
import { localTokenOf, nodeTransport, UsageError } from '@bcos-ts/shell/internal'
import { sealSecret, unlockMember } from '@bcos-ts/shell/internal/secrets'
import { hasTwin } from '../agent/twin-files.ts'
import { connectAgent } from '../connect-agent.ts'
import { type OrganisationParts, startOrganisation } from '../create/create-organisation.ts'
import { decryptNodeKey, keyCopyFile } from '../keys/key-copy.ts'
import {
  assertNextKey,
  nameNextKey,
  preparedNodeId,
  restoreNodeKey,
  stopNodeAndAgent,
} from '../keys/next-node.ts'
import { issueNodeCertificates } from '../keys/node-certificates.ts'
import { readRootKey, rootFileOf } from '../keys/root-key.ts'
import { filesOf, readSettings } from '../settings.ts'
import { askMembers, type MembersAnswer } from './ask-members.ts'
import { recoverFromMember } from './from-other-member.ts'
import { heldGroups, holdLostVotes, holdVotes, untilHoldsEnd } from './held-votes.ts'
import { readKnownMembers } from './known-members.ts'

const POLL_MS = 500
/** The agent's problems are shown only after this long, because it always reports some while its node is starting. */
const QUIET_MS = 30_000
/**
 * The longest wait for groups to list the new node for documents. That may depend on other members' agents, and only
 * documents need it, so the recovery does not wait for ever.
 */
const LISTING_MS = 60_000

/** The options of `bcos-ts alliance recover`. */
export interface RecoverRequest {
  readonly folder: string
  /** The file with the root key. By default, the one in the organisation's folder. */
  readonly key?: string | undefined
  /** Address of the new node key in a PKCS#11 token. */
  readonly nodeKey?: string | undefined
  /** The address of another member, from which the alliance log is read. */
  readonly from?: string | undefined
  /** The key manager with which a new folder is encrypted. */
  readonly keyManager?: string | undefined
  readonly host?: string | undefined
  readonly ports?: string | undefined
}

/**
 * Recovers a lost node key or folder, and resolves once the node has its roles again. The result is `undefined`, or the
 * reason why the node had to keep its old key. Throws `CLI_…` and `ALLIANCE_…`.
 */
export async function recoverOrganisation(
  request: RecoverRequest,
  parts: OrganisationParts,
): Promise<string | undefined> {
  const { folder } = request
  const isMoved = !existsSync(folder)
  await unlockMember(folder)
  const old = await (isMoved ? recoverFolder(request, parts) : recoverKey(request, parts))
  return resumeNode({ folder, old, isMoved }, parts)
}

interface RecoveredNode {
  readonly folder: string
  /** The restored old key, if the node must start with it. `undefined` if the node already has a new key. */
  readonly old: EcKeyPair | undefined
  readonly isMoved: boolean
}

/**
 * Starts a recovered node, and waits until it has its roles. If it starts with its old key, revokes that key so that it
 * gets a new one. Resolves with the reason if the node must keep the old key.
 */
export async function resumeNode(
  { folder, old, isMoved }: RecoveredNode,
  { clock, onProgress }: OrganisationParts,
): Promise<string | undefined> {
  const { isGuomi, furtherNodeOf, host, ports } = readSettings(folder)
  if (furtherNodeOf === undefined)
    await issueNodeCertificates(folder, { isGuomi, nowMs: clock.nowMs() })
  await encryptNewKeys(filesOf(folder).config)
  onProgress('starting the node and the agent')
  await stopNodeAndAgent(folder)
  startOrganisation(folder)
  if (furtherNodeOf !== undefined)
    return 'a further node is replaced with "alliance remove-node" and "add-node"'
  // Wait for group 1 first. The next steps write to the alliance log there, and it makes no block while its only sealer
  // is on hold.
  await untilFetched(folder, [1], onProgress)
  await untilInGroups(folder, undefined, onProgress)
  if (old === undefined) return undefined
  // The lost key may be stolen, so it is revoked.
  const node = toHex(old.publicKey)
  try {
    if (isMoved)
      await connectAgent(folder).move({ host, port: ports.p2p, reception: ports.reception })
    await connectAgent(folder).revoke({ node })
  } catch (error) {
    if (!isBcosError(error, 'ALLIANCE_REFUSED')) throw error
    const { members } = await connectAgent(folder).view()
    if (members.some(({ nodeId, isRevoked }) => nodeId === node && !isRevoked)) {
      await voteAfterNextBlock(folder, onProgress)
      return error.message
    }
  }
  await untilInGroups(folder, node, onProgress)
  return undefined
}

function clientOf(folder: string): Client {
  const url = `http://127.0.0.1:${readSettings(folder).ports.rpc}`
  return new Client({
    transport: nodeTransport({ url, getToken: localTokenOf(filesOf(folder).node) }),
  })
}

/**
 * A suffix for a progress message, with the heights of the first group in which the node is behind. Empty if there is
 * none, or the node does not answer.
 */
async function fetchProgress(folder: string): Promise<string> {
  const client = clientOf(folder)
  try {
    for (const group of await client.node.getGroupList()) {
      const { blockNumber, knownHighestNumber } = await client.group(group).getSyncStatus()
      if (knownHighestNumber > blockNumber + 1)
        return `; group ${group} has block ${blockNumber} of ${knownHighestNumber}`
    }
  } catch (error) {
    if (!isBcosError(error)) throw error
  } finally {
    await client.close()
  }
  return ''
}

/**
 * Waits until the running node has caught up in those of `groups` in which it is the only sealer. Throws like
 * {@link untilHoldsEnd}.
 */
export async function untilFetched(
  folder: string,
  groups: readonly number[],
  onProgress: (text: string) => void,
): Promise<void> {
  const client = clientOf(folder)
  const heightOf = (group: number): Promise<number> =>
    client
      .group(group)
      .getBlockNumber()
      .catch(() => 0)
  try {
    await untilHoldsEnd(folder, groups, { heightOf, onProgress })
  } finally {
    await client.close()
  }
}

/**
 * Shortens the holds of a node that must keep its old key, and restarts it. The node cannot have voted beyond the block
 * after its group's highest one, so it may vote again once that block is committed.
 */
async function voteAfterNextBlock(
  folder: string,
  onProgress: (text: string) => void,
): Promise<void> {
  const groups = heldGroups(folder)
  if (groups.length === 0) return
  const client = clientOf(folder)
  for (const group of groups) {
    onProgress(`waiting: the sealers of group ${group} tell their heights`)
    await until({ periodMs: POLL_MS }, async () => {
      const sealers = await client.group(group).getSealerList()
      const { peers, blockNumber, knownHighestNumber } = await client.group(group).getSyncStatus()
      const heard = peers.filter(({ nodeId }) => sealers.includes(nodeId))
      if (blockNumber < knownHighestNumber || heard.length < quorumOf(sealers.length) - 1)
        return false
      holdVotes(folder, group, Math.max(blockNumber, ...heard.map((peer) => peer.blockNumber)) + 1)
      return true
    })
  }
  await stopNodeAndAgent(folder)
  startOrganisation(folder)
  await untilInGroups(folder, undefined, onProgress)
}

async function recoverFolder(
  request: RecoverRequest,
  parts: OrganisationParts,
): Promise<EcKeyPair | undefined> {
  const { folder, key, from } = request
  if (key === undefined || from === undefined) {
    throw new UsageError(
      folder,
      'it does not exist; to create it again, add --key with the backup of the root key, and --from with the address of another member',
    )
  }
  return recoverFromMember({ ...request, from, root: await readRootKey(key) }, parts)
}

async function recoverKey(
  request: RecoverRequest,
  parts: OrganisationParts,
): Promise<EcKeyPair | undefined> {
  const { folder, from } = request
  const settings = readSettings(folder)
  const isAdditional = settings.furtherNodeOf !== undefined
  if (request.host !== undefined || request.ports !== undefined)
    throw new UsageError('--host and --ports', `they are for a new folder, and ${folder} exists`)
  if (request.keyManager !== undefined)
    throw new UsageError('--key-manager', `it is for a new folder; run "bcos-ts encrypt ${folder}"`)
  if (isAdditional && (request.key === undefined || from !== undefined)) {
    throw new UsageError(
      folder,
      'this is a further node; its key needs only --key, and a new first node needs another --folder',
    )
  }
  const root = await ownRootKey(request)
  if (request.nodeKey !== undefined) nameNextKey(folder, request.nodeKey)
  if (from !== undefined) return recoverFromMember({ folder, from, root }, parts)
  return recoverOwnCopy(folder, root, parts)
}

/**
 * Restores the node key from its encrypted copy in the folder. If the members know a newer node, as when the folder
 * comes from an old backup, recovers from a member instead.
 */
async function recoverOwnCopy(
  folder: string,
  root: Awaited<ReturnType<typeof readRootKey>>,
  parts: OrganisationParts,
): Promise<EcKeyPair | undefined> {
  const settings = readSettings(folder)
  const file = keyCopyFile(folder)
  const open = () =>
    decryptNodeKey(existsSync(file) ? readFileSync(file, 'utf8').trim() : '', root.keys)
  const members = await askKnownMembers(folder, root.keys, parts)
  if (open() === undefined) assertNextKey(folder, settings)
  // Stop the agent before reading the copy again, because a running agent could replace the key meanwhile.
  if ((members ?? open()) !== undefined) await stopNodeAndAgent(folder)
  const old = open()
  if (members !== undefined) {
    await members.untilOffline()
    const own = old === undefined ? [] : [toHex(old.publicKey), preparedNodeId(folder, settings)]
    if (!own.includes(members.found.member.place.nodeId))
      return recoverFromMember({ folder, from: members.from, root }, parts)
  }
  if (old === undefined)
    throw new UsageError(
      file,
      'it has no copy of the node key; add --from with the address of another member',
    )
  restoreNodeKey(folder, old)
  if (members !== undefined) holdLostVotes(folder, members.found)
  return old
}

/**
 * Asks the members whose addresses are saved. Skips that for an additional node and for a twin, because the answer is
 * about the member's first node, and cannot tell twins apart.
 */
async function askKnownMembers(
  folder: string,
  keys: EcKeyPair,
  parts: OrganisationParts,
): Promise<MembersAnswer | undefined> {
  if (readSettings(folder).furtherNodeOf !== undefined || hasTwin(filesOf(folder).node))
    return undefined
  const members = await askMembers(readKnownMembers(folder).addresses, keys, parts).catch(
    (error: unknown) => {
      // Ignore a refusal of that member. The key copy in the folder may still work.
      if (!isBcosError(error)) throw error
      return undefined
    },
  )
  if (members === undefined)
    parts.onProgress(
      'no other member answers. If this folder comes from a backup, add --from with the address of one',
    )
  return members
}

/**
 * Opens the root key, and checks that it belongs to this organisation. Writes it back to a first node's folder if it is
 * missing there.
 */
async function ownRootKey({ folder, key: given }: RecoverRequest): ReturnType<typeof readRootKey> {
  const settings = readSettings(folder)
  const file = rootFileOf(folder, settings, 'key')
  const root = await readRootKey(given ?? file)
  const [{ key }] = await readCertificates(rootFileOf(folder, settings, 'crt'))
  if (key.kind !== 'ec' || !equalBytes(key.publicKey, root.keys.publicKey))
    throw new UsageError(given ?? file, `it is not the root key of ${settings.name}`)
  if (settings.furtherNodeOf === undefined && !existsSync(file))
    replaceFile(file, sealSecret(file, root.text), 0o600)
  return root
}

/**
 * Waits until the node has its agreed role in all groups, and tolerates restarts of the agent. `revoked` is the id of
 * an old node, which must be replaced first.
 */
async function untilInGroups(
  folder: string,
  revoked: string | undefined,
  onProgress: (text: string) => void,
  clock: Clock = monotonicClock,
): Promise<void> {
  const quietUntilMs = clock.nowMs() + QUIET_MS
  let shown = ''
  let listingUntilMs: number | undefined
  await until({ periodMs: POLL_MS }, async () => {
    let reason: string | undefined = 'the agent starts'
    try {
      const view = await connectAgent(folder).view()
      reason = reasonToWait(view, revoked)
      const group = view.consent.groupsWithoutNode?.[0]
      if (reason === undefined && group !== undefined) {
        listingUntilMs ??= clock.nowMs() + LISTING_MS
        if (clock.nowMs() < listingUntilMs) reason = `group ${group} lists the node for documents`
      }
      if (reason !== undefined && view.problem !== undefined && clock.nowMs() > quietUntilMs)
        reason = view.problem
    } catch (error) {
      if (!isBcosError(error, 'ALLIANCE_NO_AGENT')) throw error
    }
    if (reason === undefined) return true
    reason += await fetchProgress(folder)
    if (reason !== shown) onProgress(`waiting: ${(shown = reason)}`)
    return false
  })
}

function reasonToWait(
  { self, phase, members, ledger, groups }: AllianceView,
  revoked: string | undefined,
): string | undefined {
  if (phase !== 'member') throw new UsageError(self, 'this organisation is not a member')
  const own = members.find(({ isSelf }) => isSelf)
  if (own === undefined) return 'the node starts, and fetches the log'
  if (own.nodeId === revoked || own.isOnline !== true) return 'the node gets its key'
  const joined = groups.filter(
    (group) => group.status === 'running' && group.members.some(({ name }) => name === self),
  )
  for (const { name, chain } of [{ name: 'group 1', ...ledger }, ...joined]) {
    if (chain === undefined) return `the node fetches ${name}`
    if (chain.nodes.some((node) => node.name === self && node.role !== node.agreedRole))
      return stopText(chain) ?? `the sealers of ${name} vote on the node`
  }
  return ledger?.chain && stopText(ledger.chain)
}
