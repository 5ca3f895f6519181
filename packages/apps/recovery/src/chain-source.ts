/**
 * Reads a node's blocks for a backup: over RPC if the running node holds the database open, and otherwise directly from
 * storage.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { backupStream, downloadBackup, hasDatabase, readData } from '@bcos-ts/chain-data/internal'
import { bareHex, hasWording, isBcosError, toHex, whenLoaded } from '@bcos-ts/common/internal'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { openBlockStore } from '@bcos-ts/ledger'
import { archiveOf, type NodeFiles, type NodeFolder } from '@bcos-ts/node/internal'
import { Client } from '@bcos-ts/sdk'
import { localTokenOf, nodeTransport, ProbeFailedError, tokenFileOf } from '@bcos-ts/shell/internal'
import { archivedStorage } from '@bcos-ts/storage-crud/internal/archive'

/** The height of a group, and the hash of the block that was asked for. `hash` is `undefined` if the node lacks it. */
export interface ChainHead {
  readonly height: number
  readonly hash: string | undefined
}

/** Read access to the blocks of all groups of one node. */
export interface ChainSource {
  /**
   * Resolves with the group's height and the hash of block `number`, or with `undefined` if the group has no data or
   * the running node has stopped it.
   */
  head(groupId: number, number: number): Promise<ChainHead | undefined>
  /** Resolves with `false` if block `number` was moved to the archive and cannot be read from there. */
  canRead(groupId: number, number: number): Promise<boolean>
  /** Streams a backup of the changes after block `since`. With -1, it is a full backup. */
  open(groupId: number, since: number): Promise<AsyncIterable<Uint8Array>>
}

/** Returns an RPC client for `url` if the node that `files` describe answers there, and otherwise `undefined`. */
export async function clientOfRunning(files: NodeFiles, url: string): Promise<Client | undefined> {
  const client = new Client({
    transport: nodeTransport({ url, getToken: localTokenOf(files.folder) }),
  })
  try {
    const [{ key }] = certificatesFromPem(files.node.certificate)
    const { nodeId } = await client.node.getNodeInfo()
    return key.kind === 'ec' && key.nodeId === nodeId ? client : undefined
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}

/**
 * Creates a reader for a node's blocks. Pass `running` if the node is running, so that embedded databases are read
 * through it. Without it, the reader opens the databases itself and locks them while it reads.
 */
export function chainSourceOf(
  node: NodeFolder,
  running: { readonly client: Client; readonly url: string } | undefined,
): ChainSource {
  const holderOf = (groupId: number) =>
    node.group(groupId).storage.remote === undefined ? running : undefined
  return {
    head: async (groupId, number) => {
      if (!hasDatabase(node.group(groupId, 'backup'))) return undefined
      const client = holderOf(groupId)?.client.group(groupId)
      if (client === undefined) return storedHead(node, groupId, number)
      if ((await client.node.queryGroupStatus(groupId)).status !== 'RUNNING') return undefined
      const height = await client.getBlockNumber()
      return {
        height,
        hash: number > height ? undefined : bareHex(await client.getBlockHashByNumber(number)),
      }
    },
    canRead: async (groupId, number) => {
      const client = holderOf(groupId)?.client.group(groupId)
      try {
        await (client?.getBlockByNumber(number) ?? readStoredBlock(node, groupId, number))
        return true
      } catch (error) {
        if (!isBcosError(error)) throw error
        return !hasWording(error, 'archiveUnreadable')
      }
    },
    open: (groupId, since) => {
      const holder = holderOf(groupId)
      return holder === undefined
        ? readStoredChain(node, groupId, since)
        : downloadChain(node.files, holder.url, groupId, since)
    },
  }
}

async function readStoredBlock(node: NodeFolder, groupId: number, number: number): Promise<void> {
  const { openChain, stop } = await openStoredChain(node, groupId)
  try {
    await whenLoaded(() => openChain().encodedBlock(number))
  } finally {
    await stop()
  }
}

async function storedHead(node: NodeFolder, groupId: number, number: number): Promise<ChainHead> {
  const { openChain, stop } = await openStoredChain(node, groupId)
  try {
    const chain = openChain()
    const hash = chain.hashOf(number)
    return { height: chain.height(), hash: hash && toHex(hash) }
  } finally {
    await stop()
  }
}

/**
 * Downloads a backup of a group's changes after block `since` from the running node at `url`. Throws `CLI_PROBE_FAILED`
 * and `NODE_BACKUP_FAILED`.
 */
export async function downloadChain(
  files: NodeFiles,
  url: string,
  groupId: number,
  since: number,
): Promise<AsyncIterable<Uint8Array>> {
  const tokenFile = tokenFileOf(files.folder, 'management.token')
  const { management, disableDynamicGroup } = files.config.rpc
  const local =
    management === 'token' && !disableDynamicGroup ? undefined : localTokenOf(files.folder)()
  const token = local ?? (existsSync(tokenFile) ? readFileSync(tokenFile, 'utf8').trim() : '')
  const answer = await downloadBackup({ url, token, groupId, since })
  if ('bytes' in answer) return answer.bytes
  throw new ProbeFailedError(
    `the node does not return a backup of group ${groupId}: ${answer.refusal}`,
  )
}

/** Streams a backup of a group's changes after block `since` directly from its storage. */
export async function readStoredChain(
  node: NodeFolder,
  groupId: number,
  since: number,
): Promise<AsyncIterable<Uint8Array>> {
  const { storage, openChain, stop } = await openStoredChain(node, groupId)
  const { encryption, dataFolder, suite } = node.group(groupId)
  return (async function* () {
    try {
      yield* (
        backupStream(
          { groupId, storage, chain: openChain(), encryption, dataFolder, suite },
          since,
        ) ?? []
      )
    } finally {
      await stop()
    }
  })()
}

interface StoredChain {
  readonly storage: ReturnType<typeof archivedStorage>
  readonly openChain: () => ReturnType<typeof openBlockStore>
  readonly stop: () => Promise<void>
}

/** Opens the storage of a group for reading. Throws `CLI_PROBE_FAILED` if it has no block. */
export async function openStoredChain(node: NodeFolder, groupId: number): Promise<StoredChain> {
  const group = node.group(groupId)
  const open = await readData(group)
  if (open.storage.committedBlock() === undefined) {
    await open.stop()
    throw new ProbeFailedError(`group ${groupId} has no blocks yet: start the node first`)
  }
  const archive = archiveOf({ ...group, neverBlocks: true }, node.encryption?.entries)
  const storage = archivedStorage(open.storage, archive)
  return {
    storage,
    openChain: () => openBlockStore({ storage, suite: node.suite, rules: group.genesis.rules }),
    stop: async () => {
      archive.close()
      await open.stop()
    },
  }
}
